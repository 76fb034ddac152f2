import { beforeEach, expect, test } from 'vitest';
import { createStore } from 'zustand/vanilla';
import { hasMinutesToPublish } from '../../../renderer/session/meeting/run/publisher.ts';
import type { Room } from '../../../renderer/session/sync-types.ts';
import { publishMinutes } from '../../../shared/doc/commands/publish.ts';
import { readRecord, writeRecord } from '../../../shared/doc/record.ts';
import { publicationOf } from '../../../shared/publish/published.ts';
import { startDesk, weekly } from './series/desk.ts';
import { newId, testPage } from './test-session.ts';

beforeEach(() => void testPage());

test('only an ended, unpublished meeting is typeset ahead, and not for its readers', async () => {
  const desk = await startDesk('2026-10-27');
  const open = await desk.open(await desk.library.create((doc) => writeRecord(doc, weekly('2026-10-27'))));
  const invite = { secret: new Uint8Array(32), meeting: open.id, title: '', relays: [] };
  const isDue = (joined?: Partial<Room>): boolean => {
    const room = joined ? { invite, joinedAt: desk.services.now(), offline: true, ...joined } : null;
    const sync = { ...open.sync, room: createStore(() => ({ room })) };
    return hasMinutesToPublish({ ...open, sync }, desk.services);
  };
  desk.start(open);
  expect(isDue()).toBe(false);
  desk.end(open);
  expect([isDue(), isDue({})]).toEqual([true, true]);
  expect(isDue({ guest: true })).toBe(false);
  expect(isDue({ invite: { ...invite, writeKey: invite.secret } })).toBe(false);
  publishMinutes(open.doc, newId, {
    at: desk.services.now(),
    by: '',
    ...publicationOf(readRecord(open.doc)),
  });
  expect(isDue()).toBe(false);
});
