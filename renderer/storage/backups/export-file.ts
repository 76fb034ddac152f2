// Export everything: the files of a backup folder, joined into one. The layout is in docs/desktop-internals.md.
// It is no zip, because it may exceed both 4 GB and memory: it is written as a list of Blobs, and read by slices.
import * as v from 'valibot';
import { message, UserError } from '../../../shared/i18n/message.ts';
import { BACKUP_ENTRY, type MeetingBackups } from '../../../shared/ipc/backups.ts';
import type { LibraryDb } from '../library-db.ts';
import { crc32 } from '../log/checksum.ts';
import { type BackupWriter, backUpLibrary } from './back-up.ts';

const FORMAT = 1;
const HEADER = /^QUORUM-BACKUP (\d{1,4}) (\d{1,9})\n/;
const MAX_HEADER_BYTES = 32;

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const INDEX = v.pipe(
  v.string(),
  v.parseJson(),
  v.array(v.object({ ...BACKUP_ENTRY, size: count, crc: count })),
);

export interface ExportFile {
  readonly meetings: readonly MeetingBackups[];
  read(meeting: string, name: string): Promise<Uint8Array>;
}

/** A meeting that fails is left out, and `problem` is the first such failure. */
export async function writeExportFile(
  db: LibraryDb,
  now: number,
): Promise<{ readonly file: Blob; readonly problem: unknown }> {
  const index: v.InferOutput<typeof INDEX> = [];
  const contents: Blob[] = [];
  const writer: BackupWriter = {
    list: async () => [],
    write: async ({ bytes, ...entry }) => {
      index.push({ ...entry, size: bytes.length, crc: crc32(bytes) });
      contents.push(new Blob([bytes as BlobPart]));
      return null;
    },
  };
  const problem = await backUpLibrary(db, writer, 'export', now).catch((error: unknown) => error);
  if (problem && index.length === 0) throw problem;
  const json = new Blob([JSON.stringify(index)]);
  return { file: new Blob([`QUORUM-BACKUP ${FORMAT} ${json.size}\n`, json, ...contents]), problem };
}

/** Reads only the index. A file that was cut short or damaged still gives the meetings that are whole. */
export async function openExportFile(file: Blob): Promise<ExportFile> {
  const [header, format, length] = HEADER.exec(await file.slice(0, MAX_HEADER_BYTES).text()) ?? [];
  if (!header) throw new UserError(message('desktop.restore.notAnExport'));
  if (Number(format) > FORMAT) throw new UserError(message('desktop.backup.tooNew'));
  let offset = header.length + Number(length);
  const index = v.safeParse(INDEX, await file.slice(header.length, offset).text());
  if (!index.success) throw new UserError(message('desktop.backup.damaged'));
  const entries = new Map<string, { readonly content: Blob; readonly crc: number }>();
  for (const { meeting, name, size, crc } of index.output) {
    entries.set(`${meeting}/${name}`, { content: file.slice(offset, offset + size), crc });
    offset += size;
  }
  const meetings = [...Map.groupBy(index.output, ({ meeting }) => meeting)].flatMap(([meeting, own]) => {
    const backup = own.findLast(({ name }) => name.endsWith('.backup'));
    const names = own.map(({ name }) => name);
    return backup ? { meeting, label: backup.label, names, times: [Number.parseInt(backup.name, 10)] } : [];
  });
  return {
    meetings,
    read: async (meeting, name) => {
      const entry = entries.get(`${meeting}/${name}`);
      const bytes = entry && new Uint8Array(await entry.content.arrayBuffer());
      if (!bytes || crc32(bytes) !== entry.crc) throw new UserError(message('desktop.backup.damaged'));
      return bytes;
    },
  };
}
