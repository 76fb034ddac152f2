import { describe, expect, test } from 'vitest';
import {
  contentsOf,
  stateOf,
  templateWords,
} from '../../../../renderer/features/library/describe-meeting.ts';
import type { MeetingSummary } from '../../../../renderer/features/library/meeting-summary.ts';
import { dateMark, pastWhen, whenOf } from '../../../../renderer/session/library/meeting-times.ts';
import type { Reader } from '../../../../shared/domain/calendar/time-format.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import type { TimeZone } from '../../../../shared/domain/time.ts';
import { aSummary, date } from './a-summary.ts';

const berlin: Reader = { ownZone: 'Europe/Berlin' as TimeZone, zoneChoice: 'own' };
const phoenix: Reader = { ownZone: 'America/Phoenix' as TimeZone, zoneChoice: 'own' };

describe('when a meeting is', () => {
  test('stands in one’s own zone, the meeting’s in brackets', () => {
    expect(whenOf(aSummary(), berlin)).toBe('Tue 17:00–18:00 (09:00 Phoenix)');
  });

  test('stands alone where both zones show the same', () => {
    expect(whenOf(aSummary(), phoenix)).toBe('Tue 09:00–10:00');
  });

  test('is on another day where midnight lies between', () => {
    const evening = aSummary({ startMinutes: 22 * 60, endMinutes: 23 * 60 });
    expect(whenOf(evening, berlin)).toBe('Wed 06:00–07:00 (22:00 Phoenix)');
    expect(dateMark(evening, berlin)).toEqual({ day: '11', month: 'Mar' });
    const chosen: Reader = { ...berlin, zoneChoice: 'meeting' };
    expect(whenOf(evening, chosen)).toBe('Tue 22:00–23:00 Phoenix');
    expect(pastWhen(evening, Date.parse('2026-04-01') as never, chosen)).toBe('10 Mar 2026 (Phoenix)');
    expect(dateMark(evening, phoenix)).toEqual({ day: '10', month: 'Mar' });
  });

  test('says that the zone is not known rather than guess one', () => {
    expect(whenOf(aSummary({ timeZone: null }), berlin)).toBe('Tue 09:00–10:00, no time zone yet');
  });

  test('of several days is their range', () => {
    const spring = aSummary({ lastDay: date('2026-03-12'), dayCount: 3 });
    expect(whenOf(spring, phoenix)).toBe('10–12 Mar 2026, 3 days');
    expect(whenOf(spring, berlin)).toBe('10–12 Mar 2026 (Phoenix), 3 days');
  });

  test('without a day or a start is said in words', () => {
    expect(whenOf(aSummary({ firstDay: null, lastDay: null }), berlin)).toBe('No date yet');
    expect(whenOf(aSummary({ startMinutes: null }), berlin)).toBe('Tuesday 10 March (Phoenix)');
    expect(dateMark(aSummary({ firstDay: null }), berlin)).toBeNull();
  });
});

describe('a meeting that was joined and has not come', () => {
  test('is no empty draft', () => {
    const joined = aSummary({ waiting: true, firstDay: null, lastDay: null, itemCount: 0 });
    expect(whenOf(joined, berlin)).toBe('Not downloaded yet');
    expect(contentsOf(joined, false)).toBe('No content yet');
    expect(stateOf(joined, false)?.text).toBe('Waiting to sync');
  });
});

describe('what a meeting holds', () => {
  test('is counted before it, with who comes', () => {
    expect(contentsOf(aSummary({ itemCount: 1, actionCount: 2, peopleCount: 18 }), false)).toBe(
      '1 item, 2 action items, 18 people',
    );
  });

  test('says after it how much is done', () => {
    const past = (actionCount: number, actionsDone: number) =>
      contentsOf(aSummary({ actionCount, actionsDone, decisionCount: 1 }), true);
    expect(past(3, 0)).toBe('6 items, 3 action items, 1 decision');
    expect(past(3, 2)).toBe('6 items, 3 action items (2 done), 1 decision');
    expect(past(2, 2)).toBe('6 items, 2 action items (all done), 1 decision');
    expect(past(1, 1)).toBe('6 items, 1 action item (done), 1 decision');
  });
});

describe('a template', () => {
  test('is counted without dates and states', () => {
    expect(templateWords(aSummary({ dayCount: 3, itemCount: 24, peopleCount: 1 }))).toBe(
      '3 days, 24 items, 1 person',
    );
    expect(templateWords(aSummary({ itemCount: 1, series: 'Leads' }))).toBe('1 item · Leads');
  });
});

describe('the state of a meeting', () => {
  test('is about the agenda before it', () => {
    expect(stateOf(aSummary({ itemCount: 0 }), false)?.text).toBe('No agenda yet');
    expect(stateOf(aSummary(), false)?.text).toBe('Planned');
  });

  test('recalls unpublished minutes only of a meeting that was held in a series that publishes', () => {
    const held = aSummary({ minutes: 'draft', isOver: true, seriesId: 'board' as MeetingId });
    const published = { ...held, minutes: 'published' } as const;
    expect(stateOf(held, true, [held, published])).toEqual({
      text: 'Minutes not published',
      tone: 'neutral',
    });
    expect(stateOf({ ...held, isOver: false }, true, [published])).toBeNull();
    expect(stateOf(held, true, [held, { ...published, seriesId: 'other' as MeetingId }])).toBeNull();
    expect(
      stateOf(aSummary({ minutes: 'draft', isOver: true }), true, [aSummary({ minutes: 'published' })]),
    ).toBeNull();
  });

  test('is about the minutes after it', () => {
    const words = (minutes: MeetingSummary['minutes']) => stateOf(aSummary({ minutes }), true)?.text;
    expect(words('none')).toBe('Agenda only');
    expect(words('published')).toBe('Published');
    expect(words('amended')).toBe('Edited since publishing');
  });
});

test('a past meeting names its year once that year is over', () => {
  const yearOn = (day: string) =>
    pastWhen(aSummary({ firstDay: '2011-01-19' as never }), Date.parse(day) as never, berlin);
  expect([yearOn('2011-12-30'), yearOn('2012-01-02')]).toEqual(['', '2011']);
});
