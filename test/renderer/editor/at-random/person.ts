// One person with the meeting: a document, the editors of an item's two texts, and a clipboard.

import type { Editor } from '@tiptap/core';
import type { Node } from '@tiptap/pm/model';
import * as Y from 'yjs';
import { itemText, writeRichText } from '../../../../shared/doc/texts.ts';
import type { ItemId, NewId } from '../../../../shared/domain/ids.ts';
import type { CalendarDate } from '../../../../shared/domain/time.ts';
import { isLine } from '../../../../shared/text/line-nodes.ts';
import { createScene, present } from '../../../shared/doc/peers.ts';
import {
  action,
  bullets,
  decision,
  para,
  point,
  remark,
  doc as text,
} from '../../../shared/publish/sample-record.ts';
import { openEditor } from './open-editor.ts';

export interface Person {
  readonly name: string;
  readonly doc: Y.Doc;
  readonly item: ItemId;
  readonly texts: readonly Y.XmlFragment[];
  readonly editors: readonly Editor[];
  readonly clipboard: DataTransfer;
  readonly newId: NewId;
  readonly dispose: () => void;
}

/** The item that everybody writes on, and the meeting as it was when they parted. */
export function createStart(): { readonly item: ItemId; readonly update: Uint8Array } {
  const scene = createScene();
  const item = scene.item({ title: 'Engines' });
  writeRichText(
    present(itemText(scene.doc, item, 'minutes')),
    text(
      para('start'),
      action('a1', 'book the room'),
      decision('d1', 'keep the engine'),
      bullets(point('one', bullets(point('below'), point('beside'))), point('two')),
      action('a2', 'ask Lyon', { due: '2026-12-24' as CalendarDate }),
      para('end'),
    ),
  );
  writeRichText(
    present(itemText(scene.doc, item, 'prep')),
    text(para('before'), remark('r1', 'question', 'who pays'), action('a3', 'write to Oslo')),
  );
  return { item, update: Y.encodeStateAsUpdate(scene.doc) };
}

export function openPerson(name: string, client: number, start: ReturnType<typeof createStart>): Person {
  const doc = new Y.Doc();
  doc.clientID = client;
  Y.applyUpdate(doc, start.update);
  let count = 0;
  const newId = () => `${name}${++count}`;
  const texts = (['minutes', 'prep'] as const).map((which) => present(itemText(doc, start.item, which)));
  const mounted = texts.map((one) => openEditor(one, newId));
  return {
    name,
    doc,
    item: start.item,
    texts,
    editors: mounted.map(({ editor }) => editor),
    clipboard: new DataTransfer(),
    newId,
    dispose: () => {
      for (const one of mounted) one.dispose();
    },
  };
}

/** Action items, decisions and remarks, by what the editors show. One id may stand there twice. */
export function linesOf({ editors }: Person): readonly { readonly id: string; readonly words: string }[] {
  return editors.flatMap(({ state }) => {
    const lines: { id: string; words: string }[] = [];
    state.doc.descendants((node: Node) => {
      if (isLine({ type: node.type.name }))
        lines.push({ id: String(node.attrs.id), words: node.textContent });
      return !node.isTextblock;
    });
    return lines;
  });
}

/** `doc(paragraph"start" actionItem:a1(paragraph"book the room"))` */
export function describe(node: Node): string {
  const name = node.attrs.id === undefined ? node.type.name : `${node.type.name}:${node.attrs.id}`;
  if (node.isTextblock) return `${name}"${node.textContent}"`;
  return `${name}(${node.children.map(describe).join(' ')})`;
}
