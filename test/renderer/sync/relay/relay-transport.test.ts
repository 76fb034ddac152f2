import { expect, onTestFinished, test, vi } from 'vitest';
import { Awareness } from 'y-protocols/awareness';
import * as Y from 'yjs';
import { writeHeartbeat } from '../../../../renderer/sync/relay/heartbeat.ts';
import type { Ephemeral } from '../../../../renderer/sync/relay/payloads.ts';
import { createRelayTransport } from '../../../../renderer/sync/relay/relay-transport.ts';
import type { RoomListener } from '../../../../renderer/sync/relay/room-log.ts';

const helloOf = (session: string) => ({ session, device: session }) as never;

/** Ana's transport in a large meeting. Ben only reads, and answers on his connection "new" while it is open and he knows hers. */
function watchReader() {
  vi.useFakeTimers();
  let listener: RoomListener = {};
  let isOpen = true;
  let knowsAna = true;
  const hear = (connection: string) => {
    const presence = writeHeartbeat({ state: {}, nextMs: 300_000, peerId: undefined, isReply: false });
    const heartbeat = { type: 'heartbeat', hello: helloOf('Ben'), presence, savedSeq: 0 } as const;
    listener.onEphemeral?.(heartbeat, connection, 'reader');
  };
  const log = {
    live: true,
    listen: (given: RoomListener) => {
      listener = given;
    },
    send: ({ type }: Ephemeral, to?: string) => {
      knowsAna ||= type === 'heartbeat' && to === 'new';
      if (type === 'receiptRequest' && to === 'new' && isOpen && knowsAna) setTimeout(hear, 10, to);
    },
  };
  const transport = createRelayTransport(
    { log, isOtherDisk: true, sentSeq: () => 0, savedSeq: () => 0, problem: () => null } as never,
    {
      hello: helloOf('Ana'),
      awareness: new Awareness(new Y.Doc()),
      crowd: { isLarge: () => true, isWriting: () => false },
      mesh: null,
      isUrgent: () => false,
    },
  );
  onTestFinished(() => {
    transport.dispose();
    vi.useRealTimers();
  });
  return {
    hear,
    displaceAna: () => {
      knowsAna = false;
    },
    close: (connection: string) => {
      isOpen &&= connection !== 'new';
      listener.onPeerLeft?.(connection);
    },
    present: () => {
      vi.advanceTimersByTime(1_000);
      return transport.state.getState().peers.map(({ hello }) => hello.session);
    },
  };
}

test.each(['old new', 'new old', 'old new old', 'new older old', 'older new old older'])(
  'a reader who reconnected is listed once until he leaves, with heartbeats arriving as: %s',
  (order) => {
    const { hear, close, present } = watchReader();
    for (const connection of order.split(' ')) hear(connection);
    expect(present()).toEqual(['Ben']);
    for (const connection of ['older', 'old']) close(connection);
    expect(present()).toEqual(['Ben']);
    close('new');
    expect(present()).toEqual([]);
  },
);

test('a reader who leaves is gone although the relay still holds his old connection', () => {
  const { hear, close, present } = watchReader();
  hear('old');
  hear('new');
  close('new');
  expect(present()).toEqual([]);
});

test('two readers find each other although each has heard the other’s old connection last', () => {
  const { hear, displaceAna, close, present } = watchReader();
  hear('new');
  hear('old');
  displaceAna();
  close('old');
  expect(present()).toEqual(['Ben']);
});
