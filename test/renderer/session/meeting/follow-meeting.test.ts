import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { NO_ROOM } from '../../../../renderer/session/library/rooms/room-memory.ts';
import {
  type FollowedMeeting,
  followMeeting,
} from '../../../../renderer/session/meeting/run/follow-meeting.ts';
import { answerTimers } from '../../../../renderer/session/meeting/run/timer-line.ts';
import { editMeta } from '../../../../shared/doc/commands/meeting.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { startTestSession, type TestSession, testPage } from '../test-session.ts';

const NOON = 1_773_144_000_000 as Instant;

beforeEach(() => {
  testPage();
});

async function follow({ library, id }: TestSession): Promise<FollowedMeeting> {
  const followed = await followMeeting({ library, now: () => NOON }, id);
  if (!followed.ok) throw new Error(followed.error.message);
  onTestFinished(() => followed.value.dispose());
  return followed.value;
}

describe('a window that only shows a meeting', () => {
  test('shows what the window writes in which it is open, and writes nothing itself', async () => {
    const session = await startTestSession();
    const followed = await follow(session);
    expect(followed.meeting.getState().meta.title).toBe('Planning');
    const rows = await session.db.updates.count();
    expect(rows).toBe(1);

    const open = await session.open();
    editMeta(open.doc, { title: 'Spring review' });
    await vi.waitUntil(() => followed.meeting.getState().meta.title === 'Spring review');
    await vi.waitUntil(() => open.saving.getState().state === 'saved');
    // The meeting; the edit with who made it.
    expect(await session.db.updates.count()).toBe(2);
  });

  test('goes by the time of the room, which the other window knows', async () => {
    const session = await startTestSession();
    const { line } = await follow(session);
    expect(line.now()).toBe(NOON);
    onTestFinished(
      answerTimers(session.id, { offsetMs: () => -90_000, canControl: () => false, onNext: () => {} }),
    );
    await vi.waitUntil(() => line.heard.getState().heard === true);
    expect(line.now()).toBe(NOON - 90_000);
    expect(line.heard.getState().canControl).toBe(false);
  });

  test('notices that the meeting was shared since', async () => {
    const session = await startTestSession();
    const { room } = await follow(session);
    const invite = { secret: new Uint8Array(32), meeting: session.id, title: '', relays: [] };
    const kept = { ...NO_ROOM, room: { invite, joinedAt: NOON, offline: false } };
    await session.library.settings.put(`room:${session.id}`, kept);
    await vi.waitUntil(() => room.getState().isShared);
  });

  test('asks the other window to move on, from the item that it shows', async () => {
    const session = await startTestSession();
    const asked: unknown[] = [];
    onTestFinished(
      answerTimers(session.id, {
        offsetMs: () => 0,
        canControl: () => true,
        onNext: (from) => asked.push(from),
      }),
    );
    const { line } = await follow(session);
    line.next('a' as ItemId);
    await vi.waitUntil(() => asked.length > 0);
    expect(asked).toEqual(['a']);
  });
});
