// Agendas that are nothing but lines with times, as the import at Home reads them.
import { describe, expect, test } from 'vitest';
import { formatClock } from '../../../shared/domain/plan/plan-times.ts';
import { allItems, importText } from './import-fixture.ts';

const LINES = '09:00 Welcome\n09:05 Budget (Anna Berg)\n09:25 Any other business\n10:00 End\n';

function read(name: string, text: string) {
  const { record, report } = importText(name, text);
  const items = allItems(record).map(({ start, duration, title }) =>
    [start === null ? '' : formatClock(start), duration, title].filter(Boolean).join(' '),
  );
  return {
    title: record.meta.title,
    dates: record.days.map(({ date }) => date),
    items,
    people: record.people.map(({ name }) => name),
    found: report.findings.map(({ kind, line }) => `${kind} ${line}`),
  };
}

describe('lines with times', () => {
  test('are a meeting by the name of their file, today', () => {
    expect(read('Team meeting.txt', LINES)).toEqual({
      title: 'Team meeting',
      dates: ['2026-03-09'],
      items: ['09:00 5 Welcome', '20 Budget', '35 Any other business', 'End'],
      people: ['Anna Berg'],
      found: ['time-zone null', 'no-date null'],
    });
  });

  test('take their title, date and people from what stands above them', () => {
    const head = 'Team meeting, 14 January 2027\nAttendees: Anna Berg, Bo Ek\n\n';
    expect(read('Pasted text.md', head + LINES)).toMatchObject({
      title: 'Team meeting, 14 January 2027',
      dates: ['2027-01-14'],
      people: ['Anna Berg', 'Bo Ek'],
      found: ['time-zone null'],
    });
    expect(read('notes.md', `# Team meeting\n\n${LINES}`).title).toBe('Team meeting');
  });

  test('keep an item that stands above them as a heading would', () => {
    expect(
      read('a.html', `### 08:30 Coffee\n<p>${LINES.trim().replaceAll('\n', '</p><p>')}</p>`).items,
    ).toEqual(['08:30 30 Coffee', '5 Welcome', '20 Budget', '35 Any other business', 'End']);
  });

  test('report a day with nothing below it', () => {
    const { dates, found } = read('a.txt', `${LINES}\nDay 2: 11 March 2026, visits\n`);
    expect(dates).toEqual(['2026-03-09']);
    expect(found).toContain('unplaced 6');
  });

  test('are of one day where its number and its date stand in two lines', () => {
    const days = `Day 1: Foundations\nTuesday 10 March 2026\n${LINES}\nDay 2\n11 March 2026\n09:00 Visits\n`;
    const { record, report } = importText('a.txt', `09:00 Arrival\n${days}`);
    expect(record.days.slice(1).map(({ date, title }) => `${date} ${title}`.trim())).toEqual([
      '2026-03-10 Foundations',
      '2026-03-11',
    ]);
    expect(report.findings.map(({ kind }) => kind)).not.toContain('unplaced');
  });

  test('are no longer for the hours that stand above them', () => {
    const hours = '09:30–11:00\nWelcome (10 min)\nBudget (20 min)\n';
    expect(read('a.txt', hours).items).toEqual(['10 min Welcome', '20 min Budget']);
  });

  test('are read however they are written down', () => {
    const expected = read('a.txt', LINES).items;
    expect(read('a.md', LINES.replace(/^/gm, '- ').slice(0, -2)).items).toEqual(expected);
    expect(read('a.txt', LINES.replaceAll('\n', '\r\n')).items).toEqual(expected);
    const html = LINES.trim().replace(/^(.*)$/gm, '<div>$1</div>');
    expect(read('Pasted page.html', html)).toMatchObject({ title: 'Untitled meeting', items: expected });
  });

  test('keep what stands further in as the preparation of their item', () => {
    const [item] = allItems(importText('a.txt', '09:00 Welcome\n  - who is new\n09:05 Budget').record);
    expect(JSON.stringify(item?.prep)).toContain('who is new');
    const html = '<ul><li>09:00 Welcome<ul><li>who is new</li></ul></li><li>09:05 Budget</li></ul>';
    expect(read('a.html', html).items).toEqual(['09:00 5 Welcome', 'Budget']);
  });
});

test('one time in a letter makes no agenda of it', () => {
  const letter = 'Dear Ann,\n\nthank you for the cake.\n\n10:00 suits me well.\n';
  expect(read('a.txt', letter).items).toEqual(['Notes']);
});
