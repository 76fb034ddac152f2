// Pictures in pasted HTML. Emoji become text, embedded pictures become files of the meeting, and the rest is named to the
// user. Nothing is ever fetched: that would tell a server who pasted what.

import { base64nopad } from '@scure/base';
import { orNull } from '../../../shared/base/result.ts';
import type { AttachmentId } from '../../../shared/domain/ids.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { emojiOfImage } from '../../../shared/text/emoji-image.ts';
import { IMAGE_TYPES } from '../nodes/image.ts';
import { attributesOf, rename } from './elements.ts';

export interface Pictures {
  /** Embedded pictures that are no files of the meeting yet, by their `data:` address. */
  readonly embedded: ReadonlyMap<string, File>;
  /** The names of all that is not in the text, those included. */
  readonly missing: readonly string[];
}

// i18n-ignore: a selector
const MEDIA = 'img, svg, video, audio, canvas, object, embed, iframe';
/** In pixels. Icons, avatars and tracking pixels are not worth a warning. */
const LARGEST_ICON = 32;

/** `isFile` tells the files of this meeting from those of another, whose pictures must come with the copy. */
export function placePictures(
  page: Document,
  kept: ReadonlyMap<string, AttachmentId>,
  isFile: (id: AttachmentId) => boolean = () => true,
): Pictures {
  const embedded = new Map<string, File>();
  const missing: string[] = [];
  for (const own of page.querySelectorAll<HTMLElement>('figure[data-image][data-file]')) {
    const { file: copied, alt = '' } = own.dataset;
    const src = own.querySelector('img')?.getAttribute('src') ?? '';
    const id = isFile(copied as AttachmentId) ? copied : kept.get(src);
    if (id !== undefined) {
      own.dataset.file = id;
      own.replaceChildren();
      continue;
    }
    const file = fileOf(src);
    if (file) embedded.set(src, file);
    missing.push(nameOf(alt, ''));
    own.textContent = `[${alt || t('common.image')}]`;
    delete own.dataset.image;
  }
  for (const element of page.querySelectorAll(MEDIA)) {
    if (!element.isConnected) continue;
    const attrs = attributesOf(element);
    const { src = '', alt = '' } = attrs;
    const isImage = element.localName === 'img';
    const emoji = isImage ? emojiOfImage(attrs) : null;
    const id = kept.get(src);
    const size = sizeOf(attrs) ?? (isSvgIcon(element) ? 0 : Number.POSITIVE_INFINITY);
    if (emoji !== null) element.replaceWith(emoji);
    // Google Docs draws the box of a task.
    else if (attrs['aria-roledescription'] === 'checkbox') element.remove();
    else if (id !== undefined) {
      // A paragraph cannot hold it.
      const line = element.closest('p');
      if (line) rename(line, 'div');
      element.replaceWith(figure(page, id, alt));
    } else {
      const file = isImage && size > 1 ? fileOf(src) : null;
      if (file) embedded.set(src, file);
      // Word's picture of an equation can be as small as a letter.
      if (file || size > (/^file:/i.test(src) ? 1 : LARGEST_ICON))
        missing.push(nameOf(alt || (attrs['aria-label'] ?? attrs.title ?? ''), src));
      // What it says stays, and the words on either side stay apart.
      element.replaceWith(alt.trim() === '' ? ' ' : ` [${alt.trim()}] `);
    }
  }
  return { embedded, missing };
}

function figure(page: Document, id: AttachmentId, alt: string): Element {
  const made = page.createElement('figure');
  Object.assign(made.dataset, { image: '', file: id, alt: alt.trim() });
  return made;
}

/** The longer side in pixels; `null` unless both are given. */
function sizeOf({ width = '', height = '' }: Readonly<Record<string, string>>): number | null {
  const isGiven = [width, height].every((side) => /^[\d.]+(?:px)?$/.test(side));
  return isGiven ? Math.max(Number.parseFloat(width), Number.parseFloat(height)) : null;
}

/** A drawing without a size may be a chart. It is an icon if it is marked as decoration, or has no words and no large canvas. */
function isSvgIcon(element: Element): boolean {
  if (element.localName !== 'svg') return false;
  const sides = (element.getAttribute('viewBox') ?? '')
    .trim()
    .split(/[\s,]+/)
    .slice(2);
  const isLarge = sides.some((side) => Number(side) > LARGEST_ICON);
  return element.getAttribute('aria-hidden') === 'true' || !(isLarge || element.querySelector('text'));
}

function fileOf(src: string): File | null {
  const [head, type = ''] = /^data:([\w/]+);base64,/.exec(src) ?? [];
  if (head === undefined || !IMAGE_TYPES.includes(type)) return null;
  // Mail programs wrap the lines, and some pages leave out the padding.
  const bytes = orNull(() => base64nopad.decode(src.slice(head.length).replace(/[\s=]/g, '')));
  return bytes?.length ? new File([bytes], type.replace('/', '.'), { type }) : null;
}

function nameOf(alt: string, src: string): string {
  const fileName = src.startsWith('data:')
    ? ''
    : /[^/\\]*$/.exec(src.slice(0, 2000).replace(/\/?(?:[?#].*)?$/, ''))?.[0];
  return (alt.trim() || fileName || t('common.image')).slice(0, 40);
}
