import { describe, expect, test } from 'vitest';
import type { RunEvent } from '../../../shared/domain/run/run-event.ts';
import type { Instant, TimeOfDay, TimeZone } from '../../../shared/domain/time.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import { renderHtml } from '../../../shared/publish/render-html.ts';
import { renderMarkdown } from '../../../shared/publish/render-markdown.ts';
import { A, B, next, plain, start } from '../domain/presses.ts';
import { day, doc, emptyRecord, item, para } from './sample-record.ts';
import { buildPrintable, ofRevision } from './whole-meeting.ts';

/** A time in March 2026. */
const at = (date: number, hours: number, minutes = 0) => Date.UTC(2026, 2, date, hours, minutes) as Instant;
const first = day('d1', '2026-03-10', [
  item('a', { start: 600 as TimeOfDay, duration: '10' }),
  item('b', { duration: '10' }),
]);
const meeting = (run: RunEvent[], days = [first]) =>
  emptyRecord({ meta: { ...emptyRecord().meta, timeZone: 'UTC' as TimeZone }, days, run });
const markdown = (record: ReturnType<typeof meeting>, actualTimes = true) =>
  renderMarkdown(record, { ...defaultPublishOptions('minutes', at(20, 9)), actualTimes });
const moved = [start('1', at(12, 14), A), next('2', at(12, 14, 12), A, B)];
const ended = [...moved, plain('3', at(12, 14, 20), 'end')];

describe('Markdown minutes', () => {
  test('give the date and hours on which the meeting was held', () => {
    const text = markdown(meeting(ended));
    expect(text).toContain('- Date: 2026-03-12\n- Held: 14:00–14:20 (planned Tue 10 Mar 10:00–10:20)\n');
    expect(text).toContain('- Planned: 10:10–10:20\n- Actual: 14:12–14:20\n');
  });

  test('give them for each day', () => {
    const text = markdown(meeting(ended, [first, day('d2', '2026-03-13', [item('c')])]));
    expect(text).toContain('- Dates: 2026-03-12 to 2026-03-13\n- Day 1 held: 14:00–14:20 (planned');
    expect(text.match(/^## Day .*/gm)).toEqual(['## Day 1: 2026-03-12', '## Day 2: 2026-03-13']);
  });

  test('never list actual times alone, which would be imported as notes', () => {
    const untimed = day('d1', '2026-03-12', [item('a', { duration: '' })]);
    expect(markdown(meeting(ended, [untimed]))).toContain('\n\n- Actual: 14:00–14:12\n- Duration:\n');
  });

  test('hold the plan when actual times are switched off', () => {
    expect(markdown(meeting(ended), false)).toBe(markdown(meeting([])));
  });
});

test('a round has the hours of its slots, and an item that was not timed names its plan', () => {
  const round = item('r', {
    kind: 'round',
    start: 600 as TimeOfDay,
    slots: first.blocks.flatMap(({ items }) => items),
  });
  const late = item('c', { duration: '5', minutes: doc(para('Noted afterwards')) });
  const record = meeting(ended, [day('d1', '2026-03-12', [round, late])]);
  const html = renderHtml(buildPrintable(record, defaultPublishOptions('minutes', at(20, 9))));
  const minutes = html.replace(/<[^>]*>|\u2060/g, '').replace(/\s/g, ' ');
  expect(minutes).toContain('1 r 14:00–14:20 (planned 10:00–10:30)');
  expect(minutes).toContain('2 c planned 10:30–10:35');
});

describe('an item that was resumed', () => {
  const minute = (minutes: number) => (at(10, 13) + minutes * 60_000) as Instant;
  const [begin, end] = [start('1', minute(0), A), plain('4', minute(42), 'end')];
  const away = (from: number, to: number) =>
    meeting([begin, next('2', minute(from), A, B), next('3', minute(to), B, A), end]);
  const paused = (to: number) => [
    begin,
    plain('2', minute(5), 'pause'),
    plain('3', minute(to), 'resume'),
    end,
  ];
  const pause = day('d1', '2026-03-10', [item('a', { kind: 'break' })]);

  test.each([
    ['after another item', away(5, 40), '13:00–13:05, 13:40–13:42'],
    ['after a long pause', meeting(paused(40)), '13:00–13:05, 13:40–13:42'],
    [
      'after the end',
      meeting([begin, plain('2', minute(5), 'end'), start('3', minute(40), A), end]),
      '13:00–13:05, 13:40–13:42',
    ],
    ['for seconds', away(5, 41.9), '13:00–13:05'],
    ['after a stray Next', away(5, 5.1), '13:00–13:42'],
    ['after a short pause', meeting(paused(7)), '13:00–13:42'],
    ['and is a paused break', meeting(paused(40), [pause]), '13:00–13:42'],
  ])('%s prints only the time that it had', (_, record, times) => {
    expect(markdown(record)).toContain(`- Actual: ${times}\n`);
    const html = renderHtml(buildPrintable(record, defaultPublishOptions('minutes', at(20, 9))));
    expect(html.replace(/<[^>]*>|\u2060/g, '').replace(/\s/g, ' ')).toContain(times);
  });

  test('keeps its one span in a version that 0.5.0 published', () => {
    expect(markdown(ofRevision(away(5, 40), 3))).toContain('- Actual: 13:00–13:42\n');
  });
});

describe('the hours of a meeting', () => {
  test('that was never ended are open, and so are those of its last item', () => {
    const text = markdown(meeting(moved));
    expect(text).toContain('- Held: from 14:00 (planned');
    expect(text).toContain('- Actual: from 14:12\n');
  });

  test('name the date of the end if it is not the same night', () => {
    const until = (end: Instant) => markdown(meeting([start('1', at(10, 22), A), plain('2', end, 'end')]));
    expect(until(at(11, 0, 30))).toContain('- Held: 22:00–00:30 (planned');
    expect(until(at(11, 22, 30))).toContain('- Held: 22:00–Wed 11 Mar 22:30 (planned');
  });
});
