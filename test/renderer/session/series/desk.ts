// What a person does with a series, on a device with a real library.

import { expect, onTestFinished } from 'vitest';
import type * as Y from 'yjs';
import { listMeetings, readRegisters } from '../../../../renderer/session/library/read-library.ts';
import { registerStoreOf } from '../../../../renderer/session/library/register-store.ts';
import { type OpenMeeting, openMeeting } from '../../../../renderer/session/meeting/open-meeting.ts';
import { editDocument } from '../../../../renderer/session/series/series-services.ts';
import { appendRunEvent } from '../../../../shared/doc/commands/run.ts';
import { readRegister } from '../../../../shared/doc/series/read-register.ts';
import { itemText, writeRichText } from '../../../../shared/doc/texts.ts';
import { instantOf } from '../../../../shared/domain/calendar/zones.ts';
import type { EventId, ItemId, MeetingId } from '../../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../../shared/domain/meeting.ts';
import { tasksOf } from '../../../../shared/domain/registers/tasks.ts';
import { inboxOf } from '../../../../shared/domain/series/inbox.ts';
import { reviewOf } from '../../../../shared/domain/series/review.ts';
import { nextMeeting } from '../../../../shared/domain/series/schedule.ts';
import { seriesIn, seriesOfMeeting } from '../../../../shared/domain/series/series-registers.ts';
import type { CalendarDate, Instant, TimeZone } from '../../../../shared/domain/time.ts';
import { readRichText } from '../../../../shared/text/crdt/read/read-rich-text.ts';
import type { RichBlock } from '../../../../shared/text/rich-text.ts';
import { at, day, emptyRecord, item, person } from '../../../shared/publish/sample-record.ts';
import { ME, newId, startTestSession, testHost } from '../test-session.ts';

export const ZONE = 'America/New_York' as TimeZone;
export const NEWS = 'news' as ItemId;
export const date = (text: string) => text as CalendarDate;

export function weekly(
  on: string,
  meta: Partial<MeetingRecord['meta']> = {},
  minutes: readonly RichBlock[] = [],
): MeetingRecord {
  const news = item(NEWS, {
    start: at(9),
    ...(minutes.length > 0 && { minutes: { type: 'doc', content: minutes } }),
  });
  const record = emptyRecord({
    people: [person('marco', 'Marco'), person('dana', 'Dana')],
    days: [day('d', on, [news, item('budget')])],
  });
  return { ...record, meta: { ...record.meta, title: 'Weekly', series: '', timeZone: ZONE, ...meta } };
}

/** Rewrites the blocks of an item's minutes, as typing would. */
export function rewrite(
  doc: Y.Doc,
  id: ItemId,
  change: (blocks: readonly RichBlock[]) => readonly RichBlock[],
): boolean {
  const text = itemText(doc, id, 'minutes');
  if (text)
    writeRichText(text, { type: 'doc', content: change(text.length ? readRichText(text).doc.content : []) });
  return text !== null;
}

/** Changes one action; `null` deletes it. */
export function retype(
  doc: Y.Doc,
  { item, id }: { item: ItemId; id: string },
  words: string | null,
  attrs = {},
): boolean {
  return rewrite(doc, item, (blocks) =>
    blocks.flatMap((block): RichBlock[] => {
      if (block.type !== 'actionItem' || block.attrs.id !== id) return [block];
      if (words === null) return [];
      const content = block.content.with(0, { type: 'paragraph', content: [{ type: 'text', text: words }] });
      return [{ ...block, attrs: { ...block.attrs, ...attrs }, content }];
    }),
  );
}

export function deskOf(services: Parameters<typeof openMeeting>[0] & { ownZone: TimeZone }) {
  const { library } = services;
  const press = (open: OpenMeeting, event: object, minutes: number) =>
    appendRunEvent(open.doc, {
      id: newId() as EventId,
      at: (services.now() + minutes * 60_000) as Instant,
      by: '',
      ...event,
    } as never);
  return {
    library,
    services,
    /** Resolves once it has what the library knows of its series. */
    open: async (id: MeetingId) => {
      const opened = await openMeeting(services, id);
      if (!opened.ok) throw new Error(opened.error.code);
      onTestFinished(() => opened.value.dispose());
      const all = await readRegisters(library);
      await expect
        .poll(() => registerStoreOf(library).getState().all?.series.length, { interval: 5 })
        .toBeGreaterThanOrEqual(all.series.length);
      return opened.value;
    },
    /** Stands for a person's own edit in the meeting's page. */
    edit: (id: MeetingId, act: (doc: Y.Doc) => boolean) => editDocument(services, id, act, 'correction'),
    start: (open: OpenMeeting, item: ItemId = NEWS) => press(open, { type: 'start', item }, 0),
    end: (open: OpenMeeting, minutes = 10) => press(open, { type: 'end' }, minutes),
    next: async (series: MeetingId, today: string) => {
      const all = await listMeetings(library);
      const plan = all.find(({ id }) => id === series)?.plan;
      return plan ? nextMeeting(series, plan, all, date(today)) : null;
    },
    series: async (id: MeetingId) => seriesIn(await readRegisters(library), id),
    tasks: async () => tasksOf((await readRegisters(library)).registers),
    inbox: async (id: MeetingId, today: string) => {
      const deleted = (await listMeetings(library)).flatMap((each) =>
        each.deletedAt === null ? [] : each.id,
      );
      return inboxOf(seriesIn(await readRegisters(library), id), date(today), new Set(deleted));
    },
    review: async ({ id, doc }: Pick<OpenMeeting, 'id' | 'doc'>) => {
      const own = readRegister(id, doc);
      const series = seriesOfMeeting(await readRegisters(library), id, own.seriesId);
      if (!series) throw new Error('In no series');
      return reviewOf(own, series);
    },
  };
}

/** A device of its own, with a clock that the test sets. */
export async function startDesk(today: string) {
  const { library, db, id } = await startTestSession();
  await library.purge(id);
  const clock = { today };
  let ticks = 0;
  const now = () => (instantOf(date(clock.today), 9 * 60, ZONE) + ++ticks) as Instant;
  return { clock, db, ...deskOf({ library, host: testHost(), newId, me: ME, ownZone: ZONE, now }) };
}
