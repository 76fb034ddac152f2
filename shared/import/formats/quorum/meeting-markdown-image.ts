import type { AttachmentId, NewId } from '../../../domain/ids.ts';
import type { ImageNode } from '../../../text/rich-text.ts';
import { inlineText } from '../../rich-text/rich-inline.ts';
import type { Line } from './meeting-markdown-tree.ts';

/** Ids of files that texts show, by name, until the list of files gives them theirs. */
export interface FilesShown {
  readonly newId: NewId;
  readonly files: Map<string, AttachmentId>;
}

/** `![alt](name) <!-- width -->`, alone in its line; `null` for any other line. */
export function markdownImage(
  { image, nodes, comments }: Line,
  { newId, files }: FilesShown,
): ImageNode | null {
  if (!image || inlineText(nodes).trim() !== image.alt.trim()) return null;
  const name = nameIn(image.target);
  const file = name === '' ? null : (files.get(name) ?? (newId() as AttachmentId));
  if (file !== null) files.set(name, file);
  const width = Number(comments[0] ?? Number.NaN);
  const isWidth = Number.isInteger(width) && width >= 10 && width <= 100;
  return { type: 'image', attrs: { file, alt: image.alt, width: isWidth ? width : null } };
}

function nameIn(target: string): string {
  try {
    return decodeURIComponent(target);
  } catch {
    return target;
  }
}
