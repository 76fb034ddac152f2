// A board with a meeting whose second item gets closed, and ways to look for planted words.

import { Dexie } from 'dexie';
import { vi } from 'vitest';
import * as Y from 'yjs';
import type { Outcome } from '../../../../renderer/session/closed/closed-types.ts';
import { listMeetings } from '../../../../renderer/session/library/read-library.ts';
import type { OpenMeeting } from '../../../../renderer/session/meeting/open-meeting.ts';
import { readRecord, writeRecord } from '../../../../shared/doc/record.ts';
import { itemText } from '../../../../shared/doc/texts.ts';
import type { ItemId, MeetingId } from '../../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../../shared/domain/meeting.ts';
import { thaw } from '../../../../shared/domain/versions/frozen.ts';
import { present, type } from '../../../shared/doc/peers.ts';
import { day, item, person } from '../../../shared/publish/sample-record.ts';
import { type Device, startDevice, startServer } from '../access/team.ts';
import { arrived, memberOf } from '../access/weekly-team.ts';
import { NEWS, weekly } from '../series/desk.ts';

export const PAY = 'pay' as ItemId;

export function boardRecord(title = 'zqTitle'): MeetingRecord {
  const people = ['Ana', 'Ben', 'Cy'].map((name) => person(name.toLowerCase(), name));
  return {
    ...weekly('2030-01-01'),
    people: [...people, { ...person('gus', 'Gus'), kind: 'guest' }],
    days: [day('d', '2030-01-01', [item(NEWS), item(PAY, { title, duration: '20' })])],
  };
}

/** Ana has the meeting open and shared, and the others have joined it. */
export async function startBoard<const N extends readonly string[]>(names: N, record = boardRecord()) {
  const [server, ana] = [await startServer(), await startDevice('Ana')];
  const id = await ana.library.create((doc) => writeRecord(doc, record));
  const open = await ana.open(id);
  const invite = await open.sync.share([server.address]);
  const admit = async (name: string, link = invite): Promise<Device> => {
    const device = await startDevice(name);
    await device.join(link);
    await Promise.all([arrived(device, id), memberOf(ana, id, name)]);
    return device;
  };
  const others = (await Promise.all(names.map((name) => admit(name)))) as { [K in keyof N]: Device };
  return { server, ana, id, open, invite, admit, others };
}

export async function done(outcome: Outcome): Promise<void> {
  const result = await outcome;
  if (!result.ok) throw new Error(result.error);
}

export async function idsOf(
  { closed }: OpenMeeting,
  ...names: readonly string[]
): Promise<readonly string[]> {
  const all = await closed.candidates();
  return names.map((name) => present(all.find((each) => each.name === name)).id);
}

export async function closeFor(open: OpenMeeting, names: readonly string[], id = PAY): Promise<OpenMeeting> {
  await done(open.closed.close(id, await idsOf(open, ...names), { erasesVersions: true }));
  return present(stateOf(open, id)?.sessions[0]?.open);
}

export const stateOf = ({ closed }: OpenMeeting, id = PAY) => closed.store.getState().items.get(id);
export const readersOf = (open: OpenMeeting) =>
  stateOf(open)?.sessions.map(({ readers }) =>
    readers
      .map(({ name }) => name)
      .sort()
      .join(' '),
  );

/** The closed meeting, once this device has it open. */
export function sessionOf(open: OpenMeeting, id = PAY): Promise<OpenMeeting> {
  const find = () => stateOf(open, id)?.sessions.find(({ isPreview }) => !isPreview)?.open;
  return vi.waitUntil(find, 30_000);
}

export function note({ doc }: Pick<OpenMeeting, 'doc'>, words: string, id = PAY): void {
  type(itemText(doc, id, 'minutes'), words);
}

/** Each planted word in `value`, once. Published versions are unpacked. */
export function plantedIn(value: unknown, pattern = PLANTED): readonly string[] {
  if (value instanceof Uint8Array) return plantedIn(Buffer.from(value).toString('latin1'), pattern);
  if (typeof value === 'string') {
    const versions = (value.match(/\d{3,}\.[\w+/]{100,}=*/g) ?? []).flatMap((text) =>
      // The length byte before a stored version may be a digit, and the byte after it a letter.
      [0, 1, 2].flatMap((from) =>
        [0, 1, 2, 3].map((cut) => thaw({ frozen: text.slice(from, text.length - cut) })),
      ),
    );
    return [...new Set(`${value} ${JSON.stringify(versions)}`.match(pattern))].sort();
  }
  const parts =
    value instanceof Map ? [...value] : typeof value === 'object' ? Object.values(value ?? {}) : [];
  return [...new Set(parts.flatMap((part) => plantedIn(part, pattern)))].sort();
}

const KINDS =
  'Title|Prep|Minutes|Deleted|Comment|Reply|FileName|FileBytes|Proposal|Remark|Ticket|Task|Person|Talk|After|Late|Offline|Ana|Ben|Second|Third|Removed';
const PLANTED = new RegExp(`zq(?:${KINDS})`, 'g');

/** What a device's database holds, in any table. */
export async function onDisk(
  { place: { name, ...place } }: Device,
  pattern?: RegExp,
): Promise<readonly string[]> {
  const db = await new Dexie(name, place).open();
  const rows = (await Promise.all(db.tables.map((table) => table.toArray()))).flat();
  db.close();
  const blobs = rows.flatMap((row) => Object.values(row)).filter((value) => value instanceof Blob);
  return plantedIn([rows, await Promise.all(blobs.map((blob) => blob.bytes()))], pattern);
}

export const shownIn = ({ doc }: Pick<OpenMeeting, 'doc'>): readonly string[] => plantedIn(readRecord(doc));

/** All that a direct link or a safety copy would get of a meeting. */
export const storedIn = ({ doc }: Pick<OpenMeeting, 'doc'>, pattern?: RegExp): readonly string[] =>
  plantedIn(Y.encodeStateAsUpdate(doc), pattern);

/** The closed meetings on a device. */
export async function closedOn({ library }: Device, open: MeetingId): Promise<readonly MeetingId[]> {
  return (await listMeetings(library)).flatMap(({ id, closedIn }) => (closedIn === open ? id : []));
}

export async function readOn(device: Device, open: MeetingId): Promise<readonly string[]> {
  return plantedIn(await Promise.all((await closedOn(device, open)).map((id) => device.library.read(id))));
}
