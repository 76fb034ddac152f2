// Eighteen desktop editors with no server, each behind a NAT and with 1 Mbit/s of uplink. Prints what the host sent.
import { setMaxListeners } from 'node:events';
import { expect } from 'vitest';
import * as Y from 'yjs';
import type { OpenMeeting } from '../../renderer/session/meeting/open-meeting.ts';
import { itemText, writeRichText } from '../../shared/doc/texts.ts';
import type { ItemId } from '../../shared/domain/ids.ts';
import { plainText } from '../../shared/domain/registers/registers.ts';
import { readRichText } from '../../shared/text/crdt/read/read-rich-text.ts';
import { removeTemporaryDatabases } from '../relay/support/temporary.ts';
import { testPage } from '../renderer/session/test-session.ts';
import { buildLargeMeeting } from './app/large-meeting.ts';
import { HANG_MS, passTime } from './app/until.ts';
import { FULL, labTest } from './lab/available.ts';
import { type Computer, openLab } from './lab/lab.ts';
import { startTestnet } from './peer/programs.ts';
import { startWindowless, type Windowless } from './peer/windowless.ts';

const PEOPLE = 18;
const UPLINK = 1_000_000;
const KEY_MS = 200;
/** The full run goes past the 500 records after which a snapshot is written. */
const KEYS = FULL ? 200 : 25;

const eventually = <T>(read: () => T) => expect.poll(read, { timeout: 3 * HANG_MS, interval: 250 });

labTest(
  'a host with 1 Mbit/s of uplink serves 18, who go on when she drops',
  900_000,
  async ({ onTestFinished }) => {
    testPage();
    setMaxListeners(0, window, document);
    const lab = await openLab(PEOPLE + 1);
    onTestFinished(() => lab.close().then(removeTemporaryDatabases));
    const [internet, ...homes] = lab.computers as [Computer, ...Computer[]];
    const forAll = <T>(value: T) => Object.fromEntries(homes.map(({ number }) => [number, value]));
    await lab.router.set({ delayMs: 20, nats: forAll('cone' as const), uplinks: forAll(UPLINK) });
    const bootstrap = await startTestnet(internet);
    const apps = await Promise.all(homes.map((home, at) => startWindowless(home, bootstrap, at === 0)));
    const [host, ...guests] = apps as [Windowless, ...Windowless[]];

    const { snapshot } = buildLargeMeeting(0.1);
    const id = await host.device.library.create((doc) => Y.applyUpdateV2(doc, snapshot));
    const hers = await host.device.open(id);
    const invite = await hers.sync.share([host.peer.address ?? '']);
    /** Each typist has an item's notes to herself. */
    const items = [...hers.doc.getMap('items').keys()].slice(0, 3) as ItemId[];
    const textsOf = ({ doc }: OpenMeeting): readonly string[] =>
      items.map((item) => {
        const notes = itemText(doc, item, 'prep');
        return notes?.length ? plainText(readRichText(notes).doc.content).trim() : '';
      });
    expect(items).toHaveLength(3);
    let text = '';

    const inStep = (among: readonly OpenMeeting[]) =>
      eventually(() => among.map((open) => [textsOf(open), open.sync.status.getState().peers])).toEqual(
        among.map(() => [items.map(() => text.trim()), among.length - 1]),
      );

    async function type(keys: number, among: readonly OpenMeeting[]): Promise<void> {
      for (let key = 0; key < keys; key += 1) {
        text += 'word '.charAt(key % 5);
        const content = [{ type: 'paragraph', content: [{ type: 'text', text }] }] as const;
        for (const [at, item] of items.entries()) {
          const { doc, sync } = among.at(-1 - at) as OpenMeeting;
          const notes = itemText(doc, item, 'prep');
          if (notes) writeRichText(notes, { type: 'doc', content });
          sync.noteTyping();
        }
        await passTime(KEY_MS);
      }
      await inStep(among);
    }

    /** Returns the bytes that the host sent meanwhile. */
    async function measure(phase: string, work: () => Promise<unknown>): Promise<number> {
      const [start, before] = [performance.now(), await lab.router.set({})];
      await work();
      const { bytesFrom } = await lab.router.set({});
      const [, sent = 0, ...others] = bytesFrom.map((bytes, at) => bytes - (before.bytesFrom[at] ?? 0));
      const seconds = ((performance.now() - start) / 1_000).toFixed(1);
      process.stderr.write(
        `${phase}: ${seconds} s; the host sent ${sent} bytes, and a guest up to ${Math.max(...others)}\n`,
      );
      return sent;
    }

    let theirs: OpenMeeting[] = [];
    const joining = await measure(`Joining a meeting of ${snapshot.length} bytes`, async () => {
      theirs = await Promise.all(guests.map(({ device }) => device.join(invite).then(() => device.open(id))));
      await inStep([hers, ...theirs]);
      for (const { sync } of theirs)
        await eventually(() => sync.room.getState().room?.standIns?.length).toBe(PEOPLE);
    });
    const typing = await measure(`Three type ${KEYS} keys each`, () => type(KEYS, [hers, ...theirs]));
    const pausing = await measure('Nobody types', () => passTime(10_000));
    await lab.router.set({ down: [1] });
    await measure('The host drops, and three type on', () => type(10, theirs));

    const copies = guests.length * snapshot.length;
    expect(joining).toBeLessThan(3 * copies);
    expect(8 * typing).toBeLessThan((UPLINK * KEYS * KEY_MS) / 1_000);
    expect(pausing).toBeLessThan(copies / 4);
  },
);
