// One weekly meeting as its storage sees it: planned two days before, two hours of three people writing, a little more the
// day after. The clock is the test's own, so that a year goes by in minutes; everything else is the app's.

import * as Y from 'yjs';
import type { LibraryDb } from '../../../renderer/storage/library-db.ts';
import type { Compactor } from '../../../renderer/storage/log/compactor.ts';
import { openStoredMeeting, type StoredMeeting } from '../../../renderer/storage/log/stored-meeting.ts';
import { addBlock } from '../../../shared/doc/commands/blocks.ts';
import { addDay } from '../../../shared/doc/commands/days.ts';
import { addItem } from '../../../shared/doc/commands/items.ts';
import { createMeeting } from '../../../shared/doc/commands/meeting.ts';
import { itemText } from '../../../shared/doc/texts.ts';
import type { ItemId, MeetingId, NewId } from '../../../shared/domain/ids.ts';
import type { CalendarDate, Instant } from '../../../shared/domain/time.ts';

const MINUTE = 60_000;
const DAY = 24 * 60 * MINUTE;
const ITEMS = 10;
const LETTERS = 20_000;
/** The last of them go down one by one, as they do when people type: what the log then holds is part of the size. */
const ONE_BY_ONE = 400;
/** As often as in English, so that nothing is smaller than it would be. */
const ALPHABET = '      eeeeettttaaaoooiiinnnssshhhrrrddllluuccmmffwwyyggppbbvk';

interface Clock {
  at: number;
}

export async function writeWeeklyMeeting(db: LibraryDb, compactor: Compactor, week: number): Promise<void> {
  const id = `week-${week}` as MeetingId;
  const start = Date.UTC(2026, 0, 5 + week * 7, 9);
  const clock: Clock = { at: start - 2 * DAY };
  await db.meetings.add({ id, createdAt: clock.at as Instant, deletedAt: null });
  const loaded = { doc: new Y.Doc(), base: null, rows: [], through: 0, damage: null };
  const now = () => Math.round(clock.at) as Instant;
  const meeting = openStoredMeeting(db, id, loaded, {
    now,
    compactor,
    erase: async () => {},
    onUnsaved: () => {},
  });
  const items = plan(meeting.doc, week);
  await write(meeting, clock, items, {
    letters: 500,
    minutes: 20,
    random: createRandom(week + 1),
    oneByOne: 0,
  });
  clock.at = start;
  await meeting.keepVersion({ why: 'start', name: '', by: 'Ines Maur' });
  const held = { letters: LETTERS, minutes: 120, random: createRandom(week + 100), oneByOne: ONE_BY_ONE };
  await write(meeting, clock, items, held);
  await meeting.keepVersion({ why: 'end', name: '', by: 'Ines Maur' });
  clock.at = start + DAY;
  await write(meeting, clock, items, {
    letters: 300,
    minutes: 10,
    random: createRandom(week + 200),
    oneByOne: 50,
  });
  await meeting.keepVersion({ why: 'published', name: '', by: 'Ines Maur' });
  await meeting.makeVersions();
  await meeting.close();
}

function plan(doc: Y.Doc, week: number): readonly ItemId[] {
  let count = 0;
  const newId: NewId = () => `week-${week}-${count++}-abcdefgh`;
  createMeeting(doc, { title: `Weekly ${week + 1}`, timeZone: null, createdAt: 0 as Instant });
  const day = addDay(doc, newId, { date: '2026-03-10' as CalendarDate });
  const block = addBlock(doc, newId, day, { title: 'Agenda' });
  if (!block) throw new Error('The block was not added');
  return Array.from({ length: ITEMS }, (_, index) => {
    const item = addItem(doc, newId, block, { title: `Topic ${index + 1}`, duration: '12' });
    if (!item) throw new Error('An item was not added');
    return item;
  });
}

interface Stretch {
  readonly letters: number;
  readonly minutes: number;
  readonly random: () => number;
  readonly oneByOne: number;
}

/** Three people with a line each; they end lines, mistype and correct, and one letter in ten comes in between others. */
async function write(
  { doc, settled }: StoredMeeting,
  clock: Clock,
  items: readonly ItemId[],
  { letters, minutes, random, oneByOne }: Stretch,
): Promise<void> {
  const own = doc.clientID;
  const clients = [own, 1 + Math.floor(random() * 4e9), 1 + Math.floor(random() * 4e9)];
  const lines = new Map<number, Y.Text>();
  for (let letter = 0; letter < letters; letter += 1) {
    clock.at += (minutes * MINUTE) / letters;
    const client = clients[Math.floor(random() * 3)] ?? own;
    doc.clientID = client;
    const item = items[Math.floor((letter / letters) * items.length)];
    const known = lines.get(client);
    const line = known && known.length < 120 ? known : newLine(doc, item);
    lines.set(client, line);
    if (line.length > 0 && random() < 0.04) line.delete(line.length - 1, 1);
    const at = random() < 0.1 ? Math.floor(random() * line.length) : line.length;
    line.insert(at, ALPHABET[Math.floor(random() * ALPHABET.length)] ?? ' ');
    if (letter >= letters - oneByOne) await settled();
    else if (letter % 20 === 0) await breathe();
  }
  doc.clientID = own;
  await settled();
}

function newLine(doc: Y.Doc, item: ItemId | undefined): Y.Text {
  const text = item && itemText(doc, item, 'minutes');
  const strand = new Y.Text();
  text?.push([strand as Y.XmlText]);
  return strand;
}

/** Lets the disk begin, as it can between the keys of people. */
function breathe(): Promise<void> {
  return new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => resolve();
    port2.postMessage(null);
  });
}

/** Park and Miller's generator: the same numbers in every run. */
function createRandom(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state * 48_271) % 2_147_483_647;
    return state / 2_147_483_647;
  };
}
