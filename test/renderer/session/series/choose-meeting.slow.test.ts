import fc from 'fast-check';
import { expect, test } from 'vitest';
import { chooseMeeting, tenseOf, type Visitor } from '../../../../renderer/session/series/choose-meeting.ts';
import type { MeetingSummary } from '../../../../renderer/session/series/series-list.ts';
import { addDays, instantOf } from '../../../../shared/domain/calendar/zones.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { deriveRun } from '../../../../shared/domain/run/run-state.ts';
import { occurrenceId } from '../../../../shared/domain/series/next-id.ts';
import { EVERY_DAY, weeklyOn } from '../../../../shared/domain/series/recurrence.ts';
import { EMPTY_PLAN, type SeriesPlan } from '../../../../shared/domain/series/series-plan.ts';
import { type CalendarDate, type Instant, MINUTE, type TimeZone } from '../../../../shared/domain/time.ts';
import { aSummary, date } from '../../features/library/a-summary.ts';

const SERIES = 'series' as MeetingId;
const ZONES = [
  'Europe/Berlin',
  'America/Los_Angeles',
  'Pacific/Auckland',
  'Asia/Kolkata',
  'Pacific/Kiritimati',
];
const [BERLIN] = ZONES as [TimeZone];
const FIRST = date('2026-10-20');
const id = (name: string) => name as MeetingId;

interface Team {
  zone: TimeZone;
  start: number;
  length: number;
  dayCount: number;
}
const WEEKLY: Team = { zone: BERLIN, start: 600, length: 60, dayCount: 1 };

function meetingOn(day: CalendarDate, fields: Partial<MeetingSummary> = {}, team = WEEKLY): MeetingSummary {
  return aSummary({
    ...{ id: occurrenceId(SERIES, day), seriesId: SERIES, occurrence: day, timeZone: team.zone },
    ...{ firstDay: day, lastDay: addDays(day, team.dayCount - 1), dayCount: team.dayCount },
    ...{ startMinutes: team.start, endMinutes: team.start + team.length },
    ...fields,
  });
}

function seriesOf(plan: Partial<SeriesPlan> = {}, team = WEEKLY): MeetingSummary {
  const rules = [{ from: FIRST, rule: { anchor: FIRST, kind: 'weekly', n: 1 } as const }];
  return meetingOn(
    FIRST,
    { id: SERIES, kind: 'series', template: true, plan: { ...EMPTY_PLAN, rules, ...plan } },
    team,
  );
}

const HELD = { isHeld: true, isOver: true };
function runningSince(at: number, minutes = 30): Partial<MeetingSummary> {
  const run = deriveRun([{ id: 'e', at, by: '', type: 'start', item: 'i' }] as never);
  return { isHeld: true, live: { run, planned: minutes * MINUTE } as never };
}

const own = meetingOn(FIRST, { id: id('first'), ...HELD });
const at = (day: string, minutes = 600) => instantOf(date(day), minutes, BERLIN);
const choose = (now: Instant, all: MeetingSummary[], role: Visitor['role'] = 'editor') =>
  chooseMeeting(own, SERIES, [own, ...all], { now, role, ownZone: BERLIN });
const outcome = (...args: Parameters<typeof choose>) => {
  const { meeting, reason, obstacle } = choose(...args);
  return [meeting.firstDay, reason, obstacle];
};

test('between meetings the link opens the series page, whichever meeting it was copied from', () => {
  const second = meetingOn(date('2026-10-27'), HELD);
  for (const role of ['editor', 'viewer', 'removed'] as const) {
    expect(choose(at('2026-10-23'), [seriesOf()], role).reason).toBe('between');
    expect(choose(at('2026-10-29'), [seriesOf(), second], role).reason).toBe('between');
    const coming = meetingOn(date('2026-10-27'));
    const visitor = { now: at('2026-10-23'), role, ownZone: BERLIN };
    expect(chooseMeeting(coming, SERIES, [seriesOf(), coming], visitor).reason).toBe('between');
  }
  expect(choose(at('2026-10-23'), [seriesOf()]).next?.firstDay).toBe('2026-10-27');
});

test('on its day the link opens a meeting that was ended, rather than the next', () => {
  const second = meetingOn(date('2026-10-27'), HELD);
  expect(outcome(at('2026-10-27', 1300), [seriesOf(), second])).toEqual(['2026-10-27', 'today', null]);
});

test('the link opens the series page if the meeting of today was skipped or moved', () => {
  const today = date('2026-11-03');
  expect(outcome(at(today), [seriesOf({ skipped: [today] })])).toEqual([FIRST, 'between', 'skipped']);
  const moved = meetingOn(today, { firstDay: date('2026-11-04'), lastDay: date('2026-11-04') });
  expect(choose(at(today), [seriesOf(), moved])).toMatchObject({
    reason: 'between',
    obstacle: 'moved',
    next: moved,
  });
});

test('a series without a rule creates no meeting, and its link opens the series page', () => {
  const all = [seriesOf({ rules: [] }), meetingOn(date('2026-10-27'), HELD)];
  expect(outcome(at('2026-11-03'), all)).toEqual(['2026-10-27', 'between', 'not-today']);
});

test('a guest who has one meeting and not its series stays there, and is told nothing', () => {
  expect(outcome(at('2026-10-27'), [])).toEqual([FIRST, 'latest', null]);
});

test('a viewer who waits for the meeting of today is not sent to a later one that is prepared', () => {
  const all = [seriesOf(), meetingOn(date('2026-10-27'), HELD), meetingOn(date('2026-11-10'))];
  expect(outcome(at('2026-11-03'), all, 'viewer')).toEqual(['2026-10-27', 'latest', 'viewer']);
});

test('a meeting that is running wins over the one that is planned for now', () => {
  const late = meetingOn(date('2026-10-26'), { id: id('extra'), ...runningSince(at('2026-10-27', 590)) });
  expect(choose(at('2026-10-27'), [seriesOf(), late]).meeting.id).toBe('extra');
});

test('a timer that was tried days early does not make the days between those of its meeting', () => {
  const tried = meetingOn(date('2026-10-27'), {
    ...{ firstDay: date('2026-10-22'), plannedDay: date('2026-10-27') },
    ...runningSince(at('2026-10-22')),
  });
  expect(choose(at('2026-10-23'), [seriesOf(), tried]).reason).toBe('between');
  expect(choose(at('2026-10-27'), [seriesOf(), tried])).toMatchObject({ meeting: tried, reason: 'today' });
});

test('a meeting that is deleted here is neither opened nor created again', () => {
  const deleted = meetingOn(date('2026-10-27'), { deletedAt: at('2026-10-26') });
  expect(choose(at('2026-10-27'), [seriesOf(), deleted]).meeting).toBe(own);
});

test('a meeting whose timer was never stopped is past a week later', () => {
  const forgotten = meetingOn(FIRST, runningSince(at(FIRST)));
  const tense = (now: Instant) => tenseOf(forgotten, { now, role: 'editor', ownZone: BERLIN });
  expect([at(FIRST, 640), at('2026-10-27')].map(tense)).toEqual(['present', 'past']);
});

/** A time at which the team really meets. `before` is its document until then, and `after` afterwards. */
interface Sitting {
  id: MeetingId;
  begins: number;
  before: MeetingSummary | null;
  during: MeetingSummary;
  after: MeetingSummary;
}

const WEEK = fc.record({
  change: fc.constantFrom('none', 'none', 'skipped', 'moved', 'twice', 'merged'),
  isPrepared: fc.boolean(),
  timer: fc.constantFrom('ended', 'forgotten', 'unused'),
  /** Minutes after the planned start at which the link is clicked, as a share of the meeting's length. */
  click: fc.double({ min: -0.2, max: 0.9, noNaN: true }),
});

test('whatever became of each week, everybody who clicks the first link at meeting time finds the team', () => {
  fc.assert(
    fc.property(
      fc.record({
        zone: fc.constantFrom(...(ZONES as TimeZone[])),
        start: fc.constantFrom(0, 5, 540, 720, 1410, 1435),
        length: fc.constantFrom(30, 60, 120),
        dayCount: fc.constantFrom(1, 1, 3),
      }),
      fc.boolean(),
      fc.array(WEEK, { minLength: 3, maxLength: 5 }),
      fc.constantFrom(...(ZONES as TimeZone[])),
      (team, wantsDaily, weeks, ownZone) => {
        const isDaily = wantsDaily && team.dayCount === 1;
        const skipped: CalendarDate[] = [];
        const beside: MeetingSummary[] = [];
        const sittings: (Sitting & { click: number; isTimed: boolean })[] = [];
        for (const [index, { change, isPrepared, timer, click }] of weeks.entries()) {
          const regular = addDays(FIRST, (index + 1) * (isDaily ? 1 : 7));
          const meet = (planned: MeetingSummary, isStored: boolean) => {
            for (let day = 0; day < planned.dayCount; day++) {
              const begins = instantOf(
                addDays(date(`${planned.firstDay}`), day),
                planned.startMinutes ?? 0,
                team.zone,
              );
              const during = {
                ...planned,
                isHeld: true,
                ...(timer !== 'unused' && runningSince(begins, team.length)),
              };
              const ended = { ...planned, isHeld: true, isOver: day === planned.dayCount - 1 };
              const before = day > 0 ? (sittings.at(-1)?.after ?? null) : isStored ? planned : null;
              const after = timer === 'ended' ? ended : during;
              sittings.push({
                id: planned.id,
                begins,
                before,
                during,
                after,
                click,
                isTimed: timer !== 'unused',
              });
            }
          };
          const usual = meetingOn(regular, {}, team);
          if (change === 'skipped') skipped.push(regular);
          else if (change === 'moved' && !isDaily)
            meet({ ...meetingOn(addDays(regular, 2), {}, team), id: usual.id, occurrence: regular }, true);
          else meet(usual, isPrepared || change === 'twice');
          if (change === 'twice' && team.dayCount === 1 && team.start < 1000)
            meet(
              meetingOn(regular, { id: id(`second-${index}`) }, { ...team, start: team.start + 360 }),
              true,
            );
          // The other team had prepared a meeting at the same time before it joined this one.
          if (change === 'merged')
            beside.push({ ...usual, id: id(`0-other-${index}`), mergedFrom: id('other') });
        }
        const rule = isDaily
          ? weeklyOn(FIRST, EVERY_DAY)
          : ({ anchor: FIRST, kind: 'weekly', n: 1 } as const);
        const document = seriesOf({ skipped, rules: [{ from: FIRST, rule }] }, team);
        const first = meetingOn(FIRST, { id: id('first'), ...HELD }, team);

        for (const [index, sitting] of sittings.entries()) {
          const now = (sitting.begins + Math.round(sitting.click * team.length) * MINUTE) as Instant;
          const stored = new Map<string, MeetingSummary | null>();
          for (const each of sittings.slice(index).reverse()) stored.set(each.id, each.before);
          for (const each of sittings.slice(0, index)) stored.set(each.id, each.after);
          if (now >= sitting.begins && sitting.isTimed) stored.set(sitting.id, sitting.during);
          const all = [document, first, ...beside, ...[...stored.values()].flatMap((each) => each ?? [])];
          const visit = (role: Visitor['role'], list = all) =>
            chooseMeeting(first, SERIES, list, { now, ownZone, role });

          expect(visit('editor').meeting.id).toBe(sitting.id);
          expect(visit('editor', all.toReversed()).meeting.id).toBe(sitting.id);
          for (const role of ['viewer', 'removed'] as const) {
            const { meeting, obstacle } = visit(role);
            expect(all, 'they create nothing').toContain(meeting);
            if (stored.get(sitting.id)) expect(meeting.id).toBe(sitting.id);
            else expect(obstacle).toBe(role);
          }
          if (stored.get(sitting.id)) continue;
          const opened = [...all, { ...sitting.during, live: null, isHeld: false, isUntouched: true }];
          expect(visit('editor', opened).meeting.id).toBe(sitting.id);
          expect(visit('viewer', opened).meeting.id).toBe(sitting.id);
        }
      },
    ),
    { numRuns: 150 },
  );
});
