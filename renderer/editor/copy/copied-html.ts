// What is copied as HTML: as the editor renders it, for when it is pasted here again, with what our own lines are written out for
// all others. Pasting takes that away (paste/plain-html.ts).

import { DOMSerializer, type Fragment, type Node, type Schema, type Slice } from '@tiptap/pm/model';
import { LINE_NODES } from '../../../shared/text/line-nodes.ts';
import type { TextImages } from '../../ui/text/text-images.tsx';
import { dataName } from '../nodes/attributes.ts';
import { enteredNodes, labelOf } from './labels.ts';

/** On words and pictures that are there for other apps only. */
export const LABEL = 'data-quorum-label';

/** On the first element of a copy. */
export const OWN_COPY = 'data-quorum-copy';

const LABELLED: readonly string[] = [...LINE_NODES.keys(), 'progressNote', 'image'];

export class CopiedHtml extends DOMSerializer {
  /** The editor asks for the HTML of what is copied without saying where in its lines that begins. */
  slice: Slice | null = null;

  readonly #images: TextImages | null;

  constructor(schema: Schema, images: TextImages | null) {
    super(DOMSerializer.nodesFromSchema(schema), DOMSerializer.marksFromSchema(schema));
    this.#images = images;
  }

  override serializeFragment(...[content, options, within]: Parameters<DOMSerializer['serializeFragment']>) {
    const html = super.serializeFragment(content, options, within);
    // What stands in a line comes this way too.
    if (!within) this.writeLabels(content, html);
    if (!within) html.firstElementChild?.setAttribute(OWN_COPY, '');
    return html;
  }

  private writeLabels(content: Fragment, html: HTMLElement | DocumentFragment): void {
    const entered = this.slice && enteredNodes(this.slice);
    const lines: Node[] = [];
    content.descendants((node) => {
      if (LABELLED.includes(node.type.name)) lines.push(node);
    });
    const pictures = lines.filter(({ type, attrs }) => type.name === 'image' && attrs.file !== null);
    const addresses = this.#images?.forCopy(pictures.map(({ attrs }) => attrs.file)) ?? [];
    // Both in the order of the text.
    const elements = html.querySelectorAll(LABELLED.map((name) => `[${dataName(name)}]`).join());
    for (const [index, element] of elements.entries()) {
      const node = lines[index];
      const src = node && addresses[pictures.indexOf(node)];
      if (src) {
        const img = Object.assign(element.ownerDocument.createElement('img'), { src, alt: node.attrs.alt });
        img.setAttribute(LABEL, '');
        img.style.maxWidth = `${node.attrs.width ?? 100}%`;
        element.append(img);
        continue;
      }
      const words = node && !entered?.has(node) ? labelOf(node) : '';
      if (words === '') continue;
      const label = element.ownerDocument.createElement('b');
      label.setAttribute(LABEL, '');
      label.textContent = words;
      (element.querySelector(':scope > p') ?? element).prepend(label);
    }
  }
}
