import * as Y from 'yjs';
import { throttle } from '../../../../shared/base/debounce.ts';
import type { Dispose } from '../../../../shared/base/disposer.ts';
import { partLines } from '../../../../shared/doc/line-ids.ts';
import { whenIdle } from '../../when-idle.ts';
import { keepSlotsMerged } from './merge-slots.ts';

const CALM = 500;

/** Looks for lines that share an id (shared/doc/line-ids.ts) after lines came or went. Typing words costs nothing. */
export function keepLinesApart(doc: Y.Doc, mayEdit: () => boolean): Dispose {
  let ended = false;
  const slots = keepSlotsMerged(doc, mayEdit);
  const look = throttle(() => {
    // Two lines that are about to become one keep their id.
    if (slots.isWaiting()) return look();
    whenIdle(() => {
      if (!ended && mayEdit()) partLines(doc);
    });
  }, CALM);
  const onTransaction = ({ changed }: Y.Transaction): void => {
    if (look.isPending()) return;
    for (const [type, keys] of changed) {
      const isOfLines =
        type instanceof Y.Text
          ? [...keys].some((key) => key && /\b(?:id|type|state|join)$/.test(key))
          : type instanceof Y.XmlFragment;
      if (isOfLines) look();
    }
  };
  doc.on('afterTransaction', onTransaction);
  return () => {
    ended = true;
    slots.stop();
    doc.off('afterTransaction', onTransaction);
    look.cancel();
  };
}
