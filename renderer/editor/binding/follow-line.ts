// The caret follows a line that is moved to another item, so that the rest of its sentence is not typed into the old one.

import type { Editor } from '@tiptap/core';
import { type Destination, destinationOf } from '../../../shared/doc/moved-lines.ts';
import { itemText } from '../../../shared/doc/texts.ts';
import type { SharedText } from '../../../shared/text/crdt/model.ts';
import { indexOf, layoutOf } from '../../../shared/text/crdt/read/text-index.ts';
import { textOf } from '../../../shared/text/runs.ts';
import { SHOW_ITEM } from '../next-item-context.ts';
import { type Shown, toPlace, toPosition } from './shown.ts';
import { sharedTextOf } from './sync-state.ts';

/** `caret` is a position in `before`. A line that a conflict keeps in `text` keeps the caret too. */
export function followMovedLine(text: SharedText, before: Shown, caret: number): void {
  const place = toPlace(before, caret);
  const line = place && before.layout.lines[place.line];
  const id = line?.segments[0]?.id;
  if (!place || !line || !id || layoutOf(text).lineOf.has(id)) return;
  const { doc } = indexOf(text);
  const to = destinationOf(doc, id);
  const target = to && itemText(doc, to.item, 'minutes');
  const offset = place.offset < textOf(line.spans).length ? place.offset : Number.POSITIVE_INFINITY;
  // This runs after the document's other observers, and before the next key.
  if (to && target) queueMicrotask(() => placeCaret(target, to, offset));
}

function placeCaret(text: SharedText, { item, segment }: Destination, offset: number): void {
  window.dispatchEvent(new CustomEvent(SHOW_ITEM, { detail: item }));
  const fields = document.querySelectorAll<Element & { readonly editor?: Editor }>(
    '[contenteditable="true"]',
  );
  for (const { editor } of fields) {
    if (!editor || sharedTextOf(editor.state) !== text) continue;
    const [layout, { doc }] = [layoutOf(text), editor.state];
    const line = layout.lineOf.get(segment);
    const pos = line === undefined ? null : toPosition({ layout, doc }, { line, offset });
    editor.view.focus();
    editor
      .chain()
      .setTextSelection(pos ?? doc.content.size)
      .scrollIntoView()
      .run();
  }
}
