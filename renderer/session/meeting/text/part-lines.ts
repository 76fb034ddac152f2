import * as Y from 'yjs';
import type { Dispose } from '../../../../shared/base/disposer.ts';
import { partLines } from '../../../../shared/doc/line-ids.ts';
import { whenIdle } from '../../when-idle.ts';
import { keepSlotsMerged } from './merge-slots.ts';

const CALM = 500;

/** Looks for lines that share an id (shared/doc/line-ids.ts) after lines came or went. Typing words costs nothing. */
export function keepLinesApart(doc: Y.Doc, mayEdit: () => boolean): Dispose {
  let timer: ReturnType<typeof setTimeout> | null = null;
  let ended = false;
  const slots = keepSlotsMerged(doc, mayEdit);
  const look = () => {
    // Two lines that are about to become one keep their id.
    timer = slots.isWaiting() ? setTimeout(look, CALM) : null;
    if (timer !== null) return;
    whenIdle(() => {
      if (!ended && mayEdit()) partLines(doc);
    });
  };
  const onTransaction = ({ changed }: Y.Transaction): void => {
    if (timer !== null) return;
    for (const [type, keys] of changed) {
      const isOfLines =
        type instanceof Y.Text
          ? [...keys].some((key) => key && /\b(?:id|type|state|join)$/.test(key))
          : type instanceof Y.XmlFragment;
      if (!isOfLines) continue;
      timer = setTimeout(look, CALM);
      return;
    }
  };
  doc.on('afterTransaction', onTransaction);
  return () => {
    ended = true;
    slots.stop();
    doc.off('afterTransaction', onTransaction);
    if (timer !== null) clearTimeout(timer);
  };
}
