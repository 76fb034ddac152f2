// What the minutes say, as opposed to what follows the meeting: work on tasks, files, proposals, comments, next meetings.

import { mapBlocks } from '../../text/map-blocks.ts';
import type { RichBlock } from '../../text/rich-text.ts';
import { labelDisputes, withEnglishLabels } from '../disputes.ts';
import { keyOf } from '../follow-up/updates.ts';
import type { MeetingMeta, MeetingRecord, RecordItem } from '../meeting.ts';
import { standingActs } from '../run/run-log.ts';

/**
 * How much of an action item's line counts. For a write to a meeting that was `held`, all of it does. A stored version is
 * compared with less, since releases up to 0.9 wrote later work into the line: its status and notes, and after approval also
 * its people and date.
 */
export type Stage = 'held' | 'published' | 'approved';

export function withoutTaskWork(record: MeetingRecord, stage: Stage): MeetingRecord {
  const line = (block: RichBlock): RichBlock =>
    block.type === 'actionItem' && stage !== 'held'
      ? {
          ...block,
          attrs: {
            ...block.attrs,
            ...{ status: 'open', deferredTo: null },
            ...(stage === 'approved' && { assignees: [], helpers: [], due: null }),
          },
          content: block.content.filter(({ type }) => type !== 'progressNote'),
        }
      : block.type === 'remark'
        ? { ...block, attrs: { ...block.attrs, settled: false } }
        : block;
  return mapItems(record, (item) => ({
    ...item,
    prep: mapBlocks(item.prep, line),
    minutes: mapBlocks(item.minutes, line),
  }));
}

/** Items and their slots. */
export function mapItems(record: MeetingRecord, map: (item: RecordItem) => RecordItem): MeetingRecord {
  const each = (item: RecordItem): RecordItem => map({ ...item, slots: item.slots.map(each) });
  const days = record.days.map((day) => ({
    ...day,
    blocks: day.blocks.map((block) => ({ ...block, items: block.items.map(each) })),
  }));
  return { ...record, days };
}

/** These place a meeting in its series or say how it is shown. The rest of `meta` is part of the minutes. */
const UNSAID: readonly string[] = [
  ...['series', 'seriesId', 'seriesLanguage', 'occurrence', 'kind', 'closedIn', 'repeat'],
  ...['template', 'createdAt', 'language', 'tracker', 'numbersAfter'],
];

/** What `meta` says, with the other fields from `rest`. */
export function withSaidOf(meta: MeetingMeta, rest?: MeetingMeta): MeetingMeta {
  return Object.fromEntries([
    ...Object.entries(meta).filter(([name]) => !UNSAID.includes(name)),
    ...Object.entries(rest ?? {}).filter(([name]) => UNSAID.includes(name)),
  ]) as MeetingMeta;
}

/**
 * Equal for two records that say the same. Marking something confidential changes who may read it, not what it says. A
 * conflict says the same as the label that an import makes of it.
 */
export function whatIsSaid(record: MeetingRecord, stage: Stage): string {
  const { meta, overview, logistics, people, days, attendance, reviewNotes } = withoutTaskWork(
    labelDisputes(record),
    stage,
  );
  // A press that was taken back says nothing.
  const run = standingActs(record.run);
  const held = JSON.stringify([days, attendance, run]);
  const named = people
    .filter(({ id, kind, apology }) => kind !== 'named' || apology !== null || held.includes(`"${id}"`))
    .map((person) => ({ ...person, email: '', timeZone: null }));
  const review = { notes: reviewNotes ?? [], updates: reviewedValues(record) };
  const said = { meta: withSaidOf(meta), overview, logistics, named, days, attendance, run, review };
  return withEnglishLabels(
    JSON.stringify(canonical(said, ['id', 'confidential', 'readers'], stage === 'held')),
  );
}

/** The values that the meeting's review has set, whoever set them and when. */
export function reviewedValues({ updates = [] }: MeetingRecord): readonly string[] {
  const values = updates.flatMap((each) =>
    each.inReview && keyOf(each) ? `${each.task} ${keyOf(each)} ${each.to}` : [],
  );
  return [...new Set(values)].sort();
}

/** Whether `today` states other approvals of earlier minutes than its `version`. Without its series, it states none. */
export function hasOtherApprovals(today: MeetingRecord, version: MeetingRecord): boolean {
  const said = ({ approved = [] }: MeetingRecord): string => JSON.stringify(canonical(approved, []));
  return today.approved !== undefined && said(today) !== said(version);
}

/** Whether other people left the room by `today`. A record without its closed sessions says nothing of that, nor does an older version. */
export function hasOtherLeavers(
  { leftRoom: now }: MeetingRecord,
  { leftRoom: then }: MeetingRecord,
): boolean {
  return Boolean(now && then) && JSON.stringify(canonical(now, [])) !== JSON.stringify(canonical(then, []));
}

/** A copy with sorted keys, and without `ignored` fields and those that say nothing. Progress notes stay only `withNotes`. */
export function canonical(value: unknown, ignored: readonly string[], withNotes = false): unknown {
  if (Array.isArray(value))
    return value
      .filter((entry) => withNotes || entry?.type !== 'progressNote')
      .map((entry) => canonical(entry, ignored, withNotes));
  if (typeof value !== 'object' || value === null) return value;
  const fields = Object.entries(value)
    .filter(([name]) => !ignored.includes(name))
    .map(([name, field]) => [name, canonical(field, ignored, withNotes)] as const)
    .filter(([, field]) => !saysNothing(field))
    .toSorted(([a], [b]) => (a < b ? -1 : 1));
  return Object.fromEntries(fields);
}

function saysNothing(field: unknown): boolean {
  if (typeof field === 'object' && field !== null) return Object.keys(field).length === 0;
  return field === null || field === '' || field === false;
}
