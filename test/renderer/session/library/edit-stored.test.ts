import { beforeEach, describe, expect, test, vi } from 'vitest';
import type * as Y from 'yjs';
import { editStored } from '../../../../renderer/session/library/edit-stored.ts';
import { editAction } from '../../../../shared/doc/commands/actions.ts';
import { addBlock } from '../../../../shared/doc/commands/blocks.ts';
import { addDay } from '../../../../shared/doc/commands/days.ts';
import { addItem } from '../../../../shared/doc/commands/items.ts';
import { editMeta } from '../../../../shared/doc/commands/meeting.ts';
import { metaOf, SCHEMA_VERSION } from '../../../../shared/doc/schema.ts';
import { fixNumbers, sentNumbersOf } from '../../../../shared/doc/sent-numbers.ts';
import { itemText, writeRichText } from '../../../../shared/doc/texts.ts';
import { readWriters } from '../../../../shared/doc/writers.ts';
import type { ActionId, ItemId, MeetingId } from '../../../../shared/domain/ids.ts';
import { lineName } from '../../../../shared/domain/registers/line-numbers.ts';
import type { MeetingRegister } from '../../../../shared/domain/registers/register-lines.ts';
import { readSetting } from '../../../../shared/settings/settings.ts';
import { date, present } from '../../../shared/doc/peers.ts';
import { action, doc as text } from '../../../shared/publish/sample-record.ts';
import { toXml } from '../../../shared/text/to-xml.ts';
import { refuseWrites } from '../../storage/test-db.ts';
import { ME, newId, startTestSession, type TestSession, testPage } from '../test-session.ts';

const BOOK = 'book' as ActionId;

beforeEach(() => {
  testPage();
});

/** A stored meeting with one action item, and its register as the report sees it. */
async function withAction() {
  const session = await startTestSession();
  const open = await session.open();
  const block = addBlock(open.doc, newId, addDay(open.doc, newId, { date: date('2026-03-10') }), {});
  const item = present(addItem(open.doc, newId, present(block), { title: 'Load test' }));
  writeRichText(present(itemText(open.doc, item, 'minutes')), text(action('book', 'Book the test')));
  await open.dispose();
  let registers: readonly MeetingRegister[] = [];
  session.library.watchRegisters((all) => {
    registers = all.registers;
  });
  const status = () => registers.flatMap(({ actions }) => actions).find(({ id }) => id === BOOK)?.status;
  await vi.waitUntil(() => status() !== undefined);
  return { ...session, item, status };
}

const finish = ({ library, now, id }: TestSession, item: ItemId, meeting: MeetingId = id) =>
  editStored({ library, now, newId, me: ME })(meeting, (doc) =>
    editAction(doc, item, BOOK, { status: 'done' }),
  );

describe('an action item of a meeting that is not open', () => {
  test('is changed in its minutes and in the registers, in the name of who did it', async () => {
    const session = await withAction();
    expect(await finish(session, session.item)).toEqual({ ok: true, value: { shared: false } });
    await vi.waitUntil(() => session.status() === 'done');
    const { doc } = await session.open();
    expect(toXml(itemText(doc, session.item, 'minutes'))).toContain('status="done"');
    expect([...readWriters(doc).values()]).toContainEqual({ user: ME.user, name: ME.name });
  });

  test('is changed in another window that has it open, where nothing written meanwhile is lost', async () => {
    const session = await withAction();
    const other = await session.open();
    editMeta(other.doc, { title: 'Written meanwhile' });
    await finish(session, session.item);
    const minutes = () => toXml(itemText(other.doc, session.item, 'minutes'));
    await vi.waitUntil(() => minutes().includes('status="done"'));
    await other.dispose();
    expect((await session.open()).meeting.getState().meta.title).toBe('Written meanwhile');
  });

  test('of a room counts as a change that nobody else has', async () => {
    const session = await withAction();
    const { settings } = session.library;
    const invite = { secret: new Uint8Array(32), meeting: session.id, title: '', relays: [] };
    await settings.put(
      `room:${session.id}`,
      readSetting('room:', { room: { invite, joinedAt: 0, offline: true } }),
    );
    expect(await finish(session, session.item)).toEqual({ ok: true, value: { shared: true } });
    expect((await session.open()).sync.status.getState().unsent).toBe(1);
  });

  test('of a room is no unsynced change when an export only fixes its number, open or not', async () => {
    const session = await withAction();
    const invite = { secret: new Uint8Array(32), meeting: session.id, title: '', relays: [] };
    await session.library.settings.put(
      `room:${session.id}`,
      readSetting('room:', {
        room: { invite, joinedAt: 0, offline: true },
      }),
    );
    const fix = (line: string) => (doc: Y.Doc) =>
      fixNumbers(doc, new Map([[line, { number: 1 }]]), date('2026-03-10'), session.now());
    await editStored({ ...session, newId, me: ME })(session.id, fix(lineName('A', BOOK)));
    const open = await session.open();
    fix(lineName('D', 'other'))(open.doc);
    expect(sentNumbersOf(open.doc).size).toBe(2);
    expect(open.sync.status.getState().unsent).toBe(0);
  });

  test('stays as it is where nothing may be written, and the reason is said', async () => {
    const session = await withAction();
    const gone = await editStored({ ...session, newId, me: ME })(session.id, () => false);
    expect(gone).toEqual({ ok: false, error: 'Not changed: it is no longer in the minutes.' });
    const open = await session.open();
    open.doc.transact(() => metaOf(open.doc).set('schema', SCHEMA_VERSION + 1));
    await open.dispose();
    expect(await finish(session, session.item)).toMatchObject({
      error: expect.stringMatching(/newer Quorum/),
    });
    expect(await finish(session, session.item, 'unknown' as MeetingId)).toMatchObject({ ok: false });
    expect(session.status()).toBe('open');
  });

  test('that the disk refuses is kept, tried again, and not called saved', async () => {
    const session = await withAction();
    const allow = refuseWrites('QuotaExceededError');
    expect(await finish(session, session.item)).toMatchObject({
      error: expect.stringMatching(/disk is full/),
    });
    allow();
    const { doc } = await session.open();
    expect(toXml(itemText(doc, session.item, 'minutes'))).toContain('status="done"');
  });
});
