import type * as Y from 'yjs';
import type { LeftOver } from '../../domain/series/carry-over.ts';
import type { LineStates } from '../../domain/series/give-back.ts';
import { command } from '../entity.ts';
import { editAction, settleRemark } from './actions.ts';

/**
 * Says in a meeting what a later one took up: action items wait for it, parked topics are taken up. A question stays open until
 * somebody answers it. `to` names the later one.
 */
export function markCarriedOver(doc: Y.Doc, { actions, remarks }: LeftOver, to: string): void {
  command(doc, () => {
    for (const { action, item } of actions) {
      editAction(doc, item, action.attrs.id, { status: 'deferred', deferredTo: to });
    }
    for (const { remark, item } of remarks) {
      if (remark.attrs.kind === 'topic') settleRemark(doc, item, remark.attrs.id, true);
    }
  });
}

/** Gives each of the lines that are still there its state, as one step. False: none of them is. */
export function setLineStates(doc: Y.Doc, { actions, remarks }: LineStates): boolean {
  return command(doc, () =>
    [
      ...actions.map(({ item, id, state }) => editAction(doc, item, id, state)),
      ...remarks.map(({ item, id, settled }) => settleRemark(doc, item, id, settled)),
    ].some(Boolean),
  );
}
