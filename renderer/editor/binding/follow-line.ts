// The caret follows a line that is moved to another item, so that the rest of its sentence is not typed into the old one.

import type { Editor } from '@tiptap/core';
import { destinationOf } from '../../../shared/doc/moved-lines.ts';
import { itemText } from '../../../shared/doc/texts.ts';
import type { SharedText } from '../../../shared/text/crdt/model.ts';
import { indexOf, layoutOf } from '../../../shared/text/crdt/read/text-index.ts';
import { textOf } from '../../../shared/text/runs.ts';
import { requestCaret } from '../open-minutes.ts';
import { type Shown, toPlace, toPosition } from './shown.ts';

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
  if (!to || !target) return;
  const placeCaret = (editor: Editor): void => {
    const [layout, { doc }] = [layoutOf(target), editor.state];
    const line = layout.lineOf.get(to.segment);
    const pos = (line !== undefined && toPosition({ layout, doc }, { line, offset })) || doc.content.size;
    editor.chain().setTextSelection(pos).scrollIntoView().run();
  };
  // This runs after the document's other observers, and before the next key.
  queueMicrotask(() => requestCaret('sent', { item: to.item, place: placeCaret }));
}
