import type * as Y from 'yjs';
import type { LineStates } from '../../domain/series/give-back.ts';
import { command } from '../entity.ts';
import { editAction, settleRemark } from './actions.ts';

/** Gives each of the lines that are still there its state, as one step. False: none of them is. */
export function setLineStates(doc: Y.Doc, { actions, remarks }: LineStates): boolean {
  return command(doc, () =>
    [
      ...actions.map(({ item, id, state }) => editAction(doc, item, id, state)),
      ...remarks.map(({ item, id, settled }) => settleRemark(doc, item, id, settled)),
    ].some(Boolean),
  );
}
