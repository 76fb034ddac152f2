// Moves backups out of the folder that was the default before 0.10.0. That is in Documents, which is often synced to a cloud,
// and may so hold other computers' backups too.
import { existsSync } from 'node:fs';
import { mkdir, readdir, readFile, realpath, rm, rmdir } from 'node:fs/promises';
import { join } from 'node:path';
import { type SaveFile, TEMPORARY_NAME } from '../services/save-file.ts';
import { folderOf, listBackups, readLabel } from './backup-files.ts';

export interface Moved {
  /** How many meetings' backups were moved. */
  readonly count: number;
  /** False if a file could not be read, copied or removed, so that another attempt may do more. */
  readonly isComplete: boolean;
}

/** Moves what `device` has backed up. A meeting's files are deleted only when all its copies have been read back and compared. */
export async function moveBackups(
  from: string,
  to: string,
  device: string,
  saveFile: SaveFile,
): Promise<Moved> {
  let [count, isComplete] = [0, true];
  // Where one folder is a link to the other, each file would pass for its own copy.
  if ((await realpath(from)) === (await realpath(to))) return { count, isComplete };
  for (const { meeting, names } of await listBackups(from)) {
    const [source, target] = [folderOf(from, meeting), folderOf(to, meeting)];
    const parts = names.filter((name) => name.endsWith('.part'));
    const own: string[] = [];
    for (const name of names.filter((each) => !parts.includes(each))) {
      const label = await readLabel(join(source, name));
      if (!label) isComplete = false;
      else if (label.device === device) own.push(name);
    }
    if (own.length === 0) continue;
    try {
      await mkdir(target, { recursive: true, mode: 0o700 });
      // Attachments first, so that a backup never lists one that is not there.
      for (const name of [...parts, ...own])
        await copyVerified(join(source, name), join(target, name), saveFile);
      // A backup that stays behind needs the attachments.
      const isAll = own.length + parts.length === names.length;
      const temporary = (await readdir(source)).filter((name) => TEMPORARY_NAME.test(name));
      for (const name of isAll ? [...own, ...parts, ...temporary] : own) await rm(join(source, name));
      count += 1;
      await removeIfEmpty(source);
    } catch (error) {
      console.warn('Backups were not moved', (error as NodeJS.ErrnoException).code);
      isComplete = false;
    }
  }
  await removeIfEmpty(from);
  return { count, isComplete };
}

async function copyVerified(from: string, to: string, saveFile: SaveFile): Promise<void> {
  const bytes = await readFile(from);
  const isNew = !existsSync(to);
  if (isNew && !(await saveFile(to, bytes)).ok) throw new Error('The copy was not written');
  if (bytes.equals(await readFile(to))) return;
  if (isNew) await rm(to);
  throw new Error('The copy differs');
}

const removeIfEmpty = (folder: string): Promise<void> => rmdir(folder).catch(() => {});
