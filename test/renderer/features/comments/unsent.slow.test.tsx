// @vitest-environment happy-dom
// What becomes of comments, sent and unsent, when what they are about is deleted or erased.

import type { ReactNode } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, test, vi } from 'vitest';
import { CommentsDialog } from '../../../../renderer/features/comments/comments-dialog.tsx';
import { CommentsProvider } from '../../../../renderer/features/comments/comments-provider.tsx';
import { EraseDialog } from '../../../../renderer/features/erase/erase-dialog.tsx';
import { MeetingProvider } from '../../../../renderer/session/meeting/meeting-context.tsx';
import { ServicesProvider } from '../../../../renderer/session/services.tsx';
import { readEntry, writeEntry } from '../../../../renderer/storage/kept-entries.ts';
import { entriesKey, restoreEntries } from '../../../../renderer/storage/stored-entries.ts';
import { ToastProvider } from '../../../../renderer/ui/overlays/toast.tsx';
import { commentOnPassage, markThread, removeComment } from '../../../../shared/doc/commands/comments.ts';
import { removeItem } from '../../../../shared/doc/commands/items.ts';
import { selectWords } from '../../../../shared/doc/comments/anchors.ts';
import { readThreads } from '../../../../shared/doc/comments/read-threads.ts';
import { eraseDeletedText } from '../../../../shared/doc/erase.ts';
import { writeRecord } from '../../../../shared/doc/record.ts';
import { itemText } from '../../../../shared/doc/texts.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { present } from '../../../shared/doc/peers.ts';
import { action } from '../../../shared/publish/sample-record.ts';
import { NEWS, startDesk, weekly } from '../../session/series/desk.ts';

const ID = 'first' as MeetingId;
const NEW = `comment-${NEWS}-minutes`;
const SOON = { interval: 10 };

const says = (words: RegExp) => expect.poll(() => document.body.textContent, SOON).toMatch(words);
const formWith = (text: string) =>
  vi.waitUntil(
    () =>
      [...document.querySelectorAll('textarea')]
        .find(({ value }) => value === text)
        ?.closest('[data-own-keys]'),
    SOON,
  );
const send = async (text: string) => present((await formWith(text)).querySelector('button')).click();

async function meeting() {
  const desk = await startDesk('2026-10-27');
  const { services } = desk;
  onTestFinished(() => localStorage.clear());
  const record = weekly('2026-10-27', {}, [action('pay', 'Use hunter2 now')]);
  await desk.library.create((doc) => writeRecord(doc, record), { id: ID });
  const open = await desk.open(ID);
  const { doc } = open;
  const words = present(selectWords(present(itemText(doc, NEWS, 'minutes')), [[0, 0, 11]]));
  const signature = { by: services.me.name, at: services.now() };
  const comment = () => commentOnPassage(doc, services.newId, words, { ...signature, text: 'Why?' });
  const show = (view: ReactNode): void => {
    const root = createRoot(document.body.appendChild(document.createElement('div')));
    onTestFinished(() => root.unmount());
    root.render(
      <ServicesProvider
        services={{
          ...services,
          suggests: false,
          zoneChoice: 'own',
          chooseZone: () => {},
          chooseName: () => {},
        }}
      >
        <ToastProvider>
          <MeetingProvider open={open}>
            <CommentsProvider>{view}</CommentsProvider>
          </MeetingProvider>
        </ToastProvider>
      </ServicesProvider>,
    );
  };
  const said = () => readThreads(doc).map(({ first, rest }) => [first, ...rest].map(({ text }) => text));
  return { db: desk.db, services, open, doc, words, signature, comment, show, said };
}

test.each(['reply-', ''])(
  'a draft in "%sID" outlasts its comment, and is sent as a reply',
  async (prefix) => {
    const { doc, comment, show, said } = await meeting();
    const id = comment();
    writeEntry(ID, prefix + id, ['Half']);
    show(<CommentsDialog onClose={() => {}} />);
    await formWith('Half');
    removeComment(doc, id);
    await says(/unsent comment is kept/);
    await says(/This comment was deleted/);
    await send('Half');
    expect([said(), readEntry(ID, prefix + id)]).toEqual([[['', 'Half']], []]);
  },
);

test('a reply that is being written stays in sight when somebody resolves its thread', async () => {
  const { services, doc, signature, comment, show, said } = await meeting();
  const id = comment();
  writeEntry(ID, `reply-${id}`, ['Half']);
  show(<CommentsDialog onClose={() => {}} />);
  markThread(doc, services.newId, id, 'resolve', signature);
  await says(/1 resolved comment/);
  await send('Half');
  expect(said()).toEqual([['Why?', '', 'Half']]);
});

test('a new comment outlasts its item, and an erasure takes only the words that it quotes', async () => {
  const { services, open, doc, words, show, said } = await meeting();
  writeEntry(ID, NEW, ['Half']);
  writeEntry(ID, `${NEW}-words`, [JSON.stringify(words)]);
  writeEntry(ID, `${NEW}-replacement`, ['Avoid hunter2']);
  const erase = () => {
    eraseDeletedText(doc, services.now());
    return open.versions.erased();
  };
  await erase();
  show(<CommentsDialog onClose={() => {}} />);
  await says(/Use hunter2/);
  removeItem(doc, NEWS);
  await says(/unsent comment is kept/);
  await erase();
  expect(JSON.stringify(Object.values(localStorage))).not.toMatch(/hunter2/);
  await expect.poll(() => document.body.innerHTML, SOON).not.toMatch(/hunter2/);
  await send('Half');
  expect([said(), readThreads(doc)[0]?.first.replacement]).toEqual([[['Half']], 'Avoid […]']);
});

test('the erase dialog counts the threads that go with deleted items', async () => {
  const { doc, comment, show } = await meeting();
  comment();
  comment();
  show(<EraseDialog onClose={() => {}} />);
  await says(/erased for good/);
  expect(document.body.textContent).not.toMatch(/thread/);
  removeItem(doc, NEWS);
  await says(/2 comment threads on deleted/);
});

test('an erasure holds in drafts that a crash has set back, and later drafts stay', async () => {
  const { db, services, open, doc, words } = await meeting();
  writeEntry(ID, `${NEW}-words`, [JSON.stringify(words)]);
  writeEntry(ID, 'reply-sent', ['It is hunter2']);
  writeEntry(ID, NEW, ['Half hunter2']);
  const onDisk = Object.entries(localStorage);
  writeEntry(ID, NEW, ['Half']);
  writeEntry(ID, 'reply-sent', []);
  removeItem(doc, NEWS);
  eraseDeletedText(doc, services.now());
  await open.versions.erased();
  localStorage.clear();
  for (const [key, value] of onDisk) localStorage.setItem(key, value);
  await restoreEntries(db);
  expect(JSON.stringify(Object.values(localStorage))).not.toMatch(/hunter2/);
  writeEntry(ID, 'reply-later', ['Later']);
  await restoreEntries(db);
  expect([readEntry(ID, NEW), readEntry(ID, 'reply-later')]).toEqual([['Half'], ['Later']]);
});

test('a draft that localStorage had not written before a crash comes back, and goes with its meeting', async () => {
  const { db, services } = await meeting();
  const stored = () => db.settings.get(entriesKey(ID));
  writeEntry(ID, NEW, ['Half']);
  await expect.poll(stored, SOON).toBeDefined();
  localStorage.clear();
  await restoreEntries(db);
  expect(readEntry(ID, NEW)).toEqual(['Half']);
  await services.library.purge(ID);
  expect([await stored(), localStorage.length]).toEqual([undefined, 0]);
});

test.each([
  ['cuts a quotation that an erasure in 0.6.0 has missed', false],
  ['keeps a quotation from after the last erasure', true],
])('opening a meeting %s', async (_, hasFollowed) => {
  const { db, services, open, doc, words } = await meeting();
  removeItem(doc, NEWS);
  eraseDeletedText(doc, services.now());
  await open.versions.erased();
  writeEntry(ID, `${NEW}-words`, [JSON.stringify(words)]);
  await (hasFollowed ? db.meetings.update(ID, { erasures: 0 }) : db.settings.delete(entriesKey(ID)));
  const again = await services.library.open(ID);
  await present(again.ok ? again.value : null).close();
  expect(readEntry(ID, `${NEW}-words`).join().includes('hunter2')).toBe(hasFollowed);
});
