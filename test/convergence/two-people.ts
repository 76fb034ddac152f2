// Two people who write in one text apart, and meet through the door that every change from outside goes through.
import { expect, vi } from 'vitest';
import * as Y from 'yjs';
import { PeerChange } from '../../renderer/sync/validation/peer-change.ts';
import { createUpdateValidator } from '../../renderer/sync/validation/update-validator.ts';
import { readRichText } from '../../shared/doc/read-rich-text.ts';
import { itemText, writeRichText } from '../../shared/doc/texts.ts';
import type { RichBlock } from '../../shared/text/rich-text.ts';
import { createScene, fork, present } from '../shared/doc/peers.ts';
import { doc } from '../shared/publish/sample-record.ts';

/** Two people with the same text. */
export function openTwo(...blocks: RichBlock[]) {
  const scene = createScene();
  const item = scene.item();
  writeRichText(present(itemText(scene.doc, item, 'minutes')), doc(...blocks));
  return [fork(scene.doc), fork(scene.doc)].map((one) => ({
    doc: one,
    text: present(itemText(one, item, 'minutes')),
  })) as [Person, Person];
}

export interface Person {
  readonly doc: Y.Doc;
  readonly text: Y.XmlFragment;
}

/** What both wrote arrives at the other through the door, until neither has anything new. */
export function meet(one: Person, other: Person): void {
  const doors = [one, other].map(({ doc }) => {
    const banList = { strike: vi.fn(), refuse: vi.fn() } as never;
    return createUpdateValidator({ doc, banList, now: () => 0, onChange: () => {} });
  });
  for (let round = 0; round < 3; round += 1) {
    const updates = [other, one].map(({ doc }) => Y.encodeStateAsUpdate(doc));
    for (const [index, update] of updates.entries()) {
      const change = new PeerChange({} as PeerChange['from']);
      doors[index]?.take({ change, update, asked: true, done: () => {} });
    }
  }
  expect(one.text.toString()).toBe(other.text.toString());
  expect(readRichText(one.text).unknown).toEqual([]);
}
