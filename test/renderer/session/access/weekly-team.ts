// A team's weekly meeting on devices whose clocks say 1 January 2030.

import { expect, vi } from 'vitest';
import { listMeetings } from '../../../../renderer/session/library/read-library.ts';
import type { OpenMeeting } from '../../../../renderer/session/meeting/open-meeting.ts';
import { setRepeat } from '../../../../renderer/session/series/repeat.ts';
import { relayKeysOf } from '../../../../renderer/sync/relay/keys.ts';
import { readEntries } from '../../../../renderer/sync/relay/room-admin.ts';
import type { RoomTarget } from '../../../../renderer/sync/relay/room-log.ts';
import { writeRecord } from '../../../../shared/doc/record.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../../shared/domain/meeting.ts';
import { occurrenceId } from '../../../../shared/domain/series/next-id.ts';
import { parseRecurrence } from '../../../../shared/domain/series/recurrence.ts';
import type { Invite, RoomAccess } from '../../../../shared/invite/invite.ts';
import type { RichBlock } from '../../../../shared/text/rich-text.ts';
import { date, NEWS, weekly } from '../series/desk.ts';
import { type Device, eventually, startDevice, startServer } from './team.ts';

export const SERIES = { role: 'edit', scope: 'series' } as const;
export const MEETING = { role: 'edit', scope: 'meeting' } as const;

export function addWeek(
  { library }: Device,
  on: string,
  meta: Partial<MeetingRecord['meta']> = {},
  minutes: readonly RichBlock[] = [],
): Promise<MeetingId> {
  return library.create((doc) => writeRecord(doc, weekly(on, meta, minutes)));
}

export function repeat({ services }: Device, open: OpenMeeting): Promise<MeetingId> {
  return setRepeat(services, open, parseRecurrence('2030-01-01/weekly/1'), new Set([NEWS]));
}

type Server = Pick<Awaited<ReturnType<typeof startServer>>, 'address' | 'backUp' | 'restore'>;

/** Ana has today's meeting open. Nothing is shared. */
export async function startWeekly(given?: Server) {
  const server = given ?? (await startServer());
  const [ana, ben] = [await startDevice('Ana'), await startDevice('Ben')];
  const id = await addWeek(ana, '2030-01-01');
  return { server, ana, ben, id, open: await ana.open(id) };
}

/** It repeats, and Ben has the series. */
export async function startSharedWeekly(server?: Server) {
  const team = await startWeekly(server);
  const seriesId = await repeat(team.ana, team.open);
  await team.open.sync.share([team.server.address]);
  const link = await team.open.sync.inviteFor(SERIES);
  await team.ben.join(link);
  await arrived(team.ben, team.id, seriesId);
  return { ...team, seriesId, link };
}

export async function plan(device: Device, series: MeetingId, on: string): Promise<MeetingId> {
  const open = await device.open(occurrenceId(series, date(on)));
  await open.dispose();
  await device.write(open.id, 'Planned');
  return open.id;
}

export async function arrived({ library }: Device, ...ids: readonly MeetingId[]): Promise<void> {
  await eventually(async () =>
    (await listMeetings(library)).flatMap(({ id, waiting }) => (waiting ? [] : id)),
  ).toEqual(expect.arrayContaining([...ids]));
}

export async function memberOf(device: Device, id: MeetingId, name: string) {
  const find = async () => (await device.room(id))?.members?.find((each) => each.name === name);
  return vi.waitUntil(find, 30_000);
}

export async function targetOf(
  { hub }: Device,
  { relays }: Invite,
  access?: RoomAccess,
): Promise<RoomTarget> {
  if (!access) throw new Error('No keys');
  const { client } = await vi.waitUntil(() => hub.pool.online(relays)[0], 30_000);
  return { client, keys: relayKeysOf(access), device: hub.device };
}

/** The ids that any holder of the link can read in its log. */
export async function listedIn(device: Device, link: Invite): Promise<readonly string[]> {
  const entries = await readEntries(await targetOf(device, link, link.series));
  return [...new Set(entries.flatMap((entry) => (entry.type === 'meeting' ? entry.meeting : [])))].sort();
}
