import { readAgendaLine } from '../../../grammar/agenda-line.ts';
import { markerOf } from '../../../grammar/markers.ts';
import type { List } from '../../../grammar/numbering.ts';
import { firstLine } from '../../tree/first-line.ts';
import { isElement } from '../../tree/html-text.ts';
import { type NodeLine, withoutHead } from '../../tree/lines.ts';
import { readDayLabel } from '../dates/day-label.ts';
import { namesOf } from '../people/linked-names.ts';
import { moderatorLabel } from '../vocabulary.ts';
import { isPlanned } from './item-line.ts';

export type AgendaLineKind = 'moderators' | 'day' | 'item' | 'prose';

/**
 * What a line of an agenda is. `takesBareTitle`: a few words without a number, a bullet or a time are an item here.
 * `list` is given below the heading "Agenda", where a short line with any field is one.
 */
export function agendaLineKind(
  { nodes, listed: isEntry }: NodeLine,
  takesBareTitle: boolean,
  list: List | null,
): AgendaLineKind {
  const { first, rest } = firstLine(nodes);
  const { text } = first;
  const label = text.slice(0, rest.length === 0 ? moderatorLabel(text) : 0);
  if (label !== '' && namesOf(withoutHead(nodes, label)).names.length > 0) return 'moderators';
  const day = rest.length === 0 ? readDayLabel(text) : null;
  if (day && (day.number !== null || day.title === '' || !isEntry)) return 'day';
  if (text === '' || /^https?:\S+$/.test(text) || /\p{L}{2}/u.test(markerOf(text)?.label ?? ''))
    return 'prose';
  if (isEntry) return 'item';
  // A line in italics is a remark on the session: its hours and its room.
  if (nodes.every((node) => isElement(node, 'em', 'i'))) return 'prose';
  const isBareTitle = takesBareTitle && /^\p{Lu}[^.:!]{2,60}$/u.test(text);
  const read = list && /^.{0,79}[^.]$/.test(text) ? readAgendaLine(text, { list }) : null;
  const hasFields =
    read?.title && (read.duration || read.kind !== 'topic' || read.spans[0]?.field === 'number');
  return isPlanned(text) || /^\d{1,2}[.)] /.test(text) || isBareTitle || hasFields ? 'item' : 'prose';
}
