// Progress notes that were added to an action item after its meeting: typed in a review, or written automatically for a change.
// They are stored with the action item, but are no part of its meeting's minutes.

import { mapBlocks } from '../../text/map-blocks.ts';
import type { ActionItemNode, ProgressNote, RichBlock } from '../../text/rich-text.ts';
import { DATE, PEOPLE, type RichAttr, STATUS } from '../../text/rich-text-attrs.ts';
import type { MeetingRecord } from '../meeting.ts';
import { mapItems } from '../versions/said.ts';
import type { Details, LaterNote } from './later-note.ts';
import { plainText, progressNotes } from './registers.ts';

type Dated = Pick<ProgressNote['attrs'], 'date'>;

const DETAILS = new Map<string, RichAttr>(
  Object.entries({ status: STATUS, due: DATE, assignees: PEOPLE, helpers: PEOPLE }),
);

export const NOTE_KEY: RegExp = /^[\w-]{1,128}\/\d{4}-\d\d-\d\d\/\d{1,6}$/;

/** Identifies a note without its words, which may be corrected or erased: by its action item, its date and its rank on that date. */
export function noteKey(task: string, { date }: Dated, earlier: readonly Dated[]): string {
  return `${task}/${date}/${earlier.filter((each) => each.date === date).length}`;
}

/** The notes of an action item by their keys, the oldest first. */
export function keyedNotes(action: ActionItemNode): readonly (readonly [string, ProgressNote])[] {
  const notes = progressNotes(action);
  const dates = notes.map(({ attrs }) => attrs);
  return notes.map((note, i) => [noteKey(action.attrs.id, note.attrs, dates.slice(0, i)), note]);
}

/** The valid details among the fields of `value`. */
export function detailsIn(value: unknown): Partial<Details> {
  return Object.fromEntries(
    Object.entries(Object(value)).filter(([name, field]) => DETAILS.get(name)?.check(field)),
  );
}

/** Whether a note is the automatic one for new words. It records no former value: those words may have been a secret. */
export function isRewording({ change }: Pick<LaterNote, 'change'>): boolean {
  return change !== undefined && Object.keys(change.before).length === 0;
}

/** Minutes also leave out what those notes changed: a list of action items keeps it. They keep the note that says "Reworded". */
export function withoutLaterNotes(
  { laterNotes, ...record }: MeetingRecord,
  isMinutes: boolean,
): MeetingRecord {
  if (!laterNotes) return record;
  const byKey = new Map(laterNotes.map((note) => [note.key, note]));
  const line = (block: RichBlock): RichBlock => {
    if (block.type !== 'actionItem') return block;
    const later = keyedNotes(block).filter(([key, note]) => {
      const mark = byKey.get(key);
      return mark && !(isMinutes && isRewording(mark) && plainText(note).length === mark.change?.length);
    });
    const changes = isMinutes ? later.map(([key]) => byKey.get(key)?.change?.before) : [];
    const then: Partial<Details> = Object.assign({}, ...changes.reverse());
    return {
      ...block,
      attrs: { ...block.attrs, ...then, ...(then.status && { deferredTo: null }) },
      content: block.content.filter((part) => !later.some(([, note]) => note === part)),
    };
  };
  return mapItems(record, (item) => ({
    ...item,
    prep: mapBlocks(item.prep, line),
    minutes: mapBlocks(item.minutes, line),
  }));
}
