// Two people write while disks, databases, the relay and a proxy fail at random. After every step, whatever was shown as saved
// can be brought back, and the status is true. QUORUM_BAD_DAYS sets how many seeds are played.

import { expect, test } from 'vitest';
import type * as Y from 'yjs';
import { chipWords } from '../../../../renderer/features/share/status/sync-words.ts';
import type { OpenMeeting } from '../../../../renderer/session/meeting/open-meeting.ts';
import { withWhole } from '../../../../renderer/storage/log/whole-meeting.ts';
import { addBlock } from '../../../../shared/doc/commands/blocks.ts';
import { addDay } from '../../../../shared/doc/commands/days.ts';
import { addItem } from '../../../../shared/doc/commands/items.ts';
import { notingDeletion } from '../../../../shared/doc/large-deletions/note.ts';
import { readLargeDeletions } from '../../../../shared/doc/large-deletions/read.ts';
import { restoreDeletion } from '../../../../shared/doc/large-deletions/restore.ts';
import { LOCAL } from '../../../../shared/doc/origins.ts';
import { allTexts, itemText, writeRichText } from '../../../../shared/doc/texts.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { createRandom } from '../../../electron/relay/junk.ts';
import { date, fork, present, type } from '../../../shared/doc/peers.ts';
import { wordsOf } from '../../../shared/text/edit.ts';
import { SEED } from '../../../shared/text/figures.ts';
import { fromOutline } from '../../../shared/text/outline.ts';
import { type ProxyMode, startProxy } from '../../../support/company-proxy.ts';
import { testDisk } from '../../storage/test-disk.ts';
import { newId, testPage } from '../test-session.ts';
import { type Device, eventually, remoteAddress, startDevice, startServer } from './team.ts';

const SEEDS = Array.from({ length: Number(process.env.QUORUM_BAD_DAYS ?? 1) }, (_, index) => SEED + index);

const shownWords = (doc: Y.Doc): string[] =>
  allTexts(doc).flatMap(
    ({ text }) =>
      wordsOf(text)
        .join(' ')
        .match(/word\d+/g) ?? [],
  );

/** The words that are shown once Restore has been pressed for every large deletion. */
function recoverable(doc: Y.Doc): Set<string> {
  const copy = fork(doc);
  for (const { id } of readLargeDeletions(copy)) restoreDeletion(copy, id);
  return new Set(shownWords(copy));
}

const lacking = (words: Iterable<string>, has: ReadonlySet<string>): string[] =>
  [...words].filter((word) => !has.has(word));

interface Person {
  readonly name: string;
  readonly disk: ReturnType<typeof testDisk>;
  device: Device;
  open: OpenMeeting;
  /** The words that this person typed and that this device must have. */
  typed: string[];
  /** Those of them that were shown as saved, and those that a safety copy or a backup has. */
  saved: string[];
  copied: string[];
  backedUp: string[];
  isFull: boolean;
}

function chipOf({ open }: Person): string {
  const status = open.sync.status.getState();
  const { main, rest } = chipWords(status, { shared: true, onTheWay: status.unsent });
  return `${main}, ${rest}`;
}

async function expectSavedWords(person: Person): Promise<void> {
  const { open, disk, isFull } = person;
  const state = (): string => open.saving.getState().problem?.code ?? open.saving.getState().state;
  await eventually(state).toMatch(isFull ? /saved|disk-full/ : /saved/);
  if (state() === 'saved') person.saved = [...person.typed];
  expect(lacking(person.saved, await disk.withDb((db) => withWhole(db, open.id, recoverable)))).toEqual([]);
}

/** What is wrong with the status while the reader lacks some of the writer's words. */
function falseClaims(writer: Person, reader: Person, cause: RegExp | null): string[] {
  if (lacking(writer.typed, recoverable(reader.open.doc)).length === 0) return [];
  const namesCause =
    cause?.test(chipOf(writer)) || [writer, reader].some(({ open }) => open.saving.getState().problem);
  // Nobody else can know of words that have not left a device whose disk is full.
  const knowing = writer.isFull ? [writer] : [writer, reader];
  return [
    ...knowing.filter((each) => chipOf(each).includes('Synced')).map(({ name }) => `${name} sees Synced`),
    ...knowing
      .flatMap(({ open }) => open.sync.people.getState().people)
      .filter((each) => each.upToDate)
      .map(({ name }) => `${name} is up to date`),
    ...(namesCause ? [] : [`${writer.name} sees no cause in "${chipOf(writer)}"`]),
  ];
}

test.each(SEEDS)(
  'saved words come back and the status is true, whatever fails (seed %i)',
  { timeout: 300_000 },
  async (seed) => {
    testPage();
    const random = createRandom(seed);
    let [time, count] = [Date.UTC(2030, 0, 1), 0];
    const now = (): Instant => ++time as Instant;
    const server = await startServer();
    const proxy = await startProxy(Number(new URL(server.address).port));
    const id = newId() as MeetingId;
    const arrive = async (name: string, get: (device: Device) => Promise<unknown>): Promise<Person> => {
      const disk = testDisk(now);
      const device = await startDevice(name, now, disk.place);
      await get(device);
      return {
        name,
        disk,
        device,
        open: await device.open(id),
        typed: [],
        saved: [],
        copied: [],
        backedUp: [],
        isFull: false,
      };
    };
    const ana = await arrive('Ana', (device) => device.create(id));
    const day = addDay(ana.open.doc, newId, { date: date('2030-01-08') });
    const item = present(addItem(ana.open.doc, newId, present(addBlock(ana.open.doc, newId, day, {})), {}));
    const invite = await ana.open.sync.share([remoteAddress(proxy.port)]);
    const ben = await arrive('Ben', (device) => device.join(invite));
    const both = [ana, ben];
    await eventually(() => ben.device.words(id)).not.toBeNull();
    for (const { disk } of both) await disk.backUp();
    /** The words that were saved and that some copy still has. */
    const owed = new Set<string>();
    const causes: Record<'proxy' | 'relay', RegExp | null> = { proxy: null, relay: null };

    const minutes = ({ open }: Person) => present(itemText(open.doc, item, 'minutes'));
    const write = (person: Person, lines = 1): void => {
      for (let line = 0; line < lines; line += 1) {
        person.typed.push(`word${++count}`);
        owed.add(`word${count}`);
        person.open.doc.transact(() => type(minutes(person), `word${count}`), LOCAL);
      }
    };
    const freeDisk = async (person: Person): Promise<void> => {
      person.isFull = false;
      person.disk.setFull(false);
      person.open.saving.getState().retry();
      await expectSavedWords(person);
    };
    const setProxy = (mode: ProxyMode, cause: RegExp | null): void => {
      proxy.set(mode);
      causes.proxy = cause;
    };
    const setRelay = (isFull: boolean): Promise<void> => {
      causes.relay = isFull ? /is full/ : null;
      return server.restart(undefined, isFull ? { quotas: { totalBytes: 1 } } : {});
    };
    const backUp = async (person: Person): Promise<void> => {
      await person.disk.backUp();
      person.backedUp = person.saved;
    };
    const loseDatabase = async (person: Person, hasQuit: boolean): Promise<void> => {
      await freeDisk(person);
      await person.device.quit();
      if (hasQuit) await backUp(person);
      person.device.library.close();
      await person.disk.loseDatabase();
      const kept = new Set([...person.copied, ...person.backedUp]);
      const sent = recoverable((person === ana ? ben : ana).open.doc);
      for (const word of lacking(lacking(person.typed, kept), sent)) owed.delete(word);
      [person.typed, person.saved] = [[...kept], [...kept]];
      const device = await startDevice(person.name, now, person.disk.place);
      // This is read before the relay could make up for a loss.
      expect(lacking(kept, await person.disk.withDb((db) => withWhole(db, id, recoverable)))).toEqual([]);
      expect(device.hub.device.id).toBe(person.device.hub.device.id);
      Object.assign(person, { device, open: await device.open(id) });
    };

    type Step = (person: Person) => unknown;
    /** The steps of each story keep their order, and the stories are interleaved at random. */
    const stories: readonly Record<string, Step>[] = [
      {
        'has a full disk': (person) => {
          person.isFull = true;
          person.disk.setFull(true);
        },
        'frees the disk': freeDisk,
      },
      {
        'makes a safety copy': async (person) => {
          await freeDisk(person);
          await person.disk.copy();
          person.copied = person.saved;
        },
        'quits and loses the database': (person) => loseDatabase(person, true),
      },
      {
        'makes a backup': backUp,
        'loses the database without a last backup': (person) => loseDatabase(person, false),
      },
      {
        'clears the site’s data and saves again': async (person) => {
          await freeDisk(person);
          person.disk.copies.clear();
          await person.disk.loseDatabase();
          await eventually(() => person.open.saving.getState().problem?.code).toBe('cleared');
          write(person);
          await person.device.library.storeAgain();
          person.copied = person.saved;
        },
      },
      { 'fills the relay': () => setRelay(true), 'frees the relay': () => setRelay(false) },
      {
        'gets wrong HTTP answers': () =>
          random() < 0.5 ? setProxy('sign-in', /Sign-in/) : setProxy('no-websocket', /block/i),
        'gets right ones': () => setProxy('open', null),
      },
      {
        'types over everything': (person) => {
          write(person, 6);
          notingDeletion(minutes(person), () => writeRichText(minutes(person), fromOutline(['x'])));
          expect(shownWords(person.open.doc)).toEqual([]);
        },
        'restores it': ({ open: { doc } }) =>
          readLargeDeletions(doc).map((each) => restoreDeletion(doc, each.id)),
      },
    ];
    const pick = <T>(list: readonly T[]): T => present(list[Math.floor(random() * list.length)]);
    const left = stories.map((story) => ({ person: pick(both), steps: Object.entries(story) }));
    while (left.some(({ steps }) => steps.length > 0)) {
      const { person, steps } = pick(left.filter((story) => story.steps.length > 0));
      const [title, step] = present(steps.shift());
      console.info(person.name, title);
      await step(person);
      for (const each of pick([[ana], [ben], both])) write(each);
      for (const { device } of both) device.hub.pool.retryNow();
      await Promise.all(both.map(expectSavedWords));
      const cause = causes.proxy ?? causes.relay;
      await eventually(() => [...falseClaims(ana, ben, cause), ...falseClaims(ben, ana, cause)]).toEqual([]);
    }
    for (const { disk } of both)
      await eventually(async () =>
        lacking(owed, await disk.withDb((db) => withWhole(db, id, recoverable))),
      ).toEqual([]);

    // Somebody who is reconnecting, or is refused too, never sees Synced. So every day ends with one who only reads.
    const [writer, reader] = random() < 0.5 ? [ana, ben] : [ben, ana];
    const synced = ['2 online, Synced', '2 online, Synced'];
    await eventually(() => both.map(chipOf)).toEqual(synced);
    await setRelay(true);
    write(writer);
    await eventually(() => [writer, reader].map(chipOf)).toEqual([
      '2 online, sync server is full',
      '2 online, changes missing',
    ]);
    expect(reader.open.sync.people.getState().people.map(({ upToDate }) => upToDate)).toEqual([null]);
  },
);
