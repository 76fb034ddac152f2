// Other editors built on ProseMirror, such as Confluence's, write `data-pm-slice` too, so it does not prove that a copy is ours.

import { nodeRule } from '../../../shared/text/rich-text-check.ts';
import { LABEL, OWN_COPY } from '../copy/copied-html.ts';
import { LINE_SELECTOR } from '../nodes/attributes.ts';

/** All that 0.8.0 writes for text without a tracked line or a picture. */
const TAG = /^(?:p|h[4-6]|[uo]l|li|blockquote|pre|code|table|tbody|t[rd]|[hb]r|[asu]|strong|em|mark|su[pb])$/;
const ATTRIBUTE = /^(?:dir|start|href|rel|target|aria-level|contenteditable|data-(?:header|pm-slice))$/;

/** Copies from 0.8.0 have no mark, and are known by their markup. */
export function isOwnCopy(page: Document): boolean {
  const slice = page.querySelector('[data-pm-slice]')?.getAttribute('data-pm-slice');
  if (!slice) return false;
  if (page.querySelector(`[${OWN_COPY}], [${LABEL}], [data-progress-note], ${LINE_SELECTOR}`)) return true;
  return (
    Array.from(slice.matchAll(/[[,]"(\w+)",/g)).every(([, around = '']) => nodeRule(around)) &&
    [...page.body.querySelectorAll(':not(pre > code)')].every(
      (element) =>
        TAG.test(element.localName) && element.getAttributeNames().every((name) => ATTRIBUTE.test(name)),
    )
  );
}
