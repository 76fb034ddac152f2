// The editor of a note under a reviewed action item. A note is printed as plain lines, so it takes no action items, decisions,
// tables or pictures.

import { type AnyExtension, Extension } from '@tiptap/core';
import { Placeholder } from '@tiptap/extensions';
import { Fragment, Slice } from '@tiptap/pm/model';
import { Plugin } from '@tiptap/pm/state';
import type { EditorView } from '@tiptap/pm/view';
import { Carets } from './carets/carets.ts';
import type { EditorHost } from './extensions.ts';
import { KeepLine } from './keep-line.ts';
import { CaretKeys } from './keyboard/caret-keys.ts';
import { isAtEdge } from './keyboard/crossing.ts';
import { TicketLinks } from './links/ticket-links.ts';
import { schemaExtensions } from './schema.ts';
import { Tidy } from './tidy.ts';
import { UndoSteps } from './undo-steps.ts';

/** Moves the caret to the next or previous note, and says whether there is one. */
export type LeaveNote = (step: 1 | -1) => boolean;

export function noteExtensions(host: EditorHost, leave: LeaveNote): readonly AnyExtension[] {
  const handleKeyDown = (
    view: EditorView,
    { key, shiftKey, altKey, ctrlKey, metaKey }: KeyboardEvent,
  ): boolean => {
    if (shiftKey || altKey || ctrlKey || metaKey) return false;
    return key === 'ArrowDown'
      ? isAtEdge(view, 1) && leave(1)
      : key === 'ArrowUp' && isAtEdge(view, -1) && leave(-1);
  };
  const note = Extension.create({
    name: 'note',
    priority: 500,
    addProseMirrorPlugins: () => [new Plugin({ props: { transformPasted: asParagraphs, handleKeyDown } })],
  });
  return [
    ...schemaExtensions({ actions: null, openLink: host.openLink }),
    ...[note, CaretKeys, UndoSteps, TicketLinks, KeepLine],
    Placeholder.configure({ placeholder: host.placeholder }),
    Carets.configure({ source: host.carets }),
    Tidy.configure({ newId: host.newId }),
  ];
}

function asParagraphs(slice: Slice, { state: { schema } }: EditorView): Slice {
  if (slice.content.firstChild?.isInline) return slice;
  let lines = Fragment.empty;
  slice.content.descendants((node) => {
    if (node.isTextblock) lines = lines.addToEnd(schema.node('paragraph', null, node.content));
    return !node.isTextblock;
  });
  return Slice.maxOpen(lines);
}
