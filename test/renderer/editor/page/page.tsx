// A page with one editor on one Y.Doc, for tests that play the other peer: `window.peer` reaches the document.
import { toXml } from '../../../shared/text/to-xml.ts';
import '../../../../renderer/ui/tokens.css';
import '../../../../renderer/ui/base.css';
import { StrictMode, useState } from 'react';
import { createRoot } from 'react-dom/client';
import * as Y from 'yjs';
import { loadMarkdownParser } from '../../../../renderer/editor/paste/markdown-parser.ts';
import { TextEditor } from '../../../../renderer/editor/text-editor.tsx';
import { clipboardText } from '../../../../renderer/features/plan/paste/clipboard-text.ts';
import { refusals } from '../../../../renderer/stores/refusals.ts';
import { NO_IMAGE, type TextImages, TextImagesProvider } from '../../../../renderer/ui/text/text-images.tsx';
import type { AttachmentId, PersonId } from '../../../../shared/domain/ids.ts';
import type { Person } from '../../../../shared/domain/meeting.ts';
import { BLANK_PERSON } from '../../../../shared/domain/people/blank-person.ts';
import type { CalendarDate } from '../../../../shared/domain/time.ts';

const doc = new Y.Doc();
const text = doc.getXmlFragment('minutes');
const other = doc.getXmlFragment('other');
const opened: string[] = [];
let count = 0;
const stored: number[][] = [];
const warnings: string[] = [];
const IMAGES: TextImages = {
  watch: (_id, onChange) => {
    onChange(NO_IMAGE);
    return () => {};
  },
  among: () => IMAGES,
  fetch: () => {},
  has: () => true,
  forCopy: () => [],
  open: () => {},
  keep: (files) =>
    Promise.all(
      files.map(async (file) => ({
        id: `file${stored.push([...new Uint8Array(await file.arrayBuffer())])}` as AttachmentId,
      })),
    ),
  warn: (warning) => warnings.push(warning),
};

declare global {
  interface Window {
    peer: {
      doc: Y.Doc;
      text: Y.XmlFragment;
      Y: typeof Y;
      toXml: typeof toXml;
      /** What Plan makes of a clipboard. */
      clipboardText: typeof clipboardText;
      refusal: () => unknown;
      opened: string[];
      /** The bytes of the stored images, and what was said of the others. */
      stored: number[][];
      warnings: string[];
      show: (which: Shown) => void;
    };
  }
}
type Shown = 'minutes' | 'other' | 'read-only' | 'nothing';

const person = (id: string, name: string): Person => ({
  id: id as PersonId,
  kind: 'attendee',
  name,
  ...BLANK_PERSON,
});
const PEOPLE = [person('p1', 'Mara Okafor'), person('p2', 'Jonas Lindqvist')];

const refusal = () => refusals.getState().limit;

function Page() {
  const [shown, setShown] = useState<Shown>('minutes');
  const [people, setPeople] = useState(PEOPLE);
  window.peer = { doc, text, Y, toXml, clipboardText, refusal, opened, stored, warnings, show: setShown };
  if (shown === 'nothing') return null;
  return (
    <TextEditor
      text={shown === 'other' ? other : text}
      label="Minutes"
      heading={<b>Minutes</b>}
      placeholder="Write here"
      people={people}
      toolbar
      readOnly={shown === 'read-only'}
      newId={() => `id${++count}`}
      addPerson={(name) => {
        const added = person(`p${people.length + 1}`, name);
        setPeople([...people, added]);
        return added.id;
      }}
      now={() => ({ date: '2026-12-17' as CalendarDate, time: '11:31' })}
      openLink={(url) => opened.push(url)}
      readTitle={async (url) => {
        if (url.includes('private')) throw new Error('The page did not say its title. It wants a sign-in.');
        return `The page ${new URL(url).pathname.slice(1)}`;
      }}
    />
  );
}

const root = document.getElementById('root');
void loadMarkdownParser().then(() => {
  if (root)
    createRoot(root).render(
      <StrictMode>
        <TextImagesProvider images={IMAGES}>
          <Page />
        </TextImagesProvider>
      </StrictMode>,
    );
});
