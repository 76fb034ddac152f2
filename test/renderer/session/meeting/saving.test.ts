import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import * as Y from 'yjs';
import { editStored } from '../../../../renderer/session/library/edit-stored.ts';
import { guardWindow } from '../../../../renderer/session/meeting/saving/unsaved-guard.ts';
import { replayJournals } from '../../../../renderer/storage/log/unload-journal.ts';
import { drafts } from '../../../../renderer/stores/drafts.ts';
import { createDraft } from '../../../../renderer/ui/editing/draft.ts';
import { editMeta } from '../../../../shared/doc/commands/meeting.ts';
import { markAsTyping } from '../../../../shared/text/crdt/write/context.ts';
import { refuseWrites } from '../../storage/test-db.ts';
import { ME, newId, startTestSession, testPage } from '../test-session.ts';

let page: ReturnType<typeof testPage>;
beforeEach(() => {
  page = testPage();
});

async function titleField(autosave: boolean) {
  const session = await startTestSession();
  guardWindow(session.host, session.library.failures);
  const open = await session.open();
  const title = () => open.meeting.getState().meta.title;
  const onCommit = (text: string) => editMeta(open.doc, { title: text });
  const draft = createDraft(() => ({ value: title(), onCommit, autosave, history: open.undo }));
  onTestFinished(draft.cancel);
  const typeAndPause = (text: string) => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    draft.type(text);
    vi.advanceTimersByTime(1_000);
    vi.useRealTimers();
  };
  return { ...session, ...open, title, draft, typeAndPause };
}

describe('a text field', () => {
  test('is saved in pauses, and undone in one step', async () => {
    const { title, draft, typeAndPause, undo } = await titleField(true);
    typeAndPause('Bud');
    expect([title(), drafts.getState()]).toEqual(['Bud', []]);
    typeAndPause('');
    expect(title()).toBe('Bud');
    typeAndPause('Budget');
    draft.type('Budget 2027 ');
    draft.commit();
    expect(title()).toBe('Budget 2027');
    expect([undo.undo(), title(), undo.undo()]).toEqual([true, 'Planning', false]);
  });

  test.each(['Escape', 'retyping'])('leaves nothing to undo or redo after %s', async (way) => {
    const { title, draft, typeAndPause, undo } = await titleField(true);
    typeAndPause('Bud');
    typeAndPause('Budget');
    if (way === 'Escape') draft.cancel();
    else typeAndPause('Planning');
    expect(title()).toBe('Planning');
    expect(undo.state.getState()).toEqual({ canUndo: false, canRedo: false });
  });

  test('is stored before the window closes', async () => {
    const { draft, host, library, id } = await titleField(true);
    draft.type('Budget');
    expect(host.told).toEqual([true]);
    expect(await host.closing()).toBe(true);
    expect((await library.read(id)).meta.title).toBe('Budget');
  });
});

test('a half-typed value takes no effect, and closing asks', async () => {
  const { title, draft, typeAndPause, host } = await titleField(false);
  typeAndPause('4');
  page.hide();
  expect([await host.closing(), title(), host.told]).toEqual([false, 'Planning', [true]]);
  draft.type('45');
  draft.commit();
  expect([await host.closing(), title()]).toEqual([true, '45']);
});

test('a closed meeting that cannot be saved is reported, and holds the window', async () => {
  const { library, host, now, id } = await startTestSession();
  guardWindow(host, library.failures);
  const allow = refuseWrites('QuotaExceededError');
  await editStored({ library, now, newId, me: ME })(
    id,
    (doc) => {
      editMeta(doc, { title: 'From the task report' });
      return true;
    },
    'correction',
  );
  expect(library.failures.store.getState()).toMatchObject([{ problem: { code: 'disk-full' } }]);
  expect([host.told, await host.closing()]).toEqual([[true], false]);
  allow();
  expect([await host.closing(), host.told]).toEqual([true, [true, false]]);
  expect((await library.read(id)).meta.title).toBe('From the task report');
});

function stubLocalStorage(): Record<string, string> {
  const entries: Record<string, string> = Object.create({
    getItem: (key: string) => entries[key] ?? null,
    setItem: (key: string, value: string) => Reflect.set(entries, key, value),
    removeItem: (key: string) => delete entries[key],
  });
  vi.stubGlobal('localStorage', entries);
  Object.assign(window, { localStorage: entries });
  return entries;
}

test('what the database had not taken when the page went is there at the next start', async () => {
  const entries = stubLocalStorage();
  const { draft, db, library, id, now, saving } = await titleField(true);
  const allow = refuseWrites('AbortError');
  draft.type('Budget');
  window.dispatchEvent(new Event('pagehide'));
  await vi.waitUntil(() => saving.getState().state === 'failed');
  allow();
  entries[`quorum.unsaved:${db.name}:damaged`] = JSON.stringify([id, 1, 'AAA=']);

  expect((await library.read(id)).meta.title).toBe('Planning');
  await replayJournals(db, now());
  expect((await library.read(id)).meta.title).toBe('Budget');
  expect(Object.keys(entries)).toEqual([]);
});

test('typing that leaves the page no time to save goes to the journal each second, until it is stored', async () => {
  const entries = stubLocalStorage();
  const { doc, host } = await titleField(true);
  await host.closing();
  const clock = vi.spyOn(performance, 'now');
  onTestFinished(() => clock.mockRestore());
  const journalled = [0, 500, 1_000, 1_500, 2_000].map((ms) => {
    clock.mockReturnValue(ms);
    doc.transact((transaction) => {
      markAsTyping(transaction);
      editMeta(doc, { title: `After ${ms} ms` });
    });
    return Object.values(entries).map((entry) =>
      atob(JSON.parse(entry)[2])
        .match(/After \d+/g)
        ?.at(-1),
    )[0];
  });
  expect(journalled).toEqual([undefined, undefined, 'After 1000', 'After 1000', 'After 2000']);
  await host.closing();
  expect(Object.keys(entries)).toEqual([]);
});

describe('what somebody else wrote a moment ago', () => {
  async function receive() {
    const session = await titleField(true);
    await session.host.closing();
    const theirs = new Y.Doc();
    Y.applyUpdate(theirs, Y.encodeStateAsUpdate(session.doc));
    editMeta(theirs, { title: 'From Ben' });
    Y.applyUpdate(session.doc, Y.encodeStateAsUpdate(theirs), 'peer');
    return session;
  }

  test('is stored before the window closes', async () => {
    const { host, library, id } = await receive();
    expect(await host.closing()).toBe(true);
    expect((await library.read(id)).meta.title).toBe('From Ben');
  });

  test('is there at the next start when the page went without warning', async () => {
    const entries = stubLocalStorage();
    const { db, library, id, now, saving } = await receive();
    const allow = refuseWrites('AbortError');
    window.dispatchEvent(new Event('pagehide'));
    await vi.waitUntil(() => saving.getState().state === 'failed');
    allow();
    await replayJournals(db, now());
    expect([(await library.read(id)).meta.title, Object.keys(entries)]).toEqual(['From Ben', []]);
  });

  test('leaves no journal behind once it is stored', async () => {
    const entries = stubLocalStorage();
    const { host } = await receive();
    page.hide();
    expect(Object.keys(entries)).toHaveLength(1);
    await host.closing();
    expect(Object.keys(entries)).toEqual([]);
  });
});
