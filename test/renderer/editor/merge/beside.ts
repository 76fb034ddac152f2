// Two people in minutes that hold every kind of structure.
import * as Y from 'yjs';
import { itemText, writeRichText } from '../../../../shared/doc/texts.ts';
import type { RichBlock } from '../../../../shared/text/rich-text.ts';
import { createScene, present } from '../../../shared/doc/peers.ts';
import { fromOutline } from '../../../shared/text/outline.ts';
import { send } from '../at-random/hands.ts';
import { Peer } from './peer.ts';

// The editors share one page here, but nobody loses the focus when another presses a key.
window.addEventListener('blur', (event) => event.stopPropagation(), true);

export const PICTURE = { type: 'image', attrs: { file: 'picture-0000000000000000' } } as RichBlock;

/** A cell is an outline, with "/" between its lines. */
export const table = (...rows: string[][]) =>
  ({
    type: 'table',
    attrs: { header: false },
    content: rows.map((cells) => ({
      type: 'tableRow',
      content: cells.map((cell) => ({ type: 'tableCell', content: fromOutline(cell.split('/')).content })),
    })),
  }) as RichBlock;

/** A list of strings is an outline. */
export function twoIn(...parts: (string[] | RichBlock)[]) {
  const scene = createScene();
  const item = scene.item();
  scene.item();
  scene.doc.clientID = 500;
  const content = parts.flatMap((part) => (Array.isArray(part) ? fromOutline(part).content : part));
  writeRichText(present(itemText(scene.doc, item, 'minutes')), { type: 'doc', content });
  const start = { item, update: Y.encodeStateAsUpdate(scene.doc) };
  return [new Peer(start, 1), new Peer(start, 2)] as const;
}

export function pasteTable({ editor }: Peer, ...rows: string[][]) {
  const data = new DataTransfer();
  const html = rows.map((cells) => `<tr>${cells.map((cell) => `<td>${cell}</td>`).join('')}</tr>`);
  data.setData('text/html', `<table>${html.join('')}</table>`);
  send(editor, 'paste', data);
}
