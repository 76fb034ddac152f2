// One person's copies of the documents of a weekly series, and what they can do to its action items.

import * as Y from 'yjs';
import { entryOf, reviewEntry } from '../../../renderer/features/actions/model/action-entry.ts';
import { applyChanges } from '../../../renderer/session/actions/change-actions.ts';
import { publishMinutes } from '../../../shared/doc/commands/publish.ts';
import { appendRunEvent } from '../../../shared/doc/commands/run.ts';
import { openReviewNote, recordReview } from '../../../shared/doc/follow-up/review.ts';
import { readRecord } from '../../../shared/doc/record.ts';
import { readRegister } from '../../../shared/doc/series/read-register.ts';
import { writeRichText } from '../../../shared/doc/texts.ts';
import { type ActionChange, routeChange } from '../../../shared/domain/follow-up/route-change.ts';
import type { ActionId, MeetingId } from '../../../shared/domain/ids.ts';
import { plainText } from '../../../shared/domain/registers/registers.ts';
import { tasksOf } from '../../../shared/domain/registers/tasks.ts';
import { reviewOf } from '../../../shared/domain/series/review.ts';
import { seriesIn } from '../../../shared/domain/series/series-registers.ts';
import { REVIEW_ID } from '../../../shared/domain/series/standing.ts';
import { taskListRecord } from '../../../shared/domain/series/task-list.ts';
import { withSeries } from '../../../shared/domain/series/with-series.ts';
import type { Instant, TimeZone } from '../../../shared/domain/time.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import { renderMarkdown } from '../../../shared/publish/render-markdown.ts';
import { freezeVersion } from '../../../shared/publish/versions/freeze-version.ts';
import { readRichText } from '../../../shared/text/crdt/read/read-rich-text.ts';
import { date, newId, present } from '../../shared/doc/peers.ts';
import { action, day, doc, emptyRecord, ids, item, NOW, person } from '../../shared/publish/sample-record.ts';
import { docOf, SERIES, weeklySeries } from '../../shared/publish/sample-series.ts';

export const DAY = 86_400_000;
export const TASKS = ['pay', 'call', 'hire'] as const;
/** The series' list stands before week 1. */
export const LIST = 0;
export const MINUTES = defaultPublishOptions('minutes', NOW);

/** Noon on the day of a week's meeting, or so many days later. */
export const timeOf = (week: number, days = 0) =>
  (Date.parse('2026-01-26T12:00Z') + (7 * week + days) * DAY) as Instant;
export const dateOf = (at: number) => date(new Date(at).toISOString().slice(0, 10));
const idOf = (week: number) => `week-${week}` as MeetingId;

let seeds: readonly Uint8Array[] | undefined;

function seed(): readonly Uint8Array[] {
  const line = (id: string) => action(id, `Task ${id}`, { assignees: ids('marco') });
  const items = [
    item('money', { title: 'Money', minutes: doc(line('pay'), line('call')) }),
    item('staff', { title: 'Staff', minutes: doc(line('hire')) }),
  ];
  // Without a time zone, the meeting's days would be those of the computer that runs the test.
  const meta = { ...emptyRecord().meta, timeZone: 'UTC' as TimeZone };
  const first = docOf(
    emptyRecord({ meta, people: [person('marco', 'Marco')], days: [day('d', '2026-02-02', items)] }),
  );
  const series = weeklySeries(first, ({ id }) => id === 'money');
  const later = [2, 3, 4].map((week) => series.open(dateOf(timeOf(week)))[1]);
  return [docOf(taskListRecord(SERIES, 'Weekly', date('2026-02-02'), NOW)), first, ...later].map((each) =>
    Y.encodeStateAsUpdate(each),
  );
}

export class Device {
  readonly docs = new Map<number, Y.Doc>();
  readonly name: string;
  now = timeOf(2);

  constructor(name: string, weeks: readonly number[] = [LIST, 1, 2, 3, 4]) {
    this.name = name;
    seeds ??= seed();
    for (const week of weeks) {
      this.docs.set(week, new Y.Doc());
      Y.applyUpdate(this.doc(week), present(seeds[week]));
    }
  }

  doc = (week: number) => present(this.docs.get(week));
  bytes = (week: number) => Buffer.from(Y.encodeStateAsUpdate(this.doc(week))).toString('latin1');
  register = (week: number) => ({ ...readRegister(idOf(week), this.doc(week)), seriesId: SERIES });
  series = () =>
    seriesIn(
      { registers: [...this.docs.keys()].map(this.register).filter((of) => !of.isUntouched), series: [] },
      SERIES,
    );
  task = (id: string) => present(tasksOf(this.series().all).find((task) => task.id === id));
  review = (week: number) => reviewOf(this.register(week), this.series()).tasks;
  exported = (week: number) =>
    withSeries(readRecord(this.doc(week)), this.register(week), this.series(), dateOf(this.now));
  printed = (week: number, options = {}) => renderMarkdown(this.exported(week), { ...MINUTES, ...options });

  sync(other: Device, weeks: Iterable<number> = this.docs.keys()): void {
    for (const week of weeks) {
      if (!other.docs.has(week)) continue;
      Y.applyUpdate(this.doc(week), Y.encodeStateAsUpdate(other.doc(week)));
      Y.applyUpdate(other.doc(week), Y.encodeStateAsUpdate(this.doc(week)));
    }
  }

  /** Changes an action item in a week's review, as a correction if that is over, or with `LIST` on Home. */
  change(week: number, id: string, change: Omit<ActionChange, 'entry'>): ActionChange {
    const reviewing = week === LIST ? undefined : this.register(week);
    const current = entryOf(this.task(id));
    const entry = reviewing
      ? { ...reviewEntry(present(this.review(week).find((task) => task.id === id))), current }
      : current;
    const routed = routeChange(
      { entry, ...change },
      {
        by: this.name,
        at: this.now,
        today: dateOf(this.now),
        newId,
        open: reviewing?.meeting,
        reviewing,
        registers: [],
      },
    );
    const { storedIn = entry.of.meeting } = routed;
    applyChanges(this.doc(storedIn === 'series' ? Math.min(...this.docs.keys()) : Number(storedIn.at(-1))), [
      routed,
    ]);
    return routed;
  }

  addNote = (id: string, text: string) => this.change(LIST, id, { note: { date: null, by: null, text } });

  editNote(week: number, id: string, edit: (lines: readonly string[]) => readonly string[]): void {
    const text = present(openReviewNote(this.doc(week), REVIEW_ID, id as ActionId));
    const lines = edit(plainText(readRichText(text).doc).split('\n').filter(Boolean));
    const content = lines.map((text) => ({ type: 'paragraph', content: [{ type: 'text', text }] }) as const);
    writeRichText(text, { type: 'doc', content: lines.length > 0 ? content : [{ type: 'paragraph' }] });
  }

  /** The timer runs on the meeting's shared clock, and not on this device's. */
  press(week: number, type: 'start' | 'end'): void {
    const at = timeOf(week) + (type === 'end' ? 3_600_000 : 0);
    appendRunEvent(this.doc(week), {
      id: newId(),
      at,
      by: this.name,
      type,
      ...(type === 'start' && { item: REVIEW_ID }),
    } as never);
    const { tasks, unrecorded } = reviewOf(
      { ...this.register(week), isFinal: false },
      this.series(),
      type === 'start',
    );
    recordReview(this.doc(week), tasks, unrecorded);
  }

  hold(week: number): void {
    for (const type of ['start', 'end'] as const) this.press(week, type);
  }

  publish = (week: number) =>
    publishMinutes(
      this.doc(week),
      newId,
      freezeVersion(this.exported(week), { by: this.name, options: MINUTES }),
    );
}
