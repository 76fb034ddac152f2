// The look of an image inside of the editor: the image or what is known of it, its width, and what is to be seen on it.
// Plain DOM, as with action items. Where the bytes are it asks.

import type { Editor } from '@tiptap/core';
import type { Node } from '@tiptap/pm/model';
import type { NodeView } from '@tiptap/pm/view';
import type { Dispose } from '../../../shared/base/disposer.ts';
import type { AttachmentId } from '../../../shared/domain/ids.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { holdDraft } from '../../stores/drafts.ts';
import { NO_IMAGE, type TextImage, type TextImages } from '../../ui/text/text-images.tsx';
import styles from './image.module.css';
import { button, element, leaveByEscape } from './parts.ts';
import { widthHandle } from './width-handle.ts';

interface ViewProps {
  readonly editor: Editor;
  readonly node: Node;
  readonly getPos: () => number | undefined;
}

interface Attrs {
  readonly file: AttachmentId | null;
  readonly alt: string;
  readonly width: number | null;
}

export function imageView(images: TextImages, { editor, node, getPos }: ViewProps): NodeView {
  const dom = element('figure', styles.frame);
  const img = element('img', styles.image);
  const missing = element('span', styles.missing);
  const words = element('span', undefined);
  const fetch = button(styles.button);
  const tools = element('div', styles.tools);
  const open = button(styles.button);
  const describe = button(styles.button);
  const alt = element('input', styles.alt);
  dom.contentEditable = 'false';
  dom.setAttribute('role', 'group');
  open.textContent = t('editor.image.enlarge');
  fetch.textContent = t('common.download');
  alt.type = 'text';
  alt.placeholder = t('editor.image.describe');
  alt.setAttribute('aria-label', t('editor.image.description'));
  alt.hidden = true;
  missing.append(words, fetch);

  const attrsOf = (of: Node) => of.attrs as Attrs;
  let current = node;
  let known: TextImage = NO_IMAGE;
  const set = (name: 'alt' | 'width', value: string | number | null) => {
    const pos = getPos();
    if (pos === undefined || current.attrs[name] === value) return;
    editor.view.dispatch(editor.state.tr.setNodeAttribute(pos, name, value));
  };
  leaveByEscape(dom, editor);
  const width = widthHandle(dom, (percent) => set('width', percent));
  tools.append(open, describe, alt);
  dom.append(img, missing, width.handle, tools);

  const show = () => {
    const attrs = attrsOf(current);
    const isHere = known.url !== '';
    img.hidden = !isHere;
    missing.hidden = isHere;
    open.hidden = !isHere;
    width.handle.hidden = !isHere;
    fetch.hidden = !known.canFetch;
    if (isHere && img.src !== known.url) img.src = known.url;
    img.alt = attrs.alt;
    words.textContent = attrs.alt ? `${attrs.alt} (${known.words})` : known.words;
    describe.textContent = attrs.alt || t('editor.image.addDescription');
    describe.setAttribute(
      'aria-label',
      attrs.alt ? t('editor.image.described', { text: attrs.alt }) : t('editor.image.addDescription'),
    );
    dom.setAttribute('aria-label', t('editor.image.name', { text: attrs.alt || known.words }));
    width.show(attrs.width);
  };
  const watch = (): Dispose => {
    const { file } = attrsOf(current);
    if (file === null) return () => {};
    return images.watch(file, (next) => {
      known = next;
      show();
    });
  };
  const edit = (isEditing: boolean) => {
    alt.hidden = !isEditing;
    describe.hidden = isEditing;
    if (!isEditing) return;
    alt.value = attrsOf(current).alt;
    alt.focus();
  };
  const ask = (act: (file: AttachmentId) => void) => () => {
    const { file } = attrsOf(current);
    if (file !== null) act(file);
  };
  open.addEventListener('click', ask(images.open));
  img.addEventListener('dblclick', ask(images.open));
  fetch.addEventListener('click', ask(images.fetch));
  describe.addEventListener('click', () => edit(true));
  let releaseDraft: Dispose | undefined;
  const saveAlt = () => {
    releaseDraft?.();
    releaseDraft = undefined;
    if (alt.hidden) return;
    edit(false);
    set('alt', alt.value.trim());
  };
  alt.addEventListener('input', () => {
    releaseDraft ??= holdDraft({ save: saveAlt });
  });
  alt.addEventListener('blur', saveAlt);
  alt.addEventListener('keydown', (event) => {
    if (event.key !== 'Enter' && event.key !== 'Escape') return;
    event.preventDefault();
    event.stopPropagation();
    if (event.key === 'Escape') alt.value = attrsOf(current).alt;
    alt.blur();
    describe.focus();
  });
  show();
  let stop = watch();

  return {
    dom,
    update: (next) => {
      if (next.type !== current.type) return false;
      const isOther = attrsOf(next).file !== attrsOf(current).file;
      current = next;
      if (isOther) {
        stop();
        known = NO_IMAGE;
        stop = watch();
      }
      show();
      return true;
    },
    stopEvent: ({ target }) =>
      target instanceof globalThis.Node && [tools, fetch, width.handle].some((part) => part.contains(target)),
    ignoreMutation: () => true,
    destroy: () => {
      releaseDraft?.();
      stop();
    },
  };
}
