// The same bare editor on Quorum's binding and on the stock y-tiptap binding, each with its undo. It needs a DOM.
import { Editor, Extension } from '@tiptap/core';
import { Document } from '@tiptap/extension-document';
import { Paragraph } from '@tiptap/extension-paragraph';
import { Text } from '@tiptap/extension-text';
import { ySyncPlugin, yUndoPlugin } from '@tiptap/y-tiptap';
import * as Y from 'yjs';
import { mountEditor } from '../../../renderer/editor/mount.ts';
import { DisputedMark } from '../../../renderer/editor/review/disputed-mark.ts';
import type { Writer } from '../../renderer/editor/typists/recordings.ts';

export type Open = (from?: Writer) => Writer;

const extensions = [Document, Paragraph, Text, DisputedMark];

function opener(mount: (text: Y.XmlFragment, element: HTMLElement) => Editor): Open {
  return (from) => {
    const doc = new Y.Doc();
    if (from) Y.applyUpdate(doc, Y.encodeStateAsUpdate(from.doc));
    return { doc, editor: mount(doc.getXmlFragment('text'), document.createElement('div')) };
  };
}

export const quorum = opener((text, element) => {
  const mounted = mountEditor({ text, element, extensions, attributes: {}, onObstacle: () => {} });
  if (!mounted.ok) throw new Error(mounted.obstacle);
  return mounted.editor;
});

export const stock = opener((text, element) => {
  const sync = Extension.create({ addProseMirrorPlugins: () => [ySyncPlugin(text), yUndoPlugin()] });
  return new Editor({ element, injectCSS: false, extensions: [...extensions, sync] });
});
