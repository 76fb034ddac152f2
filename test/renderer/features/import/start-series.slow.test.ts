import { expect, test } from 'vitest';
import {
  archiveEntries,
  importArchive,
} from '../../../../renderer/features/import/archive/import-archive.ts';
import { proposeSeries } from '../../../../renderer/features/import/archive/propose-series.ts';
import {
  seriesName,
  suggestSeries,
  unrelatedEntries,
} from '../../../../renderer/features/import/archive/series-name.ts';
import { listMeetings, readRegisters } from '../../../../renderer/session/library/read-library.ts';
import { prepareOccurrence } from '../../../../renderer/session/series/occurrences.ts';
import type { Services } from '../../../../renderer/session/services.tsx';
import { addDays } from '../../../../shared/domain/calendar/zones.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { knowPeople } from '../../../../shared/domain/people/known-people.ts';
import { agendaItems } from '../../../../shared/domain/plan/find-item.ts';
import { collectRegisters, plainText } from '../../../../shared/domain/registers/registers.ts';
import { withOwnAgenda } from '../../../../shared/domain/series/own-agenda.ts';
import { planAgain } from '../../../../shared/domain/series/plan-again.ts';
import { UNPLACED_LABELS } from '../../../../shared/domain/series/unplaced-details.ts';
import type { CalendarDate } from '../../../../shared/domain/time.ts';
import de from '../../../../shared/i18n/messages/de/import.json' with { type: 'json' };
import en from '../../../../shared/i18n/messages/en/import.json' with { type: 'json' };
import es from '../../../../shared/i18n/messages/es/import.json' with { type: 'json' };
import fr from '../../../../shared/i18n/messages/fr/import.json' with { type: 'json' };
import { importDocument, summaryOf } from '../../../shared/import/documents.ts';
import { countingIds, NOW } from '../../../shared/import/import-fixture.ts';
import { startDesk, ZONE } from '../../session/series/desk.ts';
import { testPage } from '../../session/test-session.ts';

const TODAY = '2027-03-26';

async function entriesOf(files: readonly (readonly [name: string, text: string])[]) {
  const read = files.map(async ([name, text], at) => {
    const source = { name, bytes: new TextEncoder().encode(text) };
    const value = await importDocument(name, source.bytes, { newId: countingIds(`file${at}`) });
    return { source, result: { ok: true as const, value } };
  });
  return archiveEntries(await Promise.all(read));
}

const minutes = (date: string, names: string, tasks: string, topic = `Visit ${date}`) =>
  [
    `harbour_board_${date}.md`,
    `# Meeting Minutes\n\nDate: ${date}\n\nTime: 18:30\n\nLocation: Pier 4\n\nTea was served.\n\nPresent: ${names}\n\n## ${topic}\n\nIt went well.\n\n## Revisit action items\n\nNone.\n\n## Finances\n\n${tasks}`,
  ] as const;

const BOARD = [
  minutes('2026-11-03', 'Ann Lee <ann@example.org>, Bo Ek, Cy Young', 'Action: Cy to paint the shed'),
  minutes('2026-12-01', 'Anne Lee, Bo Ek', 'Action: Anne to fix the gate\n\nAction: Anne to count the oars'),
  minutes('2027-01-05', 'Ann Lee, Bo Ek', 'Action: Bo to renew the lease by 2027-09-01'),
  minutes('2027-02-02', 'Ann Lee, B. Ek', 'All is well.'),
  minutes('2027-03-02', 'Ann Lee, Bo Ek, Di Fox', 'Action: Ann to fix the gate'),
];

async function moveIn(
  closesOldTasks: boolean,
  signal?: AbortSignal,
  files: Parameters<typeof entriesOf>[0] = BOARD,
) {
  testPage();
  const desk = await startDesk(TODAY);
  const entries = await entriesOf(files);
  const proposal = proposeSeries(desk.services, entries);
  const importing = importArchive(desk.services as Services, entries, {
    series: suggestSeries(entries),
    timeZone: null,
    starts: proposal && { ...proposal, closesOldTasks },
    ...(signal && { signal }),
  });
  const kept = async () => (await listMeetings(desk.library)).filter(({ deletedAt }) => deletedAt === null);
  return { ...desk, proposal, importing, kept };
}

test('five monthly minutes give the next meeting its name, date, time, people and standing items', async () => {
  const { importing, kept, next, services, library, series } = await moveIn(false);
  await importing;
  const documents = (await kept()).filter(({ plan }) => plan);
  expect(documents).toHaveLength(1);
  const id = documents[0]?.id as MeetingId;
  const coming = (await next(id, TODAY))?.id as MeetingId;
  await prepareOccurrence(services, coming);
  const { meta, days, people, logistics } = await library.read(coming);
  expect([meta.title, meta.timeZone, days[0]?.date]).toEqual(['Harbour board', ZONE, '2027-04-06']);
  expect(agendaItems(days).map(({ title, start }) => [title, start])).toEqual([
    ['Revisit action items', 18.5 * 60],
    ['Finances', null],
  ]);
  expect(people.map(({ name, email, kind }) => [name, email, kind])).toEqual([
    ['Ann Lee', 'ann@example.org', 'attendee'],
    ['Bo Ek', '', 'attendee'],
    ['Di Fox', '', 'attendee'],
  ]);
  expect(logistics.map(({ value }) => value)).toEqual(['Pier 4']);
  expect(withOwnAgenda(await series(id))).toEqual([]);
});

test('the action items of a misspelt name belong to that person, and the minutes keep the spelling', async () => {
  const { importing, library, tasks } = await moveIn(false);
  const { made } = await importing;
  const { registers, series } = await readRegisters(library);
  const known = knowPeople([...series, ...registers]);
  const owed = (await tasks()).filter(({ of, assignees }) =>
    assignees.some((id) => known.keyIn(of, id) === known.keyOfName('Ann Lee')),
  );
  expect(owed.map(({ text }) => text).sort()).toEqual(['count the oars', 'fix the gate']);
  expect([...known.names.values()]).toEqual(['Ann Lee', 'Bo Ek', 'Cy Young', 'Di Fox']);
  expect((await library.read(made[1] as MeetingId)).people[0]?.name).toBe('Anne Lee');
});

test('old action items are closed by updates of today, and Undo leaves nothing behind', async () => {
  const { importing, proposal, tasks, kept } = await moveIn(true);
  const { remove } = await importing;
  expect(proposal?.oldTasks).toBe(2);
  const states = (await tasks()).map(({ text, status, origin, history }) =>
    [text.slice(0, 15), origin.line.status, status, history?.[0]?.update.date, history?.[0]?.of.kind]
      .join(' ')
      .trim(),
  );
  expect(states.sort()).toEqual([
    `count the oars open done ${TODAY} tasks`,
    'fix the gate open open',
    `paint the shed open done ${TODAY} tasks`,
    'renew the lease open open',
  ]);
  await remove();
  expect(await kept()).toEqual([]);
});

test('the next review lists neither the old action items that the card closed, nor their closing', async () => {
  const { importing, kept, next, services, open, review, start, end } = await moveIn(true);
  await importing;
  const id = (await kept()).find(({ plan }) => plan)?.id as MeetingId;
  const coming = (await next(id, TODAY))?.id as MeetingId;
  await prepareOccurrence(services, coming);
  const meeting = await open(coming);
  const listed = async () => (await review(meeting)).tasks.map(({ text }) => text.slice(0, 15)).sort();
  expect(await listed()).toEqual(['fix the gate', 'renew the lease']);
  start(meeting);
  end(meeting);
  expect(await listed()).toEqual(['fix the gate', 'renew the lease']);
});

const announcing = (text: string) =>
  BOARD.map(([name, notes], at) => [name, at === 4 ? `${notes}\n\n${text}` : notes] as const);

test.each([
  ['Next meeting: 13 April, 10:00', '2027-04-13 600', '2027-05-04'],
  ['Next meeting: 6 April at 7:30', '2027-04-06 1170', '2027-05-04'],
  ['## Next meeting\n\n1 April 2027\n\nAt 7.30pm in the hall', '2027-04-01 1170', '2027-05-04'],
  ['We rest. The next meeting will be on 4 May.', '2027-05-04 1110', '2027-06-01'],
  ['Nächste Sitzung: 31. Mai, 9 Uhr', '2027-05-31 540', '2027-07-06'],
  ['Next meeting: 27 March (instead of 20 March)', '2027-03-27 1110', '2027-04-06'],
])('after %j the next meeting is %s, and the rhythm goes on with %s', async (text, expected, following) => {
  const { importing, kept, next, services, library } = await moveIn(false, undefined, announcing(text));
  const { remove } = await importing;
  const series = (await kept()).find(({ plan }) => plan)?.id as MeetingId;
  const nextFrom = async (today: string): Promise<string> => {
    const id = (await next(series, today))?.id as MeetingId;
    await prepareOccurrence(services, id);
    const { days } = await library.read(id);
    return `${days[0]?.date} ${agendaItems(days)[0]?.start}`;
  };
  expect(await nextFrom(TODAY)).toBe(expected);
  expect(await nextFrom(addDays(expected.slice(0, 10) as CalendarDate, 1))).toBe(`${following} 1110`);
  await remove();
  expect(await kept()).toEqual([]);
});

test.each([
  'Next meeting: 9 March',
  'Next meeting: in three weeks',
  'Next meeting: 04/05/2027',
  'Next meeting: 13 April or 15 April',
  'Next meeting: 13 April, 10:00 JST',
  'The next meeting on 6 April is cancelled.',
  'The next meeting needs the figures by 1 April.',
])('a series does not follow %j, and quotes it', async (text) => {
  const proposal = proposeSeries(
    { now: () => Date.parse(TODAY) as typeof NOW, ownZone: ZONE },
    await entriesOf(announcing(text).map(([name, notes]) => [name, notes.replace('18:30', '18:30 UTC')])),
  );
  expect(proposal?.announced).toMatchObject({ text, date: null });
});

const listing = (date: string, names: string, ...tasks: string[]) =>
  [
    `${date}.md`,
    `- Attendance - 2\n- Minutes from 2 May meeting approved\n\n## Berths\n\nFull.\n\n## Action Items\n\n- ${tasks.join('\n- ')}\n\n## Attendees\n\n- ${names.replaceAll(', ', '\n- ')}\n\n[Board](Category:Board "wikilink")\n[Category:Harbour](Category:Harbour "wikilink")`,
  ] as const;

const LISTINGS = [
  listing('2027-01-05', 'Ann Lee, Bo Ek', 'Ann- Fix the gate.', 'BoE- Count the oars TBD', 'Ann- Row.'),
  listing('2027-02-02', 'Ann Lee, Cy Young', 'Ann- Fix the gate. NO UPDATE', 'BoE- Count the oars - pending'),
  listing(
    '2027-03-02',
    'Ann Lee, Bo Ek',
    'Ann/Bo- Fix the gate. IN PROCESS',
    'Ek- Count the oars DONE',
    'Bo- Row.',
  ),
];

test('an action item stays one when later minutes add a status or an assignee, or its assignee is away', async () => {
  const { importing, tasks } = await moveIn(false, undefined, LISTINGS);
  await importing;
  const all = (await tasks()).map(({ text, status, assignees }) => `${text} ${status} ${assignees.length}`);
  expect(all.sort()).toEqual([
    'Count the oars done 1',
    'Fix the gate. in-progress 2',
    'Row. open 1',
    'Row. open 1',
  ]);
});

test("a wiki's categories are no attendees, and a line about the last minutes names no series", async () => {
  const entries = await entriesOf(LISTINGS);
  expect(entries.map(({ opened }) => summaryOf(opened).people)[0]).toEqual(['Ann Lee', 'Bo Ek']);
  expect(suggestSeries(entries)).toBe('Meeting');
});

test.each([
  ['Ann- Fix the gate DONE', 'done 1 Fix the gate | DONE'],
  ['Ann/BoE- Fix the gate. PENDING', 'open 2 Fix the gate. | PENDING'],
  ['Lee- Fix the gate. - IN PROCESS', 'in-progress 1 Fix the gate. | IN PROCESS'],
  ['Ann- Fix the gate DONE. IT SHUTS', 'done 1 Fix the gate | DONE. IT SHUTS'],
  ['Ann- Fix the gate DONE, BUT IT SQUEAKS', 'open 1 Fix the gate | DONE, BUT IT SQUEAKS'],
  ['Ann- Fix the gate NOT DONE', 'open 1 Fix the gate | NOT DONE'],
  ['Ann- Fix the gate. TO BE DONE', 'open 1 Fix the gate. | TO BE DONE'],
  ['Ann- Fix the gate. AFTER THE THAW', 'open 1 Fix the gate. | AFTER THE THAW'],
  ['Ann- Move the card to DONE', 'open 1 Move the card to DONE'],
  ['Ann- Get the gate DONE', 'open 1 Get the gate DONE'],
  ['Ann- Rename the last column DONE', 'open 1 Rename the last column DONE'],
  ['Ann- List the fees pending', 'open 1 List the fees pending'],
  ['Ann- FIX THE GATE WHEN DONE', 'open 1 FIX THE GATE WHEN DONE'],
  ['Lee- and windward berths need rope', 'open 0 Lee- and windward berths need rope'],
  ['Zed- Fix the gate', 'open 0 Zed- Fix the gate'],
])('the listed action item "%s" is read as "%s"', async (line, expected) => {
  const { record } = await importDocument(...listing('2027-01-05', 'Ann Lee, Bo Ek', line));
  const read = collectRegisters(record).actions.map(
    ({ action: { attrs, content } }) =>
      `${attrs.status} ${attrs.assignees.length} ${content.map((part) => plainText([part])).join(' | ')}`,
  );
  expect(read).toEqual([expected]);
});

test('a cancelled import leaves no series behind', async () => {
  const { importing, kept } = await moveIn(true, AbortSignal.abort());
  await expect(importing).rejects.toThrow(/abort/);
  expect(await kept()).toEqual([]);
});

test('the letters of a time zone in the files count for more than the zone of the user', async () => {
  const entries = await entriesOf(BOARD.map(([name, text]) => [name, text.replace('18:30', '18:30 JST')]));
  expect(proposeSeries({ now: () => NOW, ownZone: ZONE }, entries)?.timeZone).toBe('Asia/Tokyo');
});

test.each([
  ['11:00AM/2:00PM PT/ET', 'America/Los_Angeles'],
  ['11am ET / 8am PT', 'America/New_York'],
  ['11:00 a.m. (CT)', 'America/Chicago'],
  ['11:00 MT', 'America/Denver'],
  ['11:00 Central', 'America/Chicago'],
  ['11:00 Pacific Standard Time', 'America/Los_Angeles'],
  ['11:00 PT / 19:00 UTC', 'America/Los_Angeles'],
  ['11:00 PST / 19:00 UTC', 'America/Los_Angeles'],
  ['11:00 UTC (3am PT)', 'UTC'],
  ['11:00, Central Library', 'Europe/Berlin'],
  ['11:00 Central European Time', 'Europe/Berlin'],
])('minutes that say "%s" propose 11:00 in %s', async (time, zone) => {
  const entries = await entriesOf(BOARD.map(([name, text]) => [name, text.replace('18:30', time)]));
  const proposal = proposeSeries({ now: () => NOW, ownZone: 'Europe/Berlin' as typeof ZONE }, entries);
  expect([proposal?.start, proposal?.timeZone]).toEqual([11 * 60, zone]);
});

test.each(['Meeting Notes', 'Meeting minutes', 'Discussion'])(
  'the heading "%s" over the notes of each meeting is no standing item',
  async (heading) => {
    const entries = await entriesOf(
      BOARD.map(([name], at) => [
        name,
        `# Board\n\nDate: ${name.slice(14, 24)}\n\n# Agenda\n\n1. Finances\n2. Berth ${at}\n\n# ${heading}\n\nTea was served.`,
      ]),
    );
    const usual = proposeSeries({ now: () => NOW, ownZone: ZONE }, entries)?.usual;
    expect(agendaItems(usual?.days ?? []).map(({ title }) => title)).toEqual(['Finances']);
  },
);

test('a meeting that is planned from imported minutes lacks their unplaced text, in any language', async () => {
  const labels = Object.entries({ en, de, fr, es }).map(([language, words]) => [
    language,
    words['import.default.notes'],
  ]);
  expect(UNPLACED_LABELS).toEqual(Object.fromEntries(labels));
  for (const { opened } of await entriesOf(BOARD.slice(0, 1))) {
    const { importedAs: _, ...typed } = opened.record.meta;
    const how = { ...typed, dates: [], agenda: 'all', prep: false, proposals: false, next: [] } as const;
    const details = (meta: typeof typed) =>
      planAgain({ ...opened.record, meta }, how, countingIds()).logistics.map(({ value }) => value);
    expect(details(opened.record.meta)).toEqual(['Pier 4']);
    expect(details(typed)).toEqual(['Pier 4', 'Tea was served.']);
  }
});

test.each([
  ['Minutes of the Harbour Board, 4 May 2026', 'Harbour Board'],
  ['Harbour Board Meeting Minutes', 'Harbour Board Meeting'],
  ['Harbour Board – Meeting Minutes – May 2026', 'Harbour Board'],
  ['Meeting notes: Platform sync #12', 'Platform sync'],
  ['XXXX-XX-XX - Steering Committee', 'Steering Committee'],
  ['Agenda Committee', 'Agenda Committee'],
])('the title "%s" names the series "%s"', (title, name) => {
  expect(seriesName(title)).toBe(name);
});

test.each([
  ['the titles of other files', ['Choir minutes', 'Choir', 'Minutes', 'Minutes', 'Minutes'], 'm', 'Choir'],
  ['the file names', ['Meeting Minutes', 'Meeting Minutes'], 'tsc-minutes-', 'Tsc'],
  ['nothing else', ['Meeting Minutes', 'Minutes'], 'minutes-', 'Meeting'],
])('with vague titles and %s, all meetings get one name', async (_, titles, prefix, name) => {
  const entries = await entriesOf(
    titles.map((title, at) => [
      `${prefix}2026-05-0${at + 1}.md`,
      `# ${title}\n\nDate: 2026-05-0${at + 1}\n\n## Plans\n\nNone.`,
    ]),
  );
  expect([suggestSeries(entries), unrelatedEntries(entries)]).toEqual([name, []]);
});
