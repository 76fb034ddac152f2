// Minutes and tasks that are kept in tables and sheets.

import { expect, test } from 'vitest';
import { parseEstimate } from '../../../shared/domain/plan/estimate.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import { MINUTE } from '../../../shared/domain/time.ts';
import { importDocument, summaryOf } from './documents.ts';
import { excelFile } from './office-files.ts';

const HEAD = '# Club minutes\n\nDate: 5 May 2025\n\nPresent: Ann Lee, Bo Ek\n\n## Roof\n\n';
const sheet = async (...rows: string[]) => summaryOf(await importDocument('a.csv', rows.join('\n')));

test.each([
  ['Open', 'open', ''],
  ['Done', 'done', ''],
  ['TRUE', 'done', ''],
  ['FALSE', 'open', ''],
  ['100%', 'done', ''],
  ["Won't do", 'cancelled', " | Won't do"],
  ['Erledigt', 'done', ''],
  ['Not done', 'open', ' | Not done'],
  ['Done?', 'open', ' | Done?'],
  ['Xmas', 'open', ' | Xmas'],
  ['Complete by June', 'open', ' | Complete by June'],
  ['In progress', 'in-progress', ' | In progress'],
  ['Deferred', 'deferred', ' | Deferred'],
  ['On hold', 'deferred', ' | On hold'],
  ['Cancelled', 'cancelled', ' | Cancelled'],
])('a task whose status is "%s" is %s, with or without a due date', async (state, status, note) => {
  const { actions } = await sheet(
    'Task,Owner,Due,Status',
    `Paint,Bo Ek,,${state}`,
    `Mow,Bo Ek,2025-06-01,${state}`,
  );
  expect(actions).toEqual([
    `${status} Bo Ek: Paint | null${note}`,
    `${status} Bo Ek: Mow | 2025-06-01${note}`,
  ]);
});

test('other cells are a note, and their dates are not due dates', async () => {
  const { actions } = await sheet(
    'Task;Owner;Due;Comment;Status',
    'Paint;Ann Lee;;Asked on 3 May 2025;Deferred',
    'Mow;Bo Ek;2025-06-01;Asked on 3 May 2025;',
  );
  expect(actions).toEqual([
    'deferred Ann Lee: Paint | null | Deferred; Asked on 3 May 2025',
    'open Bo Ek: Mow | 2025-06-01 | Asked on 3 May 2025',
  ]);
});

test('minutes in a sheet keep their topics, and each task has the owner and date of its row', async () => {
  expect(
    await sheet(
      'Topic,Notes,Action,Owner,Due,Status',
      'Roof,Leaks,Call the roofer,Ann Lee,2025-06-01,Done',
      ',,Buy tiles,Bo Ek,,',
      'Pond,Green,n/a,,,',
      'Gate,Fine,-,,,',
    ),
  ).toMatchObject({
    items: ['Roof', 'Pond', 'Gate'],
    actions: ['done Ann Lee: Call the roofer | 2025-06-01', 'open Bo Ek: Buy tiles | null'],
  });
});

test.each([
  [
    '2025-06-05',
    [
      ['2025-06-05', 'Gate'],
      ['2025-05-05', 'Roof', 'Pond'],
    ],
  ],
  ['2025-05-06', [['2025-05-05', 'Roof', 'Pond', 'Gate']]],
])('rows of distant dates are separate meetings: %s', async (date, meetings) => {
  const rows = `Date,Topic,Notes\n2025-05-05,Roof,Leaks\n,Pond,Green\n${date},Gate,Fine`;
  const read = await importDocument('Club.csv', rows);
  const all = [read, ...(read.earlier ?? [])].map(summaryOf);
  expect(all.map(({ date, items }) => [date, ...items])).toEqual(meetings);
});

test('a table of dates in minutes does not split them', async () => {
  const table = '|Date|Topic|Speaker|\n|-|-|-|\n|2025-06-05|Bees|Bo Ek|\n|2025-07-05|Ants|Bo Ek|';
  expect((await importDocument('a.md', HEAD + table)).earlier).toBeUndefined();
});

test.each([
  ['column', 'Job'],
  ['table', 'Job | Actions to be taken by'],
] as const)('a marked %s has no task in a cell that says there is none', async (by, value) => {
  const table = '|Job|Actions to be taken by|\n|-|-|\n|Paint|Cy Orr|\n|n/a||\n|None|-|';
  const read = await importDocument('a.md', HEAD + table, {
    corrections: [{ role: 'action', by, values: [value] }],
  });
  expect(summaryOf(read).actions).toEqual(['open Cy Orr: Paint | null']);
});

test('the stamp of an export is not the title', async () => {
  expect((await sheet('Exported by Ann', 'Ops meeting', 'Time,Topic', '09:00,Roof')).title).toBe(
    'Ops meeting',
  );
});

test('a workbook keeps its numbers as they are shown', async () => {
  const rows = [0.05, 1250.5, 1.5, 42].map((value, i) => ['Roof', [value, i + 1] as [number, number]]);
  const json = JSON.stringify(
    (await importDocument('a.xlsx', excelFile([[['Topic', 'Notes'], ...rows]]))).record,
  );
  for (const words of ['"5%"', '£1,250.50', '36:00', '0042']) expect(json).toContain(words);
});

test('a comment is reported with the meeting of its sheet', async () => {
  const sheets = ['2025-05-05', '2025-06-05'].map((day) => [
    ['Date', day],
    ['Topic', 'Notes'],
    ['Hall', 'Cold'],
  ]);
  const file = excelFile(sheets, {
    'xl/worksheets/_rels/sheet1.xml.rels':
      '<Relationships><Relationship Id="c" Target="../comments7.xml"/></Relationships>',
    'xl/comments7.xml':
      '<comments><comment ref="B3"><text><t>Coal &amp; wood</t></text></comment></comments>',
  });
  const { record, report, earlier } = await importDocument('a.xlsx', file);
  expect(JSON.stringify([record, report, earlier?.[0]?.record])).not.toContain('Coal');
  expect(JSON.stringify(earlier?.[0]?.report)).toContain('Cold: Coal & wood');
});

test.each([
  ['2025-06-05', 1],
  ['2025-05-06', 0],
])('sheets with distant dates are separate meetings: %s', async (date, earlier) => {
  const sheets = ['2025-05-05', date].map((day) => [
    ['Choir'],
    ['Date', day],
    ['Topic', 'Notes'],
    ['Hall', 'Cold'],
  ]);
  const read = await importDocument('a.xlsx', excelFile(sheets));
  expect((read.earlier ?? []).map((one) => summaryOf(one).date)).toEqual(['2025-05-05'].slice(0, earlier));
});

test('a topic without a task shows that a sheet is minutes, in any order of columns', async () => {
  expect(
    await sheet('Due,Owner,Action,Notes,Topic', '2025-06-01,Bo Ek,Paint,Rusty,Gate', ',,,Green,Pond'),
  ).toMatchObject({
    items: ['Gate', 'Pond'],
    actions: ['open Bo Ek: Paint | 2025-06-01'],
  });
});

test('a code fence around the rows is no part of them', async () => {
  const rows = ['Ops meeting', 'Time,Topic', '09:00,Roof'];
  expect(await sheet('```csv', ...rows, '```')).toEqual(await sheet(...rows));
});

test.each([
  ['Duration (hours)', ['0.5 h', '1 h']],
  ['Hours', ['0.5 h', '1 h']],
  ['Time (hrs)', ['0.5 h', '1 h']],
  ['Dauer in Std.', ['0.5 h', '1 h']],
  ['Duration (min)', ['0.5 min', '1']],
])('lengths under %s have its unit, unless they name their own', async (head, lengths) => {
  const { record } = await importDocument('a.csv', `Topic,${head}\nRoof,0.5\nOil,1\nKeys,5 min`);
  expect(record.days[0]?.blocks[0]?.items.map(({ duration }) => duration)).toEqual([...lengths, '5 min']);
});

test('a tick in a roll call is no remark and no reason for absence', async () => {
  const { record } = await importDocument(
    'a.md',
    '# Club\n\n## Attendees\n\n|Name|Present|\n|-|-|\n|Ann Lee|Yes|\n|Bo Ek|No|\n|Cy Orr|Late|',
  );
  expect(record.people.map(({ remark, apology }) => [remark, apology])).toEqual([
    ['', null],
    ['', null],
    ['Late', null],
  ]);
});

test.each([
  ['1) order oars 2) pay 3) rest', ['order oars', 'pay', 'rest']],
  ['1. Book marquee; 2. Print posters', ['Book marquee', 'Print posters']],
  ['1. Book room 2. It is warmer', ['Book room 2. It is warmer']],
  ['1) read it (see page 2) again', ['read it (see page 2) again']],
])('the tasks in the cell %j', async (cell, tasks) => {
  const read = await importDocument('a.csv', `Topic,Discussion,Actions\nBoats,Fine,"${cell}"\nBar,Shut,`);
  expect(summaryOf(read).actions).toEqual(tasks.map((task) => `open : ${task} | null`));
});

test.each([
  'Present: Ann Lee\n\nApologies: Bo Ek\n\nAbsent: Cy Orr',
  'Present: Ann Lee\n\nAbsent: Bo Ek (excused), Cy Orr (not excused)',
  '## Anwesend\n\n- Ann Lee\n\n## Entschuldigt\n\n- Bo Ek\n\n## Abwesend\n\n- Cy Orr',
  '|Name|Present|Apologies|\n|-|-|-|\n|Ann Lee|x||\n|Bo Ek||x|\n|Cy Orr|||',
  '|Name|Present|Absent|Excused|\n|-|-|-|-|\n|Ann Lee|x|||\n|Bo Ek|||x|\n|Cy Orr||x||',
])('only those have apologised of whom the minutes say so: %j', async (text) => {
  const { record } = await importDocument('a.md', `# Club\n\n${text}`);
  expect(record.people.map(({ kind, apology }) => `${kind} ${apology !== null}`)).toEqual([
    'attendee false',
    'absent true',
    'absent false',
  ]);
});

test.each([
  ['a title', ['Garden club,,', ',,', 'Topic,Presenter,Minutes'], [1, 2]],
  ['export details', ['# Exported: 2017-06-27', '# Source: Planner', 'Topic,Presenter,Minutes'], [1, 2]],
  ['group names', ['Details,,Values', 'Topic,Presenter,Minutes'], [1, 2]],
  ['dashes', ['Topic,Presenter,Minutes', ',,-'], [1, 2]],
  ['the unit minutes', ['Topic,Presenter,Time', '-,,min'], [1, 2]],
  ['the unit hours', ['Topic,Presenter,Duration', ',,(hours)'], [60, 120]],
])('a row with %s beside the column headings is no item', async (_, head, minutes) => {
  const { record } = await importDocument('a.csv', [...head, 'Rota,Ann Lee,1', 'Roof,Bo Ek,2'].join('\n'));
  expect(
    agendaItems(record.days).map(({ title, duration }) => [title, parseEstimate(duration)?.low]),
  ).toEqual(['Rota', 'Roof'].map((title, i) => [title, Number(minutes[i]) * MINUTE]));
});

test.each([
  ['Time,,Topic,Presenter', 'Start,End,,'],
  ['Time,,Agenda item,', 'Start,End,Topic,Presenter'],
  ['Start,End,Topic,Presenter', 'hh:mm,hh:mm,,'],
])('the heading rows "%s" and "%s" name the columns together', async (...head) => {
  const { record } = await importDocument('a.csv', [...head, '9:00,9:10,Rota,Ann Lee'].join('\n'));
  expect(record.people).toMatchObject([{ name: 'Ann Lee' }]);
  expect(agendaItems(record.days)).toMatchObject([
    { title: 'Rota', duration: '10', presenters: [record.people[0]?.id] },
  ]);
});
