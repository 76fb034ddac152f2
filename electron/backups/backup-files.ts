// Backups on disk, one folder per meeting. A file is the hex SHA-256 of the rest, a line of JSON (its label), and bytes.
// File system errors are thrown.
import { mkdir, open, readdir, readFile, rm } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import * as v from 'valibot';
import { fail, ok } from '../../shared/base/result.ts';
import { t } from '../../shared/i18n/translate.ts';
import {
  BACKUP_LABEL,
  BACKUP_NAME,
  type BackupLabel,
  type MeetingBackups,
} from '../../shared/ipc/backups.ts';
import type { Answer, Payload } from '../../shared/ipc/contract.ts';
import { type SaveFile, TEMPORARY_NAME } from '../services/save-file.ts';
import { expiredBackups } from './rotation.ts';

export const DEFAULT_FOLDER_NAME = 'Quorum Backups';
const MEETING_FOLDER = /^quorum-meeting-([\w-]{1,64})$/;
const HASH_LENGTH = 64;
const MAX_LABEL_BYTES = 4096;

export const folderOf = (root: string, meeting: string): string => join(root, `quorum-meeting-${meeting}`);

/** The folder of backups that the user means by `chosen`, which may be one level too deep or too high. */
export async function findBackups(chosen: string): Promise<string> {
  // A folder that cannot be read is reported when it is listed.
  const names = await readdir(chosen).catch((): string[] => []);
  if (names.some((name) => MEETING_FOLDER.test(name))) return chosen;
  if (MEETING_FOLDER.test(basename(chosen))) return dirname(chosen);
  return names.includes(DEFAULT_FOLDER_NAME) ? join(chosen, DEFAULT_FOLDER_NAME) : chosen;
}

export async function listBackups(root: string): Promise<MeetingBackups[]> {
  const all: MeetingBackups[] = [];
  for (const entry of await readdir(root, { withFileTypes: true })) {
    const meeting = MEETING_FOLDER.exec(entry.name)?.[1];
    if (!meeting || !entry.isDirectory()) continue;
    const folder = folderOf(root, meeting);
    const { names, times } = await readFolder(folder);
    if (times.length === 0) continue;
    const label = await readLabel(join(folder, `${times[0]}.backup`));
    const isAhead = label?.madeAt !== undefined;
    all.push({ meeting, names, times, label, ...(isAhead && { madeAt: await readDates(folder, times) }) });
  }
  return all;
}

export async function readBackup(
  root: string,
  { meeting, name }: Omit<Payload<'backup:read'>, 'source'>,
): Promise<Answer<'backup:read'>> {
  const file = await readFile(join(folderOf(root, meeting), name));
  const body = file.subarray(HASH_LENGTH);
  return file.toString('latin1', 0, HASH_LENGTH) === (await sha256(body))
    ? ok(new Uint8Array(body.subarray(body.indexOf('\n') + 1)))
    : fail({ code: 'failed', message: t('desktop.backup.damaged') });
}

/** Older backups are rotated out only after the new one has been read back. */
export async function writeBackup(
  root: string,
  entry: Payload<'backup:write'>,
  saveFile: SaveFile,
): Promise<Answer<'backup:write'>> {
  const folder = folderOf(root, entry.meeting);
  // Not recursive: the folder of an unplugged disk must not be recreated on this one.
  await mkdir(folder, { mode: 0o700 }).catch((error: NodeJS.ErrnoException) => {
    if (error.code !== 'EEXIST') throw error;
  });
  for (const name of await readdir(folder)) {
    if (TEMPORARY_NAME.test(name)) await rm(join(folder, name), { force: true });
  }
  const body = Buffer.concat([Buffer.from(`${JSON.stringify(entry.label)}\n`), entry.bytes]);
  const path = join(folder, entry.name);
  const saved = await saveFile(path, Buffer.concat([Buffer.from(await sha256(body)), body]));
  if (!saved.ok) return saved;
  const verified = await readBackup(root, entry);
  if (!verified.ok) {
    await rm(path);
    return verified;
  }
  const device = entry.label?.device;
  if (device !== undefined) await rotate(folder, device);
  return ok(null);
}

/** Leaves exports and other profiles' backups alone: they may be all that is left of a lost computer. */
async function rotate(folder: string, device: string): Promise<void> {
  const pathOf = (time: number): string => join(folder, `${time}.backup`);
  const own: number[] = [];
  for (const time of (await readFolder(folder)).times)
    if ((await readLabel(pathOf(time)))?.device === device) own.push(time);
  for (const time of expiredBackups(own, await readDates(folder, own)))
    await rm(pathOf(time), { force: true });
}

export function removeBackups(root: string, meeting: string): Promise<void> {
  return rm(folderOf(root, meeting), { recursive: true, force: true });
}

async function readFolder(folder: string): Promise<Pick<MeetingBackups, 'names' | 'times'>> {
  const names = (await readdir(folder)).filter((name) => BACKUP_NAME.test(name));
  const times = names.filter((name) => name.endsWith('.backup')).map((name) => Number.parseInt(name, 10));
  return { names, times: times.sort((a, b) => b - a) };
}

async function readDates(folder: string, times: readonly number[]): Promise<Record<number, number>> {
  const dates: Record<number, number> = {};
  for (const time of times) dates[time] = (await readLabel(join(folder, `${time}.backup`)))?.madeAt ?? time;
  return dates;
}

export async function readLabel(path: string): Promise<BackupLabel | null> {
  try {
    const file = await open(path);
    const { buffer } = await file
      .read({ buffer: Buffer.alloc(MAX_LABEL_BYTES), position: HASH_LENGTH })
      .finally(() => file.close());
    return v.parse(BACKUP_LABEL, JSON.parse(buffer.toString('utf8', 0, buffer.indexOf('\n'))));
  } catch {
    // The meeting is still listed, for the sake of its older backups.
    return null;
  }
}

async function sha256(bytes: Uint8Array<ArrayBuffer>): Promise<string> {
  return Buffer.from(await crypto.subtle.digest('SHA-256', bytes)).toString('hex');
}
