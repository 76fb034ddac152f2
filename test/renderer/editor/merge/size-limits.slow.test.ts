// @vitest-environment happy-dom
import { beforeEach, describe, expect, test } from 'vitest';
import * as Y from 'yjs';
import { refusals } from '../../../../renderer/stores/refusals.ts';
import { createUpdateValidator } from '../../../../renderer/sync/validation/update-validator.ts';
import { LimitError } from '../../../../shared/base/limit-error.ts';
import { checkDocument, MAX_ENTRIES, MAX_FIELD } from '../../../../shared/doc/check-document.ts';
import { editItem } from '../../../../shared/doc/commands/items.ts';
import { editMeta } from '../../../../shared/doc/commands/meeting.ts';
import { moveMinutes } from '../../../../shared/doc/commands/move-minutes.ts';
import { addPerson } from '../../../../shared/doc/commands/people.ts';
import { copyMeeting } from '../../../../shared/doc/copy-meeting.ts';
import { eraseDeletedText } from '../../../../shared/doc/erase.ts';
import { rootOf } from '../../../../shared/doc/schema.ts';
import { itemText, writeRichText } from '../../../../shared/doc/texts.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { MAX_TEXT } from '../../../../shared/text/crdt/size.ts';
import { createScene, fork, newId, present, updatesOf } from '../../../shared/doc/peers.ts';
import { fromOutline } from '../../../shared/text/outline.ts';
import { Peer, startWith } from './peer.ts';

const words = (letters: number): string => 'word '.repeat(letters / 5);

beforeEach(() => refusals.setState({}, true));

describe('D98: the editor', () => {
  test.each([
    ['text/plain', words(MAX_TEXT)],
    ['text/html', `<pre>${words(MAX_TEXT / 2)}</pre>`],
  ])('refuses a huge paste of %s, and keeps the selected lines', (type, data) => {
    const peer = new Peer(startWith(['one', 'two']), 1).press('Ctrl-a');
    peer.clipboard.setData(type, data);
    expect(updatesOf(peer.doc, () => peer.clip('paste'))).toBe(0);
    expect([peer.editor.state.doc.textContent, refusals.getState().limit]).toEqual(['onetwo', 'text']);
  });

  test('counts deleted text until it is erased', () => {
    const peer = new Peer(startWith([words(800_000)]), 1).press('Ctrl-a', 'Backspace');
    peer.clipboard.setData('text/plain', `${words(149_995)}words`);
    const pasted = () => peer.clip('paste').editor.state.doc.textContent.length;
    expect(pasted()).toBe(0);
    eraseDeletedText(peer.doc, 1 as Instant);
    expect(pasted()).toBe(150_000);
  });

  test('refuses typing in a full text, but not deleting', () => {
    const peer = new Peer(startWith(['one', ...Array(195).fill(words(10_000))]), 1);
    expect(peer.after('one').type('x').press('Backspace').type('y').outline[0]).toBe('on');
    expect(refusals.getState().limit).toBe('text');
  });
});

describe('D98: a command', () => {
  const long = 'x'.repeat(MAX_FIELD + 1);

  test('writes nothing where a field, a text or a list would be over its limit', () => {
    const { doc, item } = createScene();
    const [a, b, empty] = [item(), item(), item()];
    const write = (id: typeof a, letters: number): void =>
      writeRichText(present(itemText(doc, id, 'minutes')), fromOutline([words(letters)]));
    write(a, 1_000);
    write(b, MAX_TEXT - 500);
    doc.transact(() => {
      for (let i = 0; i < MAX_ENTRIES; i += 1) rootOf(doc, 'people').set(`p${i}`, 1);
    });
    for (const act of [
      () => editMeta(doc, { title: long }),
      () => editItem(doc, a, { title: 'Short', presenterNote: long }),
      () => item({ title: long }),
      () => addPerson(doc, newId, { name: 'Ann' }),
      () => write(empty, MAX_TEXT),
      () => moveMinutes(doc, { item: a, segment: '' }, b, 'below'),
    ])
      expect(
        updatesOf(doc, () => expect(act).toThrow(LimitError)),
        String(act),
      ).toBe(0);
    expect(checkDocument(doc)).toEqual([]);
  });

  test('that copies a meeting keeps its title within the limit', () => {
    const [{ doc }, copy] = [createScene(), new Y.Doc()];
    editMeta(doc, { title: long.slice(1) });
    copyMeeting(doc, copy, 0 as never);
    expect(checkDocument(copy)).toEqual([]);
  });

  test('stops filling a meeting while a peer still takes its snapshot', () => {
    const { doc, item } = createScene();
    doc.getMap('ballast').set('bytes', new Uint8Array(22 * 1024 * 1024));
    const peer = fork(doc);
    expect(() => Array.from({ length: 60 }, () => item({ title: long.slice(1) }))).toThrow(LimitError);
    const banList = { strike: () => expect.unreachable(), refuse: expect.unreachable };
    createUpdateValidator({ doc: peer, banList, now: () => 0, onChange: () => {} }).take({
      change: {} as never,
      update: Y.encodeStateAsUpdate(doc),
      asked: true,
      done: () => {},
    });
    expect(Y.encodeStateVector(peer)).toEqual(Y.encodeStateVector(doc));
  });
});
