// Each statement in an export was entered by somebody or measured by the timer.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { RecordItem } from '../../../shared/domain/meeting.ts';
import { formatClock } from '../../../shared/domain/plan/plan-times.ts';
import { timedId } from '../../../shared/domain/run/line-time.ts';
import { passagesOf } from '../../../shared/domain/search/passages.ts';
import { freeze } from '../../../shared/domain/versions/frozen.ts';
import { NO_RESULT } from '../../../shared/domain/voting/result.ts';
import { VOTING_WORDS } from '../../../shared/domain/voting/voting-words.ts';
import { layOut } from '../../../shared/publish/build-printable.ts';
import { writeIcs } from '../../../shared/publish/calendar/write-ics.ts';
import { TRANSLATIONS } from '../../../shared/publish/labels/translations.ts';
import { descendants, textOfSpans } from '../../../shared/publish/layout/blocks.ts';
import type { Block } from '../../../shared/publish/layout/model.ts';
import { summarize } from '../../../shared/publish/mail/summary.ts';
import { defaultPublishOptions, type PublishOptions } from '../../../shared/publish/publish-options.ts';
import { publicationOf } from '../../../shared/publish/published.ts';
import { redact } from '../../../shared/publish/redact.ts';
import { writeMarkdown } from '../../../shared/publish/render-markdown.ts';
import { openVersion, standingVersion } from '../../../shared/publish/versions/open-version.ts';
import { writeTable } from '../../../shared/publish/write-table.ts';
import { textLines } from '../../../shared/text/text-lines.ts';
import { present } from '../doc/peers.ts';
import { withMeta } from './export-samples.ts';
import { KEYWORDS, SOURCES, type Source } from './phrase-sources.ts';
import {
  action,
  at,
  day,
  decision,
  doc,
  emptyRecord,
  instant,
  item,
  motion,
  NOW,
  person,
} from './sample-record.ts';
import { buildPrintable, ofRevision } from './whole-meeting.ts';

const PHRASES = new Map<string, string>([
  ...Object.entries(TRANSLATIONS).map(([name, [english]]) => [name, english] as const),
  ...Object.entries(VOTING_WORDS).map(([name, [english]]) => [`vote.${name}`, english] as const),
]);
const MINUTES = { ...defaultPublishOptions('minutes', NOW), timesTable: true };
const START = 17 * 60 + 30;

const wordsOf = (blocks: readonly Block[]): string =>
  descendants(blocks)
    .flatMap((block) => ('spans' in block ? [block.spans, ('aside' in block && block.aside) || []] : []))
    .map(textOfSpans)
    .filter(Boolean)
    .join('\n');
const printed = (items: RecordItem[], options: Partial<PublishOptions> = {}): string =>
  wordsOf(
    buildPrintable(emptyRecord({ days: [day('d', '2026-03-10', items)] }), { ...MINUTES, ...options }).blocks,
  );

test('every phrase has one source', () => {
  expect(Object.values(SOURCES).flat().sort()).toEqual([...PHRASES.keys()].sort());
});

const STEPS = fc.record({
  start: fc.boolean(),
  durations: fc.array(fc.constantFrom(0, 10, 25), { minLength: 4, maxLength: 4 }),
  timer: fc.constantFrom('none', 'throughout', 'ended early', 'started late', 'forgotten'),
  roll: fc.constantFrom('none', 'full', 'latecomer'),
  /** The role of a person who attends, and of one who does not. */
  role: fc.constantFrom('', 'chair', 'note taker', 'secretary'),
  absentRole: fc.constantFrom(null, 'chair', 'note taker'),
  outcome: fc.boolean(),
  secret: fc.boolean(),
  zone: fc.boolean(),
  name: fc.constantFrom('', 'Zpresser'),
});
type Steps = typeof STEPS extends fc.Arbitrary<infer S> ? S : never;

/** The meeting, with the sources and the times of day that its steps provide. Everything typed begins with Z. */
function play({ start, durations, timer, roll, role, absentRole, outcome, secret, zone, name }: Steps) {
  const times = new Set<string>();
  const measured = (minutes: number): number => {
    times.add(formatClock(START + minutes));
    return instant('2026-03-10T17:30Z') + minutes * 60_000;
  };
  const result = outcome ? ({ ...NO_RESULT, declared: 'carried' } as const) : null;
  const lines = doc(decision('d', 'Zdecided'), motion('m', 'Zmoved', { result }), action('a', 'Ztask'));
  const items = durations.map((length, index) =>
    item(`Z${index}`, {
      start: start && index === 0 ? at(17, 30) : null,
      duration: length ? String(length) : '',
      confidential: secret && index === 2,
      ...(index === 1 && { minutes: lines }),
    }),
  );
  const timed = {
    none: [],
    throughout: [0, 1, 2, 3],
    'ended early': [0, 1],
    'started late': [1, 2, 3],
    forgotten: [0],
  }[timer];
  const presses = timed.map((to, index) => ({
    at: measured(1 + index * 15),
    ...(index === 0 ? { type: 'start', item: `Z${to}` } : { type: 'next', from: `Z${to - 1}`, to: `Z${to}` }),
  }));
  const run = timer === 'none' ? [] : [...presses, { type: 'end', at: measured(62) }];
  const ticked = { none: [], full: ['a', 'b'], latecomer: timer === 'none' ? [] : ['c'] }[roll];
  const planned = start ? [START] : [];
  for (const [index, length] of durations.entries())
    if (length && planned[index]) planned.push(planned[index] + length);
  for (const time of planned) times.add(formatClock(time));
  const record = emptyRecord({
    people: [
      ...[person('a', 'Za', { role }), person('b', 'Zb'), person('c', 'Zc')],
      ...(absentRole ? [person('d', 'Zd', { kind: 'absent', role: absentRole })] : []),
    ],
    days: [day('d', '2026-03-10', items)],
    run: run.map((press, index) => ({ id: `e${index}`, by: name, ...press })) as never,
    attendance: ticked.map((id) => ({
      id,
      person: id,
      from: measured(id === 'c' ? 23 : 1),
      to: null,
      note: '',
    })) as never,
  });
  const sources: Partial<Record<Source, boolean>> = {
    ...{ nothing: true, copy: true, peopleList: true, actionItem: true, motion: true, outcome, zone },
    ...{ startTime: start, timer: timer !== 'none', timerEndedBeforeItem: timer === 'ended early' },
    ...{ chair: role === 'chair', noteTaker: role === 'note taker', confidentialMark: secret },
    ...{ rollCall: roll === 'full', rollCallOrListedAbsent: roll === 'full' || absentRole !== null },
    arrivalOrDeparture: roll === 'latecomer',
    tick: ticked.length > 0,
  };
  const meta = { title: 'Ztitle', language: 'en', timeZone: zone ? ('UTC' as never) : null } as const;
  return { record: withMeta(record, meta), sources, times, planned };
}

/** The words that remain once typed words, dates and all phrases that have their source are taken away. */
function unsourced(text: string, sources: Partial<Record<Source, boolean>>): readonly string[] {
  const parts = Object.entries(SOURCES)
    .flatMap(([source, names]) => (sources[source as Source] ? names : []))
    .flatMap((name) => PHRASES.get(name)?.split(/\s*\{\d\}\s*/) ?? [])
    .filter((part) => /\w/.test(part))
    .sort((a, b) => b.length - a.length);
  const added = text.replace(/Z\w+|\b(?:chair|note taker|secretary|March|Tuesday|UTC|\d+ min)\b/g, '');
  return parts.reduce((rest, part) => rest.replaceAll(part, ' '), added).match(/\p{L}{2,}/gu) ?? [];
}

function check(steps: Steps, revision?: number): void {
  const { record: draft, sources, times, planned } = play(steps);
  const record = revision ? ofRevision(draft, revision) : draft;
  const [copy, agenda] = [redact(record, MINUTES), redact(record, { ...MINUTES, what: 'agenda' })];
  const minutes = wordsOf(layOut(copy).blocks);
  const calendar = /DESCRIPTION:(.*)/
    .exec(writeIcs(agenda).replaceAll('\r\n ', ''))?.[1]
    ?.replaceAll('\\n', '\n');
  const prose = [minutes, summarize(copy).text, summarize(agenda).text, calendar].join('\n');
  const data = `${writeMarkdown(copy).replace(/^\*Draft.*/m, '')}\n${writeTable(copy)}`;
  expect(unsourced(prose, sources)).toEqual([]);
  expect(KEYWORDS.filter(([words, source]) => words.test(data) && !sources[source])).toEqual([]);
  expect((`${prose} ${data}`.match(/\d\d:\d\d/g) ?? []).filter((time) => !times.has(time))).toEqual([]);
  expect(data).not.toMatch(/(?:Chair|Minutes by):.*Zd/);
  expect(`${prose} ${data}`).not.toContain('Zpresser');
  expect(/^Absent\nZc/m.test(minutes)).toBe(steps.roll === 'full');
  for (const index of [0, 1]) {
    const stated = new RegExp(`^${index + 1} Z${index}\\n.*planned (\\d\\d:\\d\\d)`, 'm').exec(minutes)?.[1];
    expect(stated).toBe(planned[index] && formatClock(planned[index]));
  }
  expect(/March 2026 · .*planned 17:30–/.test(minutes.split('\n')[1] ?? '')).toBe(planned.length === 5);
  expect(/(?:Planned|Start):/.test(data.split('#### 4 Z3')[1] ?? '')).toBe(planned.length > 3);
}

test('meetings with steps left out print no statement without its source, unlike a version of 0.4.0', () => {
  const how = {
    seed: Number(process.env.QUORUM_SEED ?? 1),
    numRuns: Number(process.env.QUORUM_MEETINGS ?? 60),
  };
  const holdsWith = (revision?: number) => fc.property(STEPS, (steps) => check(steps, revision));
  fc.assert(holdsWith(), how);
  expect(fc.check(holdsWith(2), { ...how, endOnFailure: true }).failed).toBe(true);
});

test('a fixed start makes times known again, and the review that a series adds takes none away', () => {
  const items = [
    item('News', { start: at(17, 30), duration: '' }),
    item('Budget'),
    item('Talk', { start: at(19) }),
    item('review', { duration: '' }),
    item('AOB'),
  ];
  expect(printed(items)).toContain(
    '1 News\nplanned 17:30\n2 Budget\n3 Talk\nplanned 19:00–19:30\n4 review\n5 AOB\nplanned 19:30–20:00',
  );
});

test.each(['minutes', 'agenda'] as const)(
  'a confidential item keeps its number in the %s, and nothing else',
  (what) => {
    const agenda = (fields: Partial<RecordItem>): RecordItem[] => [
      item('x', { ...fields, confidential: true }),
      item('Round', { kind: 'round', slots: [item('y', { confidential: true }), item('Lyon')] }),
      item('z', { ...fields, confidential: true }),
    ];
    const plain = printed(agenda({}), { what });
    expect(plain.replace(/\n30 min/g, '').replaceAll('\n', ' ')).toContain(
      '1 Confidential item 2 Round 2.1 Confidential item 2.2 Lyon 3 Confidential item',
    );
    expect(
      printed(
        agenda({
          title: 'Pay',
          kind: 'round',
          slots: [item('Bo')],
          duration: '5',
          cancelled: 'ill',
          presenterNote: 'HR',
          minutes: doc(decision('d', 'Cut')),
        }),
        { what },
      ),
    ).toBe(plain);
    expect(printed(agenda({}), { what, placeholders: false })).not.toContain('Confidential');
    expect(printed(agenda({}), { what, confidential: true })).not.toContain('Confidential item');
  },
);

test('a version of format 2 keeps the statements that it was published with, and is not amended', () => {
  const { record } = play({
    start: true,
    durations: [0, 0, 0, 0],
    timer: 'throughout',
    roll: 'full',
    role: 'secretary',
    absentRole: 'chair',
    outcome: true,
    secret: true,
    zone: true,
    name: '',
  });
  const publication = {
    id: 'v' as never,
    at: NOW,
    by: '',
    ...publicationOf(record),
    frozen: freeze({ format: 2, record, layout: {} }),
  };
  const today = { ...record, publications: [publication] };
  const opened = openVersion(today, present(standingVersion(today)));
  const text = opened.ok ? wordsOf(buildPrintable(opened.value.record, opened.value.options).blocks) : '';
  expect(text).toMatch(
    /Chair\nZd\nMinutes by\nZa\n.*2 in the room.*Ztask\n4 Z3\n18:16–18:32 \(planned 17:30\)/s,
  );
});

test('an item that is added during the meeting was not planned, and moves no planned time', () => {
  const added = timedId('added', instant('2026-03-10T17:32Z'));
  const items = [
    item('News', { start: at(17, 30), duration: '10' }),
    item(added, { title: 'Added' }),
    item('Budget', { duration: '10' }),
  ];
  const minutesOf = (date: string): string => {
    const from = instant(`${date}T17:30Z`);
    const run = [
      { type: 'start', item: 'News' },
      { type: 'next', from: 'News', to: added },
      { type: 'next', from: added, to: 'Budget' },
      { type: 'end' },
    ].map((press, index) => ({ id: `p${index}`, at: from + index * 300_000, by: '', ...press }));
    const record = withMeta(emptyRecord({ days: [day('d', date, items)], run: run as never }), {
      timeZone: 'UTC' as never,
    });
    return wordsOf(buildPrintable(record, { ...MINUTES, timesTable: false }).blocks);
  };
  expect(minutesOf('2026-03-10')).toContain(
    'Added\n17:35–17:40\n3 Budget\n17:40–17:45 (planned 17:40–17:50)',
  );
  expect(minutesOf('2026-03-17')).toContain('Added\n17:35–17:40 (planned 17:40–18:10)');
});

test('an added item that is moved to the top leaves the start with the first planned one', () => {
  const begin = instant('2026-03-10T17:30Z');
  const added = item(timedId('added', instant('2026-03-10T17:32Z')), { title: 'Added', start: at(17, 30) });
  const days = [day('d', '2026-03-10', [added, item('News', { duration: '10' })])];
  const run = [{ id: 'p', at: begin, by: '', type: 'start', item: 'News' }];
  const record = withMeta(emptyRecord({ days, run: run as never }), { timeZone: 'UTC' as never });
  const words = wordsOf(buildPrintable(record, { ...MINUTES, timesTable: false }).blocks);
  expect(words).toContain('1 Added\n2 News\nfrom 17:30 (planned 17:30–17:40)');
});

test('a day goes on while an added item is live, and an added slot moves no planned time', () => {
  const begin = instant('2026-03-10T17:30Z');
  const [added = '', slot = ''] = ['added', 'slot'].map((id) => timedId(id, instant('2026-03-10T17:32Z')));
  const slots = [item('Ann', { duration: '5' }), item(slot, { title: 'Bo', duration: '5' })];
  const items = [
    item('News', { start: at(17, 30), duration: '10' }),
    item(added, { title: 'Added' }),
    item('Round', { kind: 'round', duration: '', slots }),
    item('Budget', { duration: '10' }),
  ];
  const run = [
    { id: 'p', at: begin, by: '', type: 'start', item: 'News' },
    { id: 'q', at: begin + 300_000, by: '', type: 'next', from: 'News', to: added },
  ];
  const record = withMeta(emptyRecord({ days: [day('d', '2026-03-10', items)], run: run as never }), {
    timeZone: 'UTC' as never,
  });
  const words = wordsOf(buildPrintable(record, { ...MINUTES, timesTable: false }).blocks);
  expect(words).not.toContain('Not reached');
  expect(words).toContain('Budget\nplanned 17:45–17:55');
});

test('a guest who was not ticked does not read like one who was', () => {
  const people = ['Sue', 'Bill'].map((name) => person(name, name, { kind: 'guest' }));
  const attendance = [{ id: 't', person: 'Sue', from: instant('2026-03-10T17:30Z'), to: null, note: '' }];
  const record = emptyRecord({ people, days: [day('d', '2026-03-10', [item('News')])] });
  const words = (of: object) => wordsOf(buildPrintable({ ...record, ...of }, MINUTES).blocks);
  expect(words({ attendance })).toContain('Sue, Bill (attendance not recorded)');
  expect(words({})).toContain('Sue, Bill\n');
});

test.each([
  [1, '0 abstentions'],
  [2, 'no abstentions recorded'],
])(
  'a roll call that has the answer of one of %i present says "%s" in print, search and history',
  (present, words) => {
    const ballots = [{ id: 'a' as never, name: 'Ann', answer: 'yes' as const }];
    const line = motion('m', 'Sell', { result: { ...NO_RESULT, count: 'roll-call', ballots, present } });
    expect(printed([item('Van', { minutes: doc(line) })])).toContain(`1 for, 0 against, ${words}`);
    const record = emptyRecord({ days: [day('d', '2026-03-10', [item('Van', { minutes: doc(line) })])] });
    expect(JSON.stringify(passagesOf(record))).toContain(words);
    expect(textLines(doc(line), () => '')[0]?.words).toContain(words);
  },
);
