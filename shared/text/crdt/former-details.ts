// An action item or a motion that is converted keeps its details in storage, so converting it back can return them.

import { attrsOf } from '../build-tree.ts';
import { type Fields, lineId } from '../flatten.ts';
import { recordedEpoch } from './merge/epochs.ts';
import { DETAILED } from './merge/fields.ts';
import type { Line } from './model.ts';
import type { TextIndex } from './read/text-index.ts';

/**
 * The attributes, with the id, that `line` had as a node of `type`. There are none once all of its words have been replaced,
 * since it then says something else.
 */
export function formerDetails(index: TextIndex, { segments: [head], spans }: Line, type: string): Fields {
  const conversion = head?.writers.converted;
  if (!head || !conversion || !DETAILED.includes(type)) return {};
  const { contexts } = index.strand(head.strand);
  const [context] = contexts
    .filter(({ client, clock }) => client === conversion.client && clock <= conversion.clock)
    .sort((a, b) => b.clock - a.clock);
  const view = context && recordedEpoch(context, contexts);
  const isSame =
    spans.length === 0
      ? lineId(head.fields) !== null
      : spans.some((span) =>
          span.client === conversion.client ? span.clock < conversion.clock : view?.sees(span),
        );
  return isSame ? { ...attrsOf(type, { ...head.fields, id: head.fields.actionId }) } : {};
}
