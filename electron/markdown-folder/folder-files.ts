// Writes a Markdown folder. A manifest in the profile has the hash of every file that Quorum wrote, and only a file with
// that hash is replaced or deleted. A hash is stored before its file is, so a crash disowns nothing.
// One file's error holds back no other file, and leaves its entry out of date, so that the next pass tries again.
import { createHash } from 'node:crypto';
import type { Stats } from 'node:fs';
import { lstat, mkdir, readdir, readFile, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import * as v from 'valibot';
import { fail, ok } from '../../shared/base/result.ts';
import type { Answer } from '../../shared/ipc/contract.ts';
import type { IpcError } from '../../shared/ipc/errors.ts';
import { MAX_FILE_BYTES } from '../../shared/ipc/limits.ts';
import {
  ENTRY_FACTS,
  FOLDER_PATH,
  type FolderEntry,
  type FolderUpdate,
  type HeldFile,
  PICTURE_FOLDER,
} from '../../shared/ipc/markdown-folder.ts';
import { fileProblem, systemCode } from '../services/file-problems.ts';
import { type SaveFile, TEMPORARY_NAME } from '../services/save-file.ts';

const ENTRY = v.object({
  ...ENTRY_FACTS,
  /** The hashes that each path may have: the old and the new one while it is being replaced. */
  hashes: v.record(FOLDER_PATH, v.array(v.string())),
  /** The sizes and times of those files after the last write; `null` until that has finished. */
  seen: v.nullable(v.string()),
  held: v.array(v.object({ path: v.string(), mayExpose: v.boolean() })),
});
const MANIFEST = v.fallback(v.pipe(v.string(), v.parseJson(), v.array(ENTRY)), []);
type Entry = v.InferOutput<typeof ENTRY>;
type Written = Answer<'folder:write'>;

export interface FolderPlace {
  readonly root: string;
  /** The path of the manifest. */
  readonly manifest: string;
  readonly saveFile: SaveFile;
}

function nullIfAbsent(error: unknown): null {
  if (systemCode(error) === 'ENOENT' || systemCode(error) === 'ENOTDIR') return null;
  throw error;
}

const statOf = (path: string): Promise<Stats | null> => lstat(path).catch(nullIfAbsent);

/** Ignores line ends in Markdown, because git converts them. */
function hashOf(path: string, bytes: Uint8Array): string {
  const content = path.endsWith('.md')
    ? Buffer.from(bytes).toString('latin1').replaceAll('\r\n', '\n')
    : bytes;
  return createHash('sha256').update(content).digest('base64url');
}

/** `null` where nothing is. Symbolic links are never followed: like all that Quorum cannot have written, they match no hash. */
async function hashOnDisk(root: string, path: string): Promise<string | null> {
  const file = join(root, path);
  if (path.includes('/') && (await statOf(dirname(file)))?.isDirectory() === false) return 'foreign';
  const found = await statOf(file);
  if (!found) return null;
  const bytes = found.isFile() && found.size <= MAX_FILE_BYTES && (await readFile(file));
  return bytes ? hashOf(path, bytes) : 'foreign';
}

/** `null` if a file cannot be looked at. */
async function signatureOf(root: string, { hashes, held }: Entry): Promise<string | null> {
  const paths = [...Object.keys(hashes), ...(held.length > 0 ? [PICTURE_FOLDER] : [])];
  const found = await Promise.all(paths.map((path) => statOf(join(root, path)))).catch(() => null);
  return found?.map((each) => each && `${each.size} ${each.ctimeMs}`).join() ?? null;
}

async function readManifest({ manifest }: FolderPlace): Promise<readonly Entry[]> {
  return v.parse(MANIFEST, await readFile(manifest, 'utf8').catch(nullIfAbsent));
}

/** A newly chosen folder may be the earlier one, moved or under another drive letter, so it inherits that one's hashes. */
export async function inheritManifest(place: FolderPlace, earlier: FolderPlace): Promise<void> {
  const entries = new Map((await readManifest(place)).map((entry) => [entry.key, entry]));
  for (const entry of await readManifest(earlier)) {
    const own = entries.get(entry.key) ?? entry;
    for (const [path, hashes] of Object.entries(entry.hashes))
      own.hashes[path] = [...new Set(hashes.concat(own.hashes[path] ?? []))];
    entries.set(entry.key, { ...own, seen: null });
  }
  if (entries.size > 0)
    await place.saveFile(place.manifest, Buffer.from(JSON.stringify([...entries.values()])));
}

export async function heldFiles(place: FolderPlace): Promise<readonly HeldFile[]> {
  return (await readManifest(place)).flatMap(({ held }) => held);
}

/** Says whether all that a crash or a lock left half written is gone. */
async function removeTemporaries(folder: string): Promise<boolean> {
  const names = (await statOf(folder))?.isDirectory() ? await readdir(folder) : [];
  const removals = names
    .filter((name) => TEMPORARY_NAME.test(name))
    .map((name) => rm(join(folder, name), { force: true }));
  return (await Promise.allSettled(removals)).every(({ status }) => status === 'fulfilled');
}

/** The folders that are known to have no temporary file since the app started. */
const swept = new Set<string>();

/** Reads no file of the folder, which would make a cloud drive download it. Removes what a crash left half written. */
export async function scanFolder(place: FolderPlace): Promise<readonly FolderEntry[]> {
  const { root } = place;
  const entries = await readManifest(place);
  for (const folder of [root, join(root, PICTURE_FOLDER)]) {
    if (entries.some(({ seen }) => seen === null)) swept.delete(folder);
    if (!swept.has(folder) && (await removeTemporaries(folder).catch(() => false))) swept.add(folder);
  }
  const scanned: FolderEntry[] = [];
  for (const entry of entries) {
    const { hashes: _, held: __, seen, ...facts } = entry;
    scanned.push(
      seen !== null && seen === (await signatureOf(root, entry)) ? facts : { ...facts, stamp: '' },
    );
  }
  return scanned;
}

export async function writeFolder(place: FolderPlace, updates: readonly FolderUpdate[]): Promise<Written> {
  const entries = new Map((await readManifest(place)).map((entry) => [entry.key, entry]));
  const save = (): Promise<Written> => {
    const kept = [...entries.values()].filter(({ hashes }) => Object.keys(hashes).length > 0);
    return place.saveFile(place.manifest, Buffer.from(JSON.stringify(kept)));
  };
  const jobs = updates.map((update) => {
    const { files, ...facts } = update;
    const before = entries.get(update.key) ?? { ...facts, withheld: 0, hashes: {}, held: [], seen: null };
    const hashes: Entry['hashes'] = { ...before.hashes };
    for (const { path, bytes } of files) hashes[path] = [...new Set(hashes[path]).add(hashOf(path, bytes))];
    entries.set(update.key, { ...before, hashes, seen: null });
    return { update, before };
  });
  await mkdir(dirname(place.manifest), { recursive: true });
  const announced = await save();
  if (!announced.ok) return announced;
  const errors: IpcError[] = [];
  for (const { update, before } of jobs)
    entries.set(update.key, await writeEntry(place, update, before, errors));
  const saved = await save();
  return errors[0] ? fail(errors[0]) : saved;
}

/** A locked file is listed as held. Any other error is added to `errors`. */
async function writeEntry(
  { root, saveFile }: FolderPlace,
  { files, ...facts }: FolderUpdate,
  before: Entry,
  errors: IpcError[],
): Promise<Entry> {
  const entry: Entry = { ...facts, hashes: {}, held: [], seen: null };
  const isOwn = (path: string, found: string | null): boolean =>
    found === null || before.hashes[path]?.includes(found) === true;
  const hold = (path: string, isReported = false): void => {
    entry.hashes[path] = before.hashes[path] ?? [];
    const mayExpose =
      facts.withheld > before.withheld || before.held.some((each) => each.path === path && each.mayExpose);
    if (mayExpose || !isReported) entry.held.push({ path, mayExpose });
    if (path.endsWith('.md')) entry.name = path;
  };
  let hasFailed = false;
  const attempt = async (path: string, work: () => Promise<Written>): Promise<void> => {
    const act = files.some((file) => file.path === path) ? 'written' : 'removed';
    const done = await work().catch((error: unknown) => fail(fileProblem(error, join(root, path), act)));
    if (done.ok) return;
    const isLocked = done.error.code === 'file-in-use';
    if (!isLocked) errors.push(done.error);
    hold(path, !isLocked);
    hasFailed = true;
  };
  // Old files go first: a crash then leaves no twin, and a disk that ignores case may take both names for one.
  for (const [path, hashes] of Object.entries(before.hashes)) {
    if (hashes.length === 0 || files.some((file) => file.path === path)) continue;
    await attempt(path, async () => {
      if (isOwn(path, await hashOnDisk(root, path))) await rm(join(root, path), { force: true });
      else hold(path);
      return ok(null);
    });
  }
  // Nothing is added beside an edited file: no twin, and no picture that a colleague's Quorum has just removed.
  let isEdited = Object.keys(entry.hashes).some((path) => path.endsWith('.md'));
  const replace = async (path: string, bytes: Uint8Array): Promise<Written> => {
    const [hash, found] = [hashOf(path, bytes), await hashOnDisk(root, path)];
    entry.hashes[path] = [hash];
    if (found === hash) return ok(null);
    if (!isOwn(path, found)) {
      isEdited = path === facts.name;
      // An edit is worth a message only once there is something new to write.
      if (before.seen === null || !isOwn(path, hash) || before.held.length > 0) hold(path);
      return ok(null);
    }
    // Not recursive: the path of an unplugged drive must not be recreated.
    if (path.includes('/') && !(await statOf(join(root, PICTURE_FOLDER))))
      await mkdir(join(root, PICTURE_FOLDER));
    return saveFile(join(root, path), bytes);
  };
  for (const { path, bytes } of files) {
    entry.hashes[path] = before.hashes[path] ?? [];
    if (!isEdited) await attempt(path, () => replace(path, bytes));
  }
  return { ...entry, seen: hasFailed ? null : await signatureOf(root, entry) };
}
