// A paste with embedded pictures waits until they are stored, so that text and pictures arrive as one change.

import type { Editor } from '@tiptap/core';
import type { Transaction } from '@tiptap/pm/state';
import type { AttachmentId } from '../../../shared/domain/ids.ts';
import { t } from '../../../shared/i18n/translate.ts';
import type { TextImages } from '../../ui/text/text-images.tsx';
import type { Pictures } from './pictures.ts';

const MOST_NAMED = 3;

/** Calls `paste` with the stored pictures, at the selection of now, wherever that has moved to. */
export async function storeThenPaste(
  editor: Editor,
  images: TextImages,
  { embedded }: Pictures,
  paste: (kept: ReadonlyMap<string, AttachmentId>) => void,
): Promise<void> {
  let place = editor.state.selection.getBookmark();
  const follow = ({ transaction }: { readonly transaction: Transaction }) => {
    place = place.map(transaction.mapping);
  };
  editor.on('transaction', follow);
  const kept = new Map<string, AttachmentId>();
  try {
    for (const [src, file] of embedded) {
      const [stored] = await images.keep([file], editor.view.dom);
      if (stored) kept.set(src, stored.id);
      if (editor.isDestroyed) break;
    }
  } finally {
    editor.off('transaction', follow);
    if (editor.isDestroyed) images.warn(t('editor.paste.interrupted'));
    else {
      editor.view.dispatch(editor.state.tr.setSelection(place.resolve(editor.state.doc)));
      paste(kept);
    }
  }
}

export function warnOfMissing(images: TextImages, { missing }: Pictures): void {
  if (missing.length === 0) return;
  const names = [...new Set(missing)];
  const shown = names.length > MOST_NAMED ? [...names.slice(0, MOST_NAMED), '…'] : names;
  images.warn(t('editor.paste.missing', { count: missing.length, names: shown.join(', ') }));
}
