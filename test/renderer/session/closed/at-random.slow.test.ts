// Three people close items, type, lose the network and crash at random.
// QUORUM_BOARDS sets how many seeds are played.

import { Dexie } from 'dexie';
import * as prng from 'lib0/prng';
import { beforeEach, expect, test, vi } from 'vitest';
import type { OpenMeeting } from '../../../../renderer/session/meeting/open-meeting.ts';
import { LibraryDb } from '../../../../renderer/storage/library-db.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { newId } from '../../../shared/doc/peers.ts';
import { newPlace } from '../../storage/test-db.ts';
import { type Device, eventually, startDevice } from '../access/team.ts';
import { memberOf } from '../access/weekly-team.ts';
import { NEWS } from '../series/desk.ts';
import { testPage } from '../test-session.ts';
import { closedOn, idsOf, note, onDisk, PAY, plantedIn, startBoard, stateOf, storedIn } from './board.ts';

vi.setConfig({ testTimeout: 300_000 });
beforeEach(() => void testPage());

const FIRST = Number(process.env.QUORUM_SEED ?? 1);
const SEEDS = Array.from({ length: Number(process.env.QUORUM_BOARDS ?? 1) }, (_, at) => FIRST + at);
const STEPS = 24;
const WORD = /zw\d+x/g;

/** What is on a device's disk at this moment. */
async function copyOfDisk({ place: { name, ...place } }: Device): Promise<Device['place']> {
  const copy = { ...newPlace(), name: newId() };
  const [from, to] = [await new Dexie(name, place).open(), new LibraryDb(copy)];
  const rows = await from.transaction('r', from.tables, () =>
    Promise.all(from.tables.map((table) => table.toArray())),
  );
  for (const [at, table] of from.tables.entries()) await to.table(table.name).bulkPut(rows[at] ?? []);
  for (const db of [from, to]) db.close();
  return copy;
}

/** Copies the disk before the given access to a closed meeting, or else after `work`. The device goes on without a network. */
async function crashDuring(
  device: Device,
  access: number,
  work: () => Promise<unknown>,
): Promise<Device['place']> {
  let [count, disk] = [0, null as Promise<Device['place']> | null];
  const crash = (): Promise<Device['place']> => {
    device.setNetwork(false);
    disk ??= copyOfDisk(device);
    return disk;
  };
  const { open, create } = device.library;
  const before = async (id: string | undefined): Promise<unknown> =>
    id?.startsWith('closed-') && ++count === access && crash();
  device.library.create = (init, how) => before(how?.id).then(() => create(init, how));
  device.library.open = async (id, ...rest) => {
    await before(id);
    const opened = await open(id, ...rest);
    if (!opened.ok) return opened;
    const { close } = opened.value;
    opened.value.close = () => close().finally(() => before(id));
    return opened;
  };
  await work();
  return crash();
}

test.each(SEEDS)(
  'D191: seed %i loses no word, and leaves none of a closed item in the open meeting',
  async (seed) => {
    const random = prng.create(seed * 7919);
    const { ana, id, open, others } = await startBoard(['Ben', 'Cy']);
    const seats = [{ name: 'Ana', device: ana, open }];
    for (const device of others) {
      await Promise.all(['Ana', 'Ben', 'Cy'].map((name) => memberOf(device, id, name)));
      seats.push({ name: device.services.me.name, device, open: await device.open(id) });
    }
    const written: { word: string; item: ItemId; isClosed: boolean }[] = [];
    const steps: string[] = [];

    async function write(where: OpenMeeting, item: ItemId, isClosed: boolean): Promise<void> {
      const word = `zw${written.length}x`;
      written.push({ word, item, isClosed });
      note(where, word, item);
      await eventually(() => where.saving.getState().state).toBe('saved');
    }

    for (let step = 0; step < STEPS; step += 1) {
      const [seat, item] = [prng.oneOf(random, seats), prng.oneOf(random, [PAY, NEWS])];
      const act = prng.oneOf(
        random,
        step < 3 ? ['type'] : ['type', 'type', 'type', 'network', 'network', 'close', 'crash'],
      );
      const [isUp, access] = [prng.bool(random), prng.uint32(random, 1, 4)];
      steps.push(`${seat.name} ${act} ${item}`);
      // Cy is never ticked, and closes nothing.
      const close = async (): Promise<unknown> =>
        seat.name !== 'Cy' && seat.open.closed.close(item, await idsOf(seat.open, 'Ana', 'Ben'));
      if (act === 'network') seat.device.setNetwork(isUp);
      if (act === 'close') await close();
      if (act === 'type') {
        await eventually(() => stateOf(seat.open, item)?.status).not.toBe('loading');
        const state = stateOf(seat.open, item);
        const where = state ? state.sessions[0]?.open : seat.open;
        if (where) await write(where, item, state !== undefined);
      }
      if (act === 'crash') {
        const disk = await crashDuring(seat.device, access, close);
        await seat.device.quit();
        seat.device = await startDevice(seat.name, undefined, disk);
        seat.open = await seat.device.open(id);
      }
    }

    for (const { device } of seats) device.setNetwork(true);
    const [first, second, outsider] = seats as [(typeof seats)[0], (typeof seats)[0], (typeof seats)[0]];
    for (const item of [PAY, NEWS]) await first.open.closed.close(item, await idsOf(first.open, 'Ben'));
    const all = written.map(({ word }) => word).sort();
    const inSessions = async ({ device }: typeof first) =>
      plantedIn(
        await Promise.all((await closedOn(device, id)).map((each) => device.library.read(each))),
        WORD,
      );
    const outcome = async () => ({
      steps,
      inSessions: [await inSessions(first), await inSessions(second)],
      inOpen: seats.flatMap((seat) => storedIn(seat.open, WORD)),
    });
    await eventually(outcome).toEqual({ steps, inSessions: [all, all], inOpen: [] });
    const secrets = written.flatMap(({ word, isClosed }) => (isClosed ? word : []));
    expect((await onDisk(outsider.device, WORD)).filter((word) => secrets.includes(word))).toEqual([]);
  },
);
