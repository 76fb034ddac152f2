// The slots that a round could be given at once: the top-level bullets of the item's texts, or the attendees.

import type * as Y from 'yjs';
import type { MovedLine, NewSlot } from '../../../../shared/doc/commands/make-round.ts';
import { countConflicts } from '../../../../shared/doc/conflicts.ts';
import { lateDoubts } from '../../../../shared/doc/late-doubts.ts';
import { ITEM_TEXTS, type TextName } from '../../../../shared/doc/slot-sources.ts';
import { itemText } from '../../../../shared/doc/texts.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { AgendaItem, Person } from '../../../../shared/domain/meeting.ts';
import { foldName } from '../../../../shared/domain/people/person-search.ts';
import { readRichText } from '../../../../shared/text/crdt/read/read-rich-text.ts';
import { layoutOf } from '../../../../shared/text/crdt/read/text-index.ts';
import type { ListItem, RichBlock } from '../../../../shared/text/rich-text.ts';
import { readSlotLine } from './slot-line.ts';

export interface SlotChoice extends NewSlot {
  readonly label: string;
  /** Chosen until the user says otherwise. */
  readonly isSuggested: boolean;
}

/** Attendees who have no slot in it yet. */
export function slotsForPeople(item: AgendaItem, people: readonly Person[]): SlotChoice[] {
  const taken = new Set(item.slots.flatMap(({ presenters }) => presenters));
  return people
    .filter(({ id, kind }) => kind === 'attendee' && !taken.has(id))
    .map(({ id, name, apology }) => ({
      key: `person/${id}`,
      label: name,
      title: name,
      presenters: [id],
      duration: '',
      isSuggested: apology === null,
    }));
}

/** Bullets that say the same, as in the preparation and the minutes, are one slot. */
export function slotsOfLists(doc: Y.Doc, item: ItemId, people: readonly Person[]): SlotChoice[] {
  const slots = new Map<string, SlotChoice>();
  for (const name of ITEM_TEXTS)
    for (const { bullet, ids } of bulletsOf(doc, item, name)) {
      const [label, key] = [lineOf(bullet), keyOf(bullet)];
      if (label === '') continue;
      const { isTeam, ...fields } = readSlotLine(label, people);
      const slot: SlotChoice = slots.get(key) ?? { ...fields, key, label, isSuggested: isTeam };
      const content = [...(slot[name]?.content ?? []), ...notesOf(bullet)];
      const isTitle = notesOf(bullet).length < bullet.content.length;
      const moved = ids.map((id, i): MovedLine => ({ name, id, isTitle: isTitle && i === 0 }));
      const lines = [...(slot.lines ?? []), ...moved];
      slots.set(key, { ...slot, lines, ...(content.length > 0 && { [name]: { type: 'doc', content } }) });
    }
  const all = [...slots.values()];
  // Where most teams name a presenter, a short line with neither presenter nor notes is a remark.
  const isNamed = ({ presenters }: SlotChoice): boolean => presenters.length > 0;
  if (2 * all.filter(isNamed).length <= all.length) return all;
  return all.map((slot) =>
    isNamed(slot) || slot.prep || slot.minutes ? slot : { ...slot, isSuggested: false },
  );
}

/** Enough teams with presenters to offer a round unasked. */
export function looksLikeRound(choices: readonly SlotChoice[]): boolean {
  return choices.filter(({ isSuggested, presenters }) => isSuggested && presenters.length > 0).length >= 3;
}

/** Moving disputed text would decide for the version that is shown, and moving a withheld line would print it. */
export function hasDispute(doc: Y.Doc, item: ItemId): boolean {
  return (
    countConflicts(doc, item) > 0 || lateDoubts(doc).some(({ owner, print }) => owner === item && !print)
  );
}

/** Each with the ids of its lines. None of a text that a newer version wrote in: a copy would drop what is unknown. */
function bulletsOf(doc: Y.Doc, item: ItemId, name: TextName): { bullet: ListItem; ids: string[] }[] {
  const text = itemText(doc, item, name);
  if (!text?.length || readRichText(text).unknown.length > 0) return [];
  const { lines, paths } = layoutOf(text);
  return readRichText(text).doc.content.flatMap((block, at) =>
    (isList(block) ? block.content : []).map((bullet, place) => ({
      bullet,
      ids: lines
        .filter((_, i) => paths[i]?.[0] === at && paths[i][1] === place)
        .map(({ segments }) => segments[0]?.id ?? ''),
    })),
  );
}

function isList(block: RichBlock): block is Extract<RichBlock, { type: 'bulletList' | 'orderedList' }> {
  return block.type === 'bulletList' || block.type === 'orderedList';
}

function lineOf({ content: [first] }: ListItem): string {
  const inline = first?.type === 'paragraph' ? (first.content ?? []) : [];
  return inline
    .map((node) => (node.type === 'text' ? node.text : ' '))
    .join('')
    .trim();
}

function keyOf(bullet: ListItem): string {
  return `line/${foldName(lineOf(bullet))}`;
}

/** What is under the bullet. A title cannot hold a link, so a line that has one goes along. */
function notesOf({ content }: ListItem): readonly RichBlock[] {
  const [first] = content;
  const hasLink =
    first?.type === 'paragraph' &&
    first.content?.some((node) => node.type === 'text' && node.marks?.some(({ type }) => type === 'link'));
  return hasLink ? content : content.slice(1);
}
