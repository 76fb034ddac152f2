import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { readSample } from '../../../../renderer/features/library/create-sample.ts';
import { isWorkingDay } from '../../../../shared/domain/plan/shift-dates.ts';
import { collectRegisters } from '../../../../shared/domain/registers/registers.ts';
import type { CalendarDate } from '../../../../shared/domain/time.ts';
import { readMeetingJson } from '../../../../shared/import/meeting-json.ts';

const file = new URL('../../../../renderer/features/library/sample-meeting.json', import.meta.url);

describe('the sample meeting', () => {
  const text = readFileSync(file, 'utf8');
  const read = readMeetingJson(text);
  if (!read.ok) throw new Error(read.error.message);
  const record = read.value;

  test('is what Home promises: three days with everything in it', () => {
    expect(record.days).toHaveLength(3);
    const { actions, decisions } = collectRegisters(record);
    for (const part of [
      actions,
      decisions,
      record.people,
      record.proposals,
      record.logistics,
      record.attachments,
    ]) {
      expect(part.length).toBeGreaterThan(0);
    }
  });

  test('names its time zone, so that its times can be shown in everybody’s own', () => {
    expect(record.meta.timeZone).not.toBeNull();
  });

  test.each([
    ['2026-12-18', ['2026-12-18', '2026-12-21', '2026-12-22'], 'Tuesday only'],
    ['2027-01-06', ['2027-01-06', '2027-01-07', '2027-01-08'], 'Friday only'],
  ])('that begins on %s has working days, and its words and due dates fit them', (first, days, remark) => {
    const sample = readSample(text, first as CalendarDate);
    expect(sample.days.map(({ date }) => date)).toEqual(days);
    expect(sample.people.find(({ name }) => name === 'Freya Holm')?.remark).toBe(remark);
    const dues = collectRegisters(sample).actions.map(({ action }) => action.attrs.due ?? first);
    expect(dues.filter((due) => due < first || !isWorkingDay(due as CalendarDate))).toEqual([]);
    expect(JSON.stringify(sample)).not.toMatch(/2026-0[345]-/);
  });
});
