// People who type and erase through the real client, log and relay, on lines and a clock that the test controls.

import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, onTestFinished, vi } from 'vitest';
import { IN_MEMORY } from '../../../../electron/relay/store/sqlite.ts';
import { createDeviceKey, relayKeysOf } from '../../../../renderer/sync/relay/keys.ts';
import type { LogEntry } from '../../../../renderer/sync/relay/records.ts';
import { readUpdate } from '../../../../renderer/sync/validation/read-update.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { verifyAtOnce } from '../../../doubles/verify-at-once.ts';
import { present } from '../../../shared/doc/peers.ts';
import { seeded } from '../direct/mesh-world.ts';
import { type Build, TODAY } from './builds.ts';
import { createLine } from './line.ts';

const device = createDeviceKey(new Uint8Array(32).fill(1));
export const keys = relayKeysOf({ secret: new Uint8Array(32).fill(2), owner: device.publicKey });

export type Typists = Awaited<ReturnType<typeof startTypists>>;
export type Typist = Typists['people'][number];

/** Each person has a line of the minutes. A witness, who only reads, gets every record as soon as it is stored. */
export async function startTypists(apps: readonly Build[], { seed = 1, isUrgent = true } = {}) {
  let now = 0;
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'] });
  vi.spyOn(performance, 'now').mockImplementation(() => now);
  vi.spyOn(Math, 'random').mockImplementation(seeded(seed));
  verifyAtOnce();
  const database = TODAY.openSqliteStore(IN_MEMORY);
  const hub = TODAY.createSyncHub({ database, quotas: {}, now: Date.now }, TODAY.LIMITS);
  onTestFinished(async () => {
    await exchange();
    hub.close();
    await database.close();
    vi.useRealTimers().restoreAllMocks();
  });

  const scene = TODAY.createScene();
  const item = scene.item();
  for (const at of apps.keys()) TODAY.type(TODAY.itemText(scene.doc, item, 'minutes'), `Line ${at}: `);
  let clients = 0;

  function connect(app: Build) {
    const line = createLine(hub);
    const client = app.createRelayClient({
      address: 'ws://relay.test',
      openSocket: line.open,
      setTimer: (callback, ms) => {
        const timer = setTimeout(callback, ms);
        return () => clearTimeout(timer);
      },
      random: Math.random,
    });
    const doc = new app.Y.Doc();
    doc.clientID = ++clients;
    const log = app.openRoomLog({ client, keys, device }, null);
    const reader = app.readLog(doc, log, { cursor: null, coverage: app.createCoverage(), erasures: 0 });
    const minutes = () => present(app.itemText(doc, item, 'minutes'));
    return { app, line, client, doc, log, reader, minutes, lines: () => app.wordsOf(minutes()) };
  }

  const people = apps.map((app, at) => {
    const person = connect(app);
    const { doc, log, reader, minutes, lines } = person;
    app.Y.applyUpdate(doc, TODAY.Y.encodeStateAsUpdate(scene.doc));
    const sender = () => ({ user: `${at}`, name: `${at}` });
    return {
      ...person,
      writer: app.writeLog(log, reader, { doc, sender, isUrgent: () => isUrgent }),
      type: async (word: string): Promise<void> => {
        app.splice(minutes(), at, Number.POSITIVE_INFINITY, 0, `${word} `);
        await nextTurn();
      },
      erase: async (word: string): Promise<void> => {
        const row = lines().findIndex((text) => text.includes(word));
        app.splice(minutes(), row, present(lines()[row]).indexOf(word), word.length);
        app.eraseDeletedText(doc, (Date.UTC(2030, 0, 1) + now) as Instant);
        await nextTurn();
      },
    };
  });

  const witness = connect(TODAY);
  /** Stored records that could not be applied without a later one. */
  const gaps: LogEntry[] = [];
  witness.log.listen({
    onEntries: (entries) => {
      for (const entry of entries)
        if ('update' in entry && !witness.reader.coverage.has(present(readUpdate(entry.update))))
          gaps.push(entry);
    },
  });

  /** Lets messages cross these people's lines and the witness's, in both directions, until no more follow. */
  async function exchange(...who: readonly Pick<typeof witness, 'line'>[]): Promise<void> {
    const lines = [witness, ...who].map(({ line }) => line);
    // The relay's database takes some turns of the event loop to answer.
    for (let quiet = 0; quiet < 5; quiet = lines.every((line) => line.isEmpty()) ? quiet + 1 : 0) {
      for (const line of lines) line.download();
      for (const line of lines) line.upload();
      await nextTurn();
    }
  }

  /** A page that is busy with keys runs no timers. */
  function passBusy(ms: number): void {
    now += ms;
  }

  async function pass(ms: number): Promise<void> {
    passBusy(ms);
    vi.advanceTimersByTime(ms);
    await nextTurn();
  }

  /** Half a minute on good lines, which is longer than any retry waits. */
  async function settle(who = people): Promise<void> {
    for (let second = 0; second < 30; second += 1) {
      await exchange(...who);
      await pass(1_000);
    }
  }

  /** The bytes of the records that a newcomer gets, as text. */
  async function remaining(): Promise<string> {
    const newcomer = connect(TODAY);
    const updates: Uint8Array[] = [];
    newcomer.log.listen({
      onEntries: (entries) =>
        updates.push(...entries.flatMap((entry) => ('update' in entry ? entry.update : []))),
    });
    await exchange(newcomer);
    expect(newcomer.lines()).toEqual(witness.lines());
    newcomer.client.close();
    return Buffer.concat(updates).toString('latin1');
  }

  await settle();
  for (const { line } of people) line.sent.length = 0;
  return { people, witness, gaps, exchange, passBusy, pass, settle, remaining };
}
