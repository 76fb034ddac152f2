// Commenting as a person at the real editor does it.
import { toPlace } from '../../../../renderer/editor/binding/shown.ts';
import { acceptSuggestion, commentOnPassage } from '../../../../shared/doc/commands/comments.ts';
import { selectWords } from '../../../../shared/doc/comments/anchors.ts';
import { readThreads } from '../../../../shared/doc/comments/read-threads.ts';
import type { CommentId, PersonId } from '../../../../shared/domain/ids.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import type { Layout } from '../../../../shared/text/crdt/model.ts';
import type { LineRange } from '../../../../shared/text/crdt/passages.ts';
import type { Place } from '../../../../shared/text/crdt/positions.ts';
import { layoutOf } from '../../../../shared/text/crdt/read/text-index.ts';
import { textOf } from '../../../../shared/text/runs.ts';
import { newId, present } from '../../../shared/doc/peers.ts';
import type { Peer } from '../merge/peer.ts';

export const signed = ({ doc }: Peer, at = 1) => ({
  by: `Peer ${doc.clientID}`,
  at: at as Instant,
  author: `peer${doc.clientID}` as PersonId,
});

/** What stands between two places, line by line. */
function rangesBetween({ lines }: Layout, start: Place, end: Place): LineRange[] {
  return lines.slice(start.line, end.line + 1).flatMap(({ spans }, i): LineRange[] => {
    const line = start.line + i;
    const [from, to] = [i === 0 ? start.offset : 0, line === end.line ? end.offset : textOf(spans).length];
    return from < to ? [[line, from, to]] : [];
  });
}

/** On the selection. */
export function comment(peer: Peer, fields: { text?: string; replacement?: string } = {}): CommentId {
  const { doc, selection } = peer.editor.state;
  const layout = layoutOf(peer.text);
  const placeOf = (pos: number) => present(toPlace({ layout, doc }, pos));
  const ranges = rangesBetween(layout, placeOf(selection.from), placeOf(selection.to));
  const selected = present(selectWords(peer.text, ranges));
  return commentOnPassage(peer.doc, newId, selected, { ...signed(peer), text: 'Is that so?', ...fields });
}

export const suggest = (peer: Peer, replacement: string) => comment(peer, { text: '', replacement });

export const accept = (peer: Peer, id: CommentId, at = 1) =>
  acceptSuggestion(peer.doc, newId, id, signed(peer, at));

export const threadOf = ({ doc }: Pick<Peer, 'doc'>, id: CommentId) =>
  present(readThreads(doc).find((thread) => thread.id === id));

export const wordsOf = (peer: Pick<Peer, 'doc'>, id: CommentId) => threadOf(peer, id).passage?.words;
