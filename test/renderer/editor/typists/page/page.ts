// One typist's editor. The test carries the updates between pages, and so decides when each arrives.
import { Editor, Extension } from '@tiptap/core';
import { prosemirrorJSONToYXmlFragment, ySyncPlugin } from '@tiptap/y-tiptap';
import * as Y from 'yjs';
import { createPeopleSource } from '../../../../../renderer/editor/people-source.ts';
import { findFindings } from '../../../../../renderer/editor/review/findings.ts';
import { schemaExtensions } from '../../../../../renderer/editor/schema.ts';
import { BEAT_LISTENERS } from '../../../../../renderer/stores/beat.ts';
import { saveDrafts } from '../../../../../renderer/stores/drafts.ts';
import { listen } from '../../../../../renderer/stores/listen.ts';
import type { PersonId } from '../../../../../shared/domain/ids.ts';
import { BLANK_PERSON } from '../../../../../shared/domain/people/blank-person.ts';
import { readRichText } from '../../../../../shared/text/crdt/read/read-rich-text.ts';
import { replaceText } from '../../../../../shared/text/crdt/write/write-rich-text.ts';
import type { RichDoc } from '../../../../../shared/text/rich-text.ts';
import { openEditor } from '../../at-random/open-editor.ts';

const people = createPeopleSource(
  ['Sam Lee', '张伟'].map((name, i) => ({
    ...BLANK_PERSON,
    id: `p${i}` as PersonId,
    kind: 'attendee',
    name,
  })),
);

// The editor acts on pauses, and a busy machine must not make one. Timers of seconds run only when the test calls `rest`.
performance.now = () => 0;
let longWait = 2000;
const waiting = new Map<unknown, () => void>();
const [set, clear] = [window.setTimeout, window.clearTimeout];
Object.assign(window, {
  setTimeout: (run: () => void, delay = 0) => {
    const id = set(delay < longWait ? run : () => {}, delay);
    if (delay >= longWait) waiting.set(id, run);
    return id;
  },
  clearTimeout: (id: number) => waiting.delete(id) || clear(id),
  rest: () => [...waiting].map(([id, run]) => waiting.delete(id) && run()),
});

/** From now on every key finds the page strained, and a beat comes only with `rest`. */
window.strain = () => {
  longWait = 500;
  Object.defineProperty(KeyboardEvent.prototype, 'timeStamp', { value: -1000 });
  listen(window, BEAT_LISTENERS, { capture: true });
  for (let key = 0; key < 8; key += 1) dispatchEvent(new KeyboardEvent('keydown'));
  dispatchEvent(new KeyboardEvent('keyup'));
};

function openStock(text: Y.XmlFragment) {
  const sync = Extension.create({ addProseMirrorPlugins: () => [ySyncPlugin(text)] });
  const extensions = [...schemaExtensions({ actions: null, openLink: () => {} }), sync];
  const editor = new Editor({ element: document.body, injectCSS: false, extensions });
  return { editor, dispose: () => editor.destroy() };
}

function open(client: number, content: RichDoc, isStock: boolean) {
  const doc = new Y.Doc();
  const text = doc.getXmlFragment('text');
  let ids = 0;
  const { editor, dispose } = isStock
    ? openStock(text)
    : openEditor(text, () => `id${client}-${++ids}`, { people });
  const start = new Y.Doc();
  [start.clientID, doc.clientID] = [500, client];
  if (isStock) prosemirrorJSONToYXmlFragment(editor.schema, content, start.getXmlFragment('text'));
  else start.transact(() => replaceText(start.getXmlFragment('text'), content));
  Y.applyUpdate(doc, Y.encodeStateAsUpdate(start));
  editor.view.dom.style.whiteSpace = 'pre-wrap';
  editor.view.dom.style.caretColor = 'transparent';
  const outbox: number[][] = [];
  doc.on('update', (update: Uint8Array, origin) => origin !== 'network' && outbox.push([...update]));
  const select = (from: number, to = from) => {
    editor.commands.setTextSelection({ from, to });
    editor.view.focus();
  };
  const lines = () => {
    const found: { start: number; words: string }[] = [];
    editor.state.doc.descendants((node, pos) => {
      if (node.isTextblock) found.push({ start: pos + 1, words: node.textContent });
    });
    return found;
  };
  return {
    editor,
    dispose,
    toggleList: () => editor.commands.toggleBulletList(),
    /** Replaces the character before the caret without a key, as autocorrection does. */
    correct: (words: string) => {
      getSelection()?.modify('extend', 'backward', 'character');
      document.execCommand(words ? 'insertText' : 'delete', false, words);
    },
    send: () => outbox.splice(0),
    receive: (updates: number[][]) => {
      for (const update of updates) Y.applyUpdate(doc, Uint8Array.from(update), 'network');
    },
    /** Puts the caret at the end of a line, and returns its words. The numbers wrap around. */
    toEnd: (line: number) => {
      const { start = 0, words = '' } = lines()[line % lines().length] ?? {};
      select(start + words.length);
      return words;
    },
    select: (part: string) => {
      const { start = 0, words = '' } = lines().find((line) => line.words.includes(part)) ?? {};
      select(start + words.indexOf(part), start + words.indexOf(part) + part.length);
    },
    read: () => ({
      stored: isStock ? (editor.getJSON() as RichDoc) : readRichText(text).doc,
      drawn: [...document.querySelectorAll('p')].map(({ textContent }) => textContent),
      conflicts: isStock ? 0 : findFindings(text).length,
    }),
  };
}

declare global {
  interface Window {
    rest(): void;
    strain(): void;
    saveDrafts: typeof saveDrafts;
    openTypist: typeof open;
    typist: ReturnType<typeof open>;
  }
}
Object.assign(window, { openTypist: open, saveDrafts });
