// An image in a text: the id of one of the meeting's files, what is to be seen on it, how wide it stands. Pasted and
// dropped images are kept as files first and come into the text once they are.

import { type Editor, Node as TiptapNode } from '@tiptap/core';
import { Fragment, type Node, type ResolvedPos } from '@tiptap/pm/model';
import { NodeSelection, Plugin, TextSelection, type Transaction } from '@tiptap/pm/state';
import type { EditorView } from '@tiptap/pm/view';
import { t } from '../../../shared/i18n/translate.ts';
import { pickFiles } from '../../platform/pick-files.ts';
import type { TextImages } from '../../ui/text/text-images.tsx';
import { attributesOf } from './attributes.ts';
import { imageView } from './image-view.ts';

declare module '@tiptap/core' {
  interface Commands<ReturnType> {
    image: {
      /** Lets the user choose images, and puts them below the line of the caret. */
      chooseImages: () => ReturnType;
    };
  }
}

export const ImageNode = TiptapNode.create<{ readonly images: TextImages | null }>({
  name: 'image',
  group: 'block',
  atom: true,
  draggable: true,
  addOptions: () => ({ images: null }),
  addAttributes: () => attributesOf('image'),
  parseHTML: () => [{ tag: 'figure[data-image]' }],
  renderHTML: ({ HTMLAttributes }) => ['figure', { 'data-image': '', ...HTMLAttributes }],
  addNodeView() {
    const { images } = this.options;
    return images && (({ editor, node, getPos }) => imageView(images, { editor, node, getPos }));
  },
  addCommands() {
    const { images } = this.options;
    return {
      chooseImages:
        () =>
        ({ editor, dispatch }) => {
          if (images && dispatch) chooseImages(editor, images).catch(console.error);
          return images !== null;
        },
    };
  },
  addKeyboardShortcuts() {
    return {
      // From an image that is selected to what can be done with it.
      Tab: () => {
        const { selection } = this.editor.state;
        if (!(selection instanceof NodeSelection) || selection.node.type !== this.type) return false;
        const dom = this.editor.view.nodeDOM(selection.from);
        const control = dom instanceof HTMLElement ? dom.querySelector<HTMLElement>('button') : null;
        control?.focus();
        return control !== null;
      },
    };
  },
  addProseMirrorPlugins() {
    const { images } = this.options;
    return [typeBelowImage(), ...(images ? [takeImages(this.editor, images)] : [])];
  },
});

/** A click selects a picture, and somebody who types on without looking must not replace it. */
function typeBelowImage(): Plugin {
  const openLine = ({ state: { selection, schema, tr }, dispatch }: EditorView, text = ''): boolean => {
    if (!(selection instanceof NodeSelection) || selection.node.type.name !== 'image') return false;
    const below = selection.$to.nodeAfter;
    if (below?.type.name !== 'paragraph' || below.content.size > 0)
      tr.insert(selection.to, schema.node('paragraph'));
    tr.setSelection(TextSelection.create(tr.doc, selection.to + 1));
    dispatch((text ? tr.insertText(text) : tr).scrollIntoView());
    return true;
  };
  return new Plugin({
    props: {
      handleTextInput: (view, _from, _to, text) => openLine(view, text),
      handleDOMEvents: { compositionstart: (view) => void openLine(view) },
    },
  });
}

async function chooseImages(editor: Editor, images: TextImages): Promise<void> {
  const files = await pickFiles({ accept: IMAGE_TYPES.join(), multiple: true });
  if (files.length === 0) return;
  // The meeting may have moved on while the file chooser was open.
  if (editor.isDestroyed) images.warn(t('editor.image.interrupted'));
  else await insertImages(editor, images, files, { pos: editor.state.selection.to, goOn: true });
}

function takeImages(editor: Editor, images: TextImages): Plugin {
  return new Plugin({
    props: {
      handlePaste: (view, event) => {
        const files = pastedImages(event.clipboardData);
        if (files.length === 0) return false;
        insertImages(editor, images, files, { pos: view.state.selection.to, goOn: true }).catch(
          console.error,
        );
        return true;
      },
      handleDrop: (view, event, _slice, moved) => {
        const files = imagesIn(event.dataTransfer);
        const at = view.posAtCoords({ left: event.clientX, top: event.clientY });
        if (moved || files.length === 0 || !at) return false;
        insertImages(editor, images, files, { pos: at.pos, goOn: false }).catch(console.error);
        return true;
      },
    },
  });
}

/** What every browser draws, and what runs nothing. */
export const IMAGE_TYPES: readonly string[] = ['png', 'jpeg', 'gif', 'webp', 'avif', 'bmp'].map(
  (type) => `image/${type}`,
);

/** Word and sheets put an image of the words beside the words. */
export function pastedImages(data: DataTransfer | null): readonly File[] {
  return data?.types.includes('text/plain') ? [] : imagesIn(data);
}

/** All that is given, where it is nothing but images; other files belong below the text. */
export function imagesIn(data: DataTransfer | null): readonly File[] {
  const files = [...(data?.files ?? [])];
  return files.every(({ type }) => IMAGE_TYPES.includes(type)) ? files : [];
}

/**
 * Puts them at the line of `pos`, wherever that has moved to by the time they are kept: above it while it is empty, else
 * below. `goOn`: there is a line below them to write on.
 */
async function insertImages(
  editor: Editor,
  images: TextImages,
  files: readonly File[],
  { pos, goOn }: { readonly pos: number; readonly goOn: boolean },
): Promise<void> {
  let at = pos;
  const follow = ({ transaction }: { readonly transaction: Transaction }) => {
    at = transaction.mapping.map(at);
  };
  editor.on('transaction', follow);
  const kept = await images.keep(files, editor.view.dom);
  editor.off('transaction', follow);
  if (kept.length === 0) return;
  if (editor.isDestroyed) return images.warn(t('editor.image.interrupted'));
  const { schema, tr } = editor.state;
  const nodes = kept.map(({ id }) => schema.node('image', { file: id }));
  const place = placeFor(tr.doc.resolve(Math.min(at, tr.doc.content.size)), nodes);
  const needsLine = goOn && !place.above;
  tr.insert(place.pos, needsLine ? [...nodes, schema.node('paragraph')] : nodes);
  if (needsLine) tr.setSelection(TextSelection.near(tr.doc.resolve(place.pos + nodes.length + 1)));
  editor.view.dispatch(tr.scrollIntoView());
  editor.view.focus();
}

/** The nearest place that may hold images: not inside of an action item, say, but after it. */
function placeFor(
  $pos: ResolvedPos,
  nodes: readonly Node[],
): { readonly pos: number; readonly above: boolean } {
  const content = Fragment.from(nodes);
  const takes = (depth: number, index: number) => $pos.node(depth).canReplace(index, index, content);
  const isEmpty = $pos.depth > 0 && $pos.parent.isTextblock && $pos.parent.content.size === 0;
  if (isEmpty && takes($pos.depth - 1, $pos.index($pos.depth - 1)))
    return { pos: $pos.before(), above: true };
  for (let depth = $pos.depth; depth > 0; depth--) {
    if (takes(depth - 1, $pos.indexAfter(depth - 1))) return { pos: $pos.after(depth), above: false };
  }
  return { pos: $pos.doc.content.size, above: false };
}
