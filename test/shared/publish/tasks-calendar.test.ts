import ICAL from 'ical.js';
import { expect, test } from 'vitest';
import type { ActionLine } from '../../../shared/domain/registers/register-lines.ts';
import { tasksOf } from '../../../shared/domain/registers/tasks.ts';
import { type Instant, MINUTE } from '../../../shared/domain/time.ts';
import { comingEvents } from '../../../shared/publish/calendar/cancellations.ts';
import { type TaskCalendar, writeTasksIcs } from '../../../shared/publish/calendar/write-tasks-ics.ts';
import { readSetting } from '../../../shared/settings/settings.ts';
import { date, line, register } from '../../renderer/features/actions/action-rows.ts';

const NOW = Date.UTC(2026, 2, 10, 9) as Instant;
const due = date('2026-03-31');

function write(actions: readonly ActionLine[], now = NOW): TaskCalendar {
  return writeTasksIcs(tasksOf([register('Leads', { actions })]), ({ of }) => of.title, now);
}

function eventsOf({ ics }: TaskCalendar): readonly ICAL.Event[] {
  return new ICAL.Component(ICAL.parse(ics ?? ''))
    .getAllSubcomponents('vevent')
    .map((each) => new ICAL.Event(each));
}

test('a task is a free all-day event on its due date, with an alarm on the day before and one on the day', () => {
  const text = `Pay; then file, in C:\\new ${'für Zoë 🎉 '.repeat(12)}\nEND:VEVENT`;
  const calendar = write([line('pay', { text, due })]);
  const [event, ...others] = eventsOf(calendar);
  expect(others).toEqual([]);
  expect([event?.summary, event?.description]).toEqual([text, 'Leads']);
  expect([String(event?.startDate), String(event?.endDate)]).toEqual(['2026-03-31', '2026-04-01']);
  expect(event?.component.getFirstPropertyValue('transp')).toBe('TRANSPARENT');
  const hours = event?.component
    .getAllSubcomponents('valarm')
    .map((alarm) => (alarm.getFirstPropertyValue('trigger') as ICAL.Duration).toSeconds() / 3600);
  expect(hours).toEqual([-15, 9]);
  expect(
    Math.max(...(calendar.ics ?? '').split('\r\n').map((each) => Buffer.byteLength(each))),
  ).toBeLessThanOrEqual(75);
});

test('a later file updates the event of a task that was reworded and postponed', () => {
  const [first] = eventsOf(write([line('pay', { due })]));
  const [, later] = eventsOf(
    write(
      [line('ask', { due }), line('pay', { text: 'Pay Dana', due: date('2026-04-02') })],
      (NOW + MINUTE) as Instant,
    ),
  );
  expect(later?.summary).toBe('Pay Dana');
  expect(later?.uid).toBe(first?.uid);
  expect(later?.sequence).toBeGreaterThan(first?.sequence ?? Number.NaN);
});

test('tasks with one id are separate events', () => {
  const events = eventsOf(write([line('pay', { due }), line('pay', { due })]));
  expect(new Set(events.map(({ uid }) => uid)).size).toBe(2);
});

test('confidential and undated tasks are left out and counted', () => {
  const left = [line('Dismiss Marco', { due, confidential: true }), line('Some day'), line('Another day')];
  const calendar = write([...left, line('pay', { due })]);
  expect(eventsOf(calendar).map(({ summary }) => summary)).toEqual(['pay']);
  expect(calendar.ics).not.toContain('Marco');
  expect(write(left)).toMatchObject({ ics: null, confidential: 1, undated: 2 });
});

test('a task that was exported and is gone or confidential since is cancelled, without its words, until its date has passed', () => {
  const [pay, call] = [line('pay', { due }), line('call', { due })];
  const again = (stored: unknown, today: string) =>
    writeTasksIcs(
      tasksOf([register('Leads', { actions: [{ ...pay, confidential: true }] })]),
      () => '',
      NOW,
      {
        sent: comingEvents(readSetting('calendar.sent.tasks', stored), date(today)),
        summary: 'Gone',
      },
    );
  const first = write([pay, call]);
  const second = again(first.sent, '2026-03-31');
  expect(
    eventsOf(second).map((each) => [each.uid, each.summary, each.component.getFirstPropertyValue('status')]),
  ).toEqual(eventsOf(first).map(({ uid }) => [uid, 'Gone', 'CANCELLED']));
  expect([first, second].map(({ sent }) => sent.filter((each) => !each.isCancelled).length)).toEqual([2, 0]);
  expect(again(second.sent, '2026-04-01').ics).toBeNull();
  expect(again([null, { uid: 3 }], '2026-03-01').ics).toBeNull();
});
