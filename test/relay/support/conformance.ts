// What a relay must do on any database.
import { randomBytes } from 'node:crypto';
import { afterEach, expect, test } from 'vitest';
import { type Relay, startRelay } from '../../../electron/relay/server.ts';
import type { Database } from '../../../electron/relay/store/database.ts';
import { DAY_MS, type Quotas } from '../../../electron/relay/store/store.ts';
import { fail, ok } from '../../../shared/base/result.ts';
import { MAX_BLOB_BYTES } from '../../../shared/relay/protocol.ts';
import { signRecord } from '../../../shared/relay/signing.ts';
import { closeClients, connectTo, join, newRoom, newSigner } from './members.ts';

const DONE = ok(undefined);

interface World {
  /** Ports: of the same relay, or of two that share the database. */
  readonly a: number;
  readonly b: number;
  passDays(days: number): Promise<void>;
  moveClock(days: number): Promise<void>;
  rows(): Promise<number>;
}

/** `open` gives one or two connections to a new, empty database. */
export function conformanceTests(open: () => Promise<readonly [Database, Database?]>): void {
  const relays: Relay[] = [];
  afterEach(async () => {
    closeClients();
    await Promise.all(relays.splice(0).map((relay) => relay.close()));
  });

  const start = async (quotas: Partial<Quotas> = {}): Promise<World> => {
    let now = Date.UTC(2030, 0, 1);
    const serve = async (store: Database): Promise<Relay> => {
      const relay = await startRelay({
        host: '127.0.0.1',
        port: 0,
        app: null,
        store,
        quotas,
        now: () => now,
      });
      relays.push(relay);
      return relay;
    };
    const [store, second] = await open();
    const relay = await serve(store);
    const all = 'SELECT room FROM quorum_records UNION ALL SELECT room FROM quorum_blobs';
    const moveClock = (days: number): Promise<void> => {
      now += days * DAY_MS;
      return relay.maintain();
    };
    return {
      a: relay.port,
      b: (second ? await serve(second) : relay).port,
      moveClock,
      async passDays(days) {
        for (let day = 0; day < days; day += 1) await moveClock(1);
      },
      rows: async () => (await store.read((tx) => tx.query(all))).length,
    };
  };

  test('keeps records for a later reader, stores a repeat once, and resumes from a cursor', async () => {
    const { a, b } = await start();
    const room = newRoom();
    const host = await join(a, room);
    expect(await host.write('one')).toEqual(DONE);
    const { cursor } = host;
    for (const text of ['two', 'one']) expect(await host.write(text)).toEqual(DONE);
    host.client.close();
    const guest = await join(b, room, { signer: room.reader, policy: null });
    expect(guest).toMatchObject({ texts: ['one', 'two'], events: ['policy 1', 'reader'] });
    expect(await join(b, room, { cursor })).toMatchObject({ texts: ['two'], events: ['writer'] });
  });

  test('gives concurrent writers and late joiners one order, each record before its acknowledgement', async () => {
    const { a, b } = await start();
    const room = newRoom();
    const writers = await Promise.all([a, b, b].map((port) => join(port, room)));
    const writes = writers.flatMap((writer, id) =>
      Array.from({ length: 180 }, async (_, n) => {
        const text = `${id} ${n}`.padEnd(n % 30 === 0 ? 6_000 : 0);
        return (await writer.write(text)).ok && writer.texts.includes(text);
      }),
    );
    await writes[50];
    const late = await join(a, room);
    expect(await Promise.all(writes)).not.toContain(false);
    const { texts } = await join(b, room);
    expect(new Set(texts).size).toBe(540);
    for (const member of [...writers, late]) await expect.poll(() => member.texts).toEqual(texts);
  });

  test('carries records of megabytes', async () => {
    const { a, b } = await start();
    const room = newRoom();
    const host = await join(a, room);
    const texts = [randomBytes(2_000_000).toString('hex'), 'small', randomBytes(400_000).toString('hex')];
    for (const text of texts) await host.write(text);
    expect((await join(b, room)).texts.join() === texts.join()).toBe(true);
  });

  test('a guest who comes before the room exists gets in when it does', async () => {
    const { a, b } = await start();
    const room = newRoom();
    const guest = await join(b, room, { policy: null });
    expect(guest.events).toEqual(['unknown-room']);
    await (await join(a, room)).write('hello');
    await expect.poll(() => guest.texts).toEqual(['hello']);
  });

  test('a reader may add a small member record and nothing else', async () => {
    const { a, rows } = await start();
    const room = newRoom();
    const { subscription, write } = await join(a, room, { signer: room.reader });
    const card = (size: number) =>
      signRecord(room.reader, room.id, { kind: 'member', body: randomBytes(size) });
    expect(await write('mine')).toEqual(fail('forbidden'));
    expect(await subscription.append(room.update('replayed'))).toEqual(fail('forbidden'));
    expect(await subscription.putBlob('file', randomBytes(9))).toEqual(fail('forbidden'));
    expect(await subscription.deleteBlobs('')).toEqual(fail('forbidden'));
    expect(await subscription.append(card(5_000))).toEqual(fail('too-large'));
    expect(await subscription.append(card(100))).toEqual(DONE);
    expect(await rows()).toBe(1);
  });

  test('refuses altered records and policies, and keys that are not listed or not held', async () => {
    const { a } = await start();
    const room = newRoom();
    const stranger = newSigner();
    const { subscription, write } = await join(a, room);
    await write('private');
    const altered = { ...room.policy, version: 2, writers: [stranger.publicKey] };
    expect(await subscription.append({ ...room.update('a'), body: Buffer.from('b') })).toEqual(
      fail('bad-signature'),
    );
    expect(await subscription.append(newRoom().update('a', room.writer))).toEqual(fail('bad-signature'));
    expect(await subscription.append(room.update('a', room.reader))).toEqual(fail('forbidden'));
    expect(await subscription.setPolicy(altered)).toEqual(fail('bad-signature'));
    expect(await subscription.setPolicy(newRoom().revise({}))).toEqual(fail('bad-signature'));
    expect(await join(a, room, { signer: stranger })).toMatchObject({ texts: [], events: ['forbidden'] });
    expect((await join(a, room, { signer: stranger, policy: altered })).events).toEqual(['bad-signature']);
    const borrowed = { ...stranger, publicKey: room.writer.publicKey };
    expect((await join(a, room, { signer: borrowed })).events).toEqual(['bad-signature']);
  });

  test('a new policy stops a writer at once, tells them, and cannot be rolled back', async () => {
    const { a, b } = await start();
    const room = newRoom();
    const { subscription } = await join(a, room, { signer: room.reader });
    const removed = await join(b, room);
    const sealed = room.revise({ writers: [], readers: [room.reader.publicKey, room.writer.publicKey] });
    for (const policy of [sealed, sealed]) expect(await subscription.setPolicy(policy)).toEqual(DONE);
    expect(await removed.write('late')).toEqual(fail('forbidden'));
    for (const policy of [room.policy, room.revise({})])
      expect(await subscription.setPolicy(policy)).toEqual(fail('stale-policy'));
    await subscription.setPolicy(room.revise({ version: 3, writers: [] }));
    await expect.poll(() => removed.events.slice(-2)).toEqual(['policy 3', 'forbidden']);
    expect((await join(b, room)).events).toEqual(['policy 3', 'forbidden']);
  });

  test('a deleted room is erased, and members cannot refill it', async () => {
    const { a, b, rows } = await start();
    const room = newRoom();
    const host = await join(a, room);
    await host.write('one');
    await host.subscription.putBlob('file', randomBytes(9));
    expect(await rows()).toBe(2);
    expect(await host.subscription.setPolicy(room.revise({ deleted: true }))).toEqual(DONE);
    expect(await rows()).toBe(0);
    expect((await join(b, room)).events).toEqual(['policy 2', 'deleted']);
  });

  test('a snapshot replaces what it covers, which stays as history for 30 days', async () => {
    const { a, b, passDays } = await start();
    const room = newRoom();
    const host = await join(a, room);
    await host.subscription.append(
      signRecord(room.writer, room.id, { kind: 'member', body: Buffer.from('card') }),
    );
    await host.write('old');
    const { cursor } = host;
    await host.write('concurrent');
    expect(await host.subscription.append(room.snapshot('all', { ...cursor, seq: 3 }))).toEqual(
      fail('stale-cursor'),
    );
    expect(await host.subscription.append(room.snapshot('all', cursor))).toEqual(DONE);
    const current = ['card', 'concurrent', 'all'];
    expect((await join(b, room)).texts).toEqual(current);
    await passDays(29);
    expect((await join(b, room, { history: true })).texts).toEqual(['card', 'old', 'concurrent', 'all']);
    await passDays(2);
    expect(await join(b, room, { history: true, cursor })).toMatchObject({
      texts: current,
      events: ['reset', 'writer'],
    });
  });

  test('gives a reader no records that a snapshot has replaced', async () => {
    const { a } = await start();
    const room = newRoom();
    const host = await join(a, room);
    await host.write('secret');
    await host.subscription.append(room.snapshot('all', host.cursor));
    expect((await join(a, room, { signer: room.reader, history: true })).texts).toEqual(['all']);
  });

  test('after a year, erases closed rooms, and open ones only while storage is short, the oldest first', async () => {
    const { a, passDays, rows } = await start({ totalBytes: 100_000 });
    const [oldest, old, closed, used] = [newRoom(), newRoom(), newRoom(), newRoom()];
    const active = await join(a, used);
    for (const room of [oldest, old, closed]) {
      const member = await join(active.client, room);
      await member.write('x'.repeat(20_000));
      if (room === closed) await member.subscription.setPolicy(room.revise({ writers: [] }));
      member.subscription.close();
      await active.write(room.id);
      await passDays(1);
    }
    expect(await rows()).toBe(6);
    await passDays(366);
    expect(await rows()).toBe(5);
    await active.write('y'.repeat(45_000));
    await passDays(1);
    expect([(await join(a, oldest)).texts.length, (await join(a, old)).texts.length]).toEqual([0, 1]);
  });

  test('with a retention period, erases a room without subscribers, and keeps one that has any', async () => {
    const { a, passDays, rows } = await start({ retentionDays: 30 });
    const [unused, used] = [newRoom(), newRoom()];
    const gone = await join(a, unused);
    await gone.write('unused');
    gone.subscription.close();
    await (await join(gone.client, used)).write('used');
    await passDays(29);
    expect(await rows()).toBe(2);
    await passDays(2);
    expect((await join(a, used)).texts).toEqual(['used']);
    expect(await join(a, unused, { cursor: gone.cursor })).toMatchObject({
      texts: [],
      events: ['reset', 'writer'],
    });
  });

  test('erases nothing while its clock is years ahead, or after the correction', async () => {
    const { a, passDays, moveClock, rows } = await start({ retentionDays: 365 });
    const member = await join(a, newRoom());
    await member.write('kept');
    member.subscription.close();
    await join(member.client, newRoom());
    await passDays(1);
    await moveClock(3_650);
    await passDays(20);
    await moveClock(-3_650);
    expect(await rows()).toBe(1);
  });

  test('over its quota a room refuses files first, then changes, and a snapshot frees it', async () => {
    const { a } = await start({ roomBytes: 100_000 });
    const room = newRoom();
    const host = await join(a, room);
    expect(await host.subscription.putBlob('file', randomBytes(95_000))).toEqual(fail('room-quota'));
    for (const letter of 'abc') {
      expect(await host.write(letter.repeat(98_000))).toEqual(DONE);
      expect(await host.write('z'.repeat(2_000))).toEqual(fail('room-quota'));
      expect(await host.subscription.append(room.snapshot(letter.toUpperCase(), host.cursor))).toEqual(DONE);
    }
    expect((await join(a, room, { history: true })).texts.map(([first]) => first)).toEqual(['B', 'c', 'C']);
  });

  test('a full relay refuses changes and new rooms, but serves reads and takes a new policy', async () => {
    const { a } = await start({ totalBytes: 100_000 });
    const room = newRoom();
    const host = await join(a, room);
    expect(await host.write('a'.repeat(99_000))).toEqual(DONE);
    expect(await host.write('b')).toEqual(fail('storage-full'));
    expect((await join(a, newRoom())).events).toEqual(['storage-full']);
    expect((await join(a, room)).texts).toHaveLength(1);
    expect(await host.subscription.setPolicy(room.revise({ data: randomBytes(2_000) }))).toEqual(DONE);
    const ready = await fetch(`http://127.0.0.1:${a}/ready`);
    expect([ready.status, await ready.json()]).toMatchObject([200, { ready: true, full: true }]);
  });

  test('stores, lists and deletes blobs within their room', async () => {
    const { a, b } = await start({ roomBytes: 2_000_000 });
    const room = newRoom();
    const writer = (await join(a, room)).subscription;
    const reader = (await join(b, room, { signer: room.reader })).subscription;
    const body = randomBytes(MAX_BLOB_BYTES);
    for (const name of ['a_.0', 'a_.0']) expect(await writer.putBlob(name, body)).toEqual(DONE);
    for (const name of ['ab.0', 'A_.0']) expect(await writer.putBlob(name, new Uint8Array())).toEqual(DONE);
    const got = await reader.getBlob('a_.0');
    expect(got.ok && body.equals(got.value)).toBe(true);
    expect(await (await join(b, newRoom())).subscription.getBlob('a_.0')).toEqual(fail('not-found'));
    expect(await writer.putBlob('next', body)).toEqual(fail('room-quota'));
    expect(await writer.deleteBlobs('a_')).toEqual(DONE);
    expect(await reader.listBlobs('')).toEqual(ok(['A_.0', 'ab.0']));
    expect(await writer.putBlob('next', body)).toEqual(DONE);
  });

  test('forwards ephemeral messages to the room or one peer, and stores none', async () => {
    const { a, b, rows } = await start();
    const room = newRoom();
    const sender = await join(a, room, { signer: room.reader });
    const [first, second, outsider] = await Promise.all([join(b, room), join(b, room), join(b, newRoom())]);
    const long = 'x'.repeat(30_000);
    const { status } = first.client;
    sender.subscription.sendEphemeral(Buffer.from('direct'), status.state === 'online' ? status.peer : '');
    sender.subscription.sendEphemeral(Buffer.from(long));
    sender.subscription.close();
    await expect.poll(() => first.events).toEqual(['writer', 'reader: direct', `reader: ${long}`, 'left']);
    await expect.poll(() => second.events).toEqual(['writer', `reader: ${long}`, 'left']);
    expect([outsider.events, await rows()]).toEqual([['writer'], 0]);
  });

  test('one socket carries many rooms', async () => {
    const { a } = await start();
    const client = connectTo(a);
    const members = await Promise.all(Array.from({ length: 60 }, () => join(client, newRoom())));
    await Promise.all(members.map((member, n) => member.write(`room ${n}`)));
    expect(members.map(({ texts }) => texts)).toEqual(members.map((_, n) => [`room ${n}`]));
    expect(await (await fetch(`http://127.0.0.1:${a}/ready`)).json()).toEqual({
      ready: true,
      durable: true,
      connections: 1,
      full: false,
    });
  });
}
