// The ways in which people write attendance, dates, times and outlines.

import { describe, expect, test } from 'vitest';
import { plainText } from '../../../shared/domain/registers/registers.ts';
import { isDateQuestion } from '../../../shared/import/report/fidelity-report.ts';
import { importDocument, summaryOf } from './documents.ts';
import { allItems, itemNamed } from './import-fixture.ts';

const read = async (text: string, name = 'a.md') => summaryOf(await importDocument(name, text));
const page = (head: string): string => `# Harbour board\n\n${head}\n\n## Moorings\n\nAll are let.\n`;
const BOTH = ['Mira Oltman', 'Tobin Vasker'];

describe('attendance', () => {
  test.each([
    'Attendees: Oltman, Mira; Vasker, Tobin',
    'Present: Oltman, Mira <m@example.org>; Vasker, Tobin (chair)',
    'Present: Mira Oltman, Chair; Tobin Vasker, Treasurer',
    'PRESENT: Mira_Oltman and Tobin_Vasker.',
    'Present: Mira Oltman,\nTobin Vasker',
    '## Attendees\n\n- Mira Oltman\n- Tobin Vasker\n\nMira: shall we start right away?',
    'Roll call:\n\n> name / team\n\n- Mira Oltman\n- Tobin Vasker',
    '**Attendees (2)**\n\nMira Oltman\n\nTobin Vasker',
    '## Attendees\n\n- Oltman, Mira\n- Vasker, Tobin',
    '## Attendees\n\n- Mira Oltman, Tobin Vasker\n- Regrets: none',
    '## Attendees\n\n- Mira Oltman, Harbour Office\n- Tobin Vasker, Ferries Ltd',
    '## Attendees\n\n- Members\n  - Mira Oltman\n  - Tobin Vasker',
    '##\u00a0👥\u00a0Asistentes\n\nMira Oltman y Tobin Vasker',
    '## Attendees\n\n- [ ] Mira Oltman\n- [ ] Tobin Vasker',
    '## Welcome\n\nPlease sign in. Roll call:\n\n- name / team\n- Mira Oltman / Docks / @mira\n- Tobin Vasker | Ferries',
  ])('%j', async (head) => {
    expect(await read(page(head))).toMatchObject({ people: BOTH, absent: [] });
  });

  test.each([
    'Attendees: Mira Oltman, Tobin Vasker (absent)',
    'Attendees: Mira Oltman, ~~Tobin Vasker~~',
    '## Attendees\n\n- Mira Oltman (absent from 11:00)\n- Tobin Vasker - sent apologies',
    '## Attendees\n\nPresent\n\n- Mira Oltman\n\nRegrets\n\n- Tobin Vasker',
    '## Attendees\n\n- Present\n  - Mira Oltman\n- Regrets\n  - Tobin Vasker',
    '## Attendees\n\n- Present:\n- Mira Oltman\n- Regrets:\n- Tobin Vasker',
    '## Attendance\n\n| Present | Absent |\n|-|-|\n| Mira Oltman | Tobin Vasker |',
    '| Name | Present |\n|-|-|\n| Mira Oltman | x |\n| Tobin Vasker | |',
    '| Name | Status |\n|-|-|\n| Mira Oltman | Present |\n| Tobin Vasker | Excused |',
    'Directors present: Mira Oltman\nDirectors absent: Tobin Vasker',
    'Étaient présents : Mira Oltman\n\nAbsents excusés : Tobin Vasker',
  ])('%j', async (head) => {
    expect(await read(page(head))).toMatchObject({
      people: ['Mira Oltman'],
      absent: ['Tobin Vasker'],
      items: ['Moorings'],
    });
  });
});

describe('dates', () => {
  test.each([
    '2027-03-19',
    '2027-03-19T10:00:00Z',
    '19.3.2027',
    '19.03.27',
    '3/19/27',
    '19/03/2027',
    '19-Mar-27',
    'Friday, MARCH 19th, 2027',
    'Freitag, 19. März 2027',
    'le 19 mars 2027',
    '19 de marzo de 2027',
  ])('%s', async (date) => {
    expect((await read(page(`Date: ${date}`))).date).toBe('2027-03-19');
  });

  test('asks about 3/9/2027 unless the user or another date settles it', async () => {
    const text = page('Date: 3/9/2027');
    expect((await importDocument('a.md', text)).report.findings.filter(isDateQuestion)).toMatchObject([
      { kind: 'date-order', line: 3, text: '3/9/2027' },
    ]);
    for (const opened of [
      await importDocument('a.md', text, { dateOrder: 'mdy' }),
      await importDocument('a.md', `${text}\nLet since 2/25/2027.`),
    ]) {
      expect(summaryOf(opened).date).toBe('2027-03-09');
      expect(opened.report.findings.filter(isDateQuestion)).toEqual([]);
    }
  });

  test.each(['# Board', 'Some words.', page(''), '## Action items\n\n- Call the pilot'])(
    'asks for the date of %j',
    async (text) => {
      expect((await importDocument('a.md', text)).report.findings.filter(isDateQuestion)).toHaveLength(1);
      expect((await read(text, 'board_20270319.md')).date).toBe('2027-03-19');
    },
  );

  test.each([
    ['1:00 A\n1:15 B\n2:15 C', 13 * 60, [15, 60]],
    ['11:30 A\n12:30 B\n1:00 C', 11 * 60 + 30, [60, 30]],
    ['01:00 A\n01:15 B\n02:15 C', 60, [15, 60]],
    ['| Time | Topic |\n|-|-|\n| 1:00-1:15 | A |\n| 1:15-2:15 | B |', 13 * 60, [15, 60]],
  ])('reads the times of %j', async (text, start, lengths) => {
    const opened = await importDocument('a.md', text);
    expect(allItems(opened.record)[0]?.start).toBe(start);
    expect(summaryOf(opened).minutes.slice(0, 2)).toEqual(lengths);
  });
});

describe('outlines', () => {
  test.each([
    ['a.md', '## Moorings\n\nAll are let.\n\n## Schedule\n\nIt slips.'],
    [
      'a.md',
      '## Agenda\n\n- Moorings (5 min)\n- Schedule\n\n## Minutes\n\n1. Moorings\n   - All are let.\n2. Schedule',
    ],
    [
      'a.md',
      '## Agenda\n\n1. Moorings - Mira Oltman\n2. Schedule\n\n## 1. MOORINGS\n\nAll are let.\n\n## 2. Schedule\n\n- It slips.',
    ],
    ['a.md', '**Moorings**\n\nAll are let.\n\n**Schedule**\n\nIt slips.'],
    ['a.txt', '1. Moorings\nAll are let.\n\n2. Schedule\nIt slips.'],
    ['a.txt', 'Agenda:\n1. Moorings\n2. Schedule\n\n1. Moorings\n\nAll are let.\n\n2. Schedule\n\nIt slips.'],
    ['a.txt', 'Topic: Moorings\nAll are let.\nTopic: Schedule\nIt slips.'],
  ])('%s %j', async (name, body) => {
    const opened = await importDocument(
      name,
      `Harbour board\n\nDate: 2025-03-19\n\nPresent: Mira Oltman\n\n${body}`,
    );
    expect(summaryOf(opened)).toMatchObject({
      title: 'Harbour board',
      date: '2025-03-19',
      items: ['Moorings', 'Schedule'],
    });
    expect(plainText(itemNamed(opened.record, 'Moorings').minutes)).toContain('All are let.');
  });

  test('keeps items that are named like sections', async () => {
    const items = ['Roll call', 'Apologies', 'Minutes', 'Venue', 'Next steps'];
    expect((await read(`# Board\n\n## Agenda\n\n1. ${items.join('\n1. ')}`)).items).toEqual(items);
  });

  test('makes a series of rolling notes, and one meeting of consecutive days', async () => {
    const notes = (a: string, b: string): string =>
      `# Crew\n\n## ${a}\n\nAttendees: Ann Lee\n\n### Nets\n\nTorn.\n\n## ${b}\n\n### Fuel\n\nLow.`;
    const series = await importDocument('a.md', notes('May 5, 2025', 'May 12, 2025'));
    expect(series.record.meta.series).toBe('Crew');
    expect([series, ...(series.earlier ?? [])].map(summaryOf)).toMatchObject([
      { date: '2025-05-12', items: ['Fuel'], people: [] },
      { date: '2025-05-05', items: ['Nets'], people: ['Ann Lee'] },
    ]);
    expect((await importDocument('a.md', notes('May 5, 2025', 'May 6, 2025'))).record.days).toHaveLength(2);
  });

  test('makes no series of topics that name earlier meetings', async () => {
    const text =
      '# Board, 2 June 2025\n\n## Minutes of 3 March 2025\n\nApproved.\n\n## Minutes of 7 April 2025\n\nApproved.';
    expect(await read(text)).toMatchObject({
      date: '2025-06-02',
      items: ['Minutes of 3 March 2025', 'Minutes of 7 April 2025'],
    });
  });

  test('keeps nicknames in angle brackets, and passcodes among the dial-in details', async () => {
    const { record } = await importDocument('a.md', `${page('Passcode: 4711')}\n<ravna> agreed`);
    expect(plainText(itemNamed(record, 'Moorings').minutes)).toContain('<ravna> agreed');
    expect(record.logistics).toMatchObject([{ kind: 'phone', value: 'Passcode: 4711' }]);
  });
});
