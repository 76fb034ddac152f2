// Keeping files with the open meeting. Every way in (button, drop, paste, a picture in a text) ends here: limits first,
// then the bytes, and the entry in the meeting only once they are on the disk.

import { closedItems } from '../../../../shared/doc/closed/closed-items.ts';
import {
  type AttachedFile,
  attachFiles,
  attachPasted,
  contentOf,
  editAttachment,
  findNamesakes,
  type KeptFile,
} from '../../../../shared/doc/commands/attachments.ts';
import { wallTime } from '../../../../shared/domain/calendar/zones.ts';
import { coversItems } from '../../../../shared/domain/closed/words.ts';
import { defaultsOf } from '../../../../shared/domain/fields/field.ts';
import { ATTACHMENT } from '../../../../shared/domain/fields/tables.ts';
import { fileKind, formatSize, mediaType } from '../../../../shared/domain/files/file-kinds.ts';
import { renameFile } from '../../../../shared/domain/files/file-name.ts';
import { MAX_FILE_SIZE, MAX_MEETING_FILES } from '../../../../shared/domain/files/file-pieces.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { Attachment } from '../../../../shared/domain/meeting.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { sha256Of } from '../../../storage/files/blobs.ts';
import { saveProblem } from '../../../storage/log/save-problem.ts';
import type { Services } from '../../services.tsx';
import type { OpenMeeting } from '../open-meeting.ts';
import { recogniseTranscript } from './attach-transcript.ts';

const MB = 1024 * 1024;
/** In megabytes. */
const LARGEST_FILE = MAX_FILE_SIZE / MB;
const MOST_OF_MEETING = MAX_MEETING_FILES / MB;

export interface Attached {
  readonly files: readonly AttachedFile[];
  /** A sentence for each file that was not attached, or not read as the transcript it seems to be: why, and what to do. */
  readonly problems: readonly string[];
}

type Open = Pick<OpenMeeting, 'id' | 'doc' | 'meeting' | 'access'>;
type Keeping = Pick<Services, 'library' | 'newId' | 'now' | 'ownZone' | 'me'> & {
  /** Without it, such files are not attached. */
  readonly askAboutCameraData?: AskAboutCameraData;
};

/** Asks what to do about files whose names are taken. `null` cancels. */
export type AskToReplace = (names: readonly string[]) => Promise<'replace' | 'keep' | null>;

/** Asks whether to attach files whose camera data cannot be removed. */
export type AskAboutCameraData = (names: readonly string[]) => Promise<boolean>;

/** Attaches to an item, or to the meeting as a whole (`null`). What can be attached is, whatever becomes of the others. */
export async function keepFiles(
  open: Open,
  services: Keeping,
  files: readonly File[],
  item: ItemId | null,
  ask: AskToReplace = async () => 'keep',
): Promise<Attached> {
  const { kept, problems } = await keepBytes(open, services, files, item);
  const asked = findNamesakes(open.doc, kept, item);
  const answer = asked.length === 0 ? 'keep' : await ask(asked.map(({ name }) => name));
  if (kept.length === 0 || answer === null) return { files: [], problems };
  // The meeting may have changed while the question was open.
  if (open.access.getState().kind !== 'edit')
    return { files: [], problems: [t('attachments.error.readOnly')] };
  const replaced = answer === 'replace' ? findNamesakes(open.doc, kept, item) : [];
  return { files: attachFiles(open.doc, services.newId, kept, item, replaced), problems };
}

/** Keeps the files of pictures that are about to be put into a text. */
export async function keepPictures(
  open: Open,
  services: Keeping,
  files: readonly File[],
  item: ItemId | null,
): Promise<Attached> {
  const { kept, problems } = await keepBytes(open, services, files, item);
  return { files: attachPasted(open.doc, services.newId, kept, item), problems };
}

/** Gives a file to an entry that was only listed, whatever the file is called. */
export async function giveFile(
  open: Open,
  services: Keeping,
  file: File,
  listed: Attachment,
): Promise<Attached> {
  const { kept, problems } = await keepBytes(open, services, [file], listed.item);
  const files = kept.flatMap((each): AttachedFile[] => {
    const name = renameFile(file.name, listed.name);
    const isGiven = editAttachment(open.doc, listed.id, { ...contentOf(each), name });
    return isGiven ? [{ id: listed.id, how: 'given' }] : [];
  });
  return { files, problems };
}

/** Stores the bytes of attachments that were lost. A file is matched by its content, and the meeting does not change. */
export async function attachAgain(
  { id, meeting }: Open,
  { library }: Pick<Keeping, 'library'>,
  given: readonly File[],
): Promise<Attached> {
  const files: AttachedFile[] = [];
  const problems: string[] = [];
  for (const file of given) {
    try {
      // A photo that an earlier release attached still has its camera data.
      const forms = file.size <= MAX_FILE_SIZE ? [file, (await cleanPhoto(file)) ?? file] : [];
      const hashes: unknown[] = await Promise.all(forms.map(sha256Of));
      const listed = meeting.getState().attachments.find(({ sha256 }) => hashes.includes(sha256));
      if (listed) {
        await library.shelf(id).put(forms[hashes.indexOf(listed.sha256)] ?? file, listed.type);
        files.push({ id: listed.id, how: 'given' });
      } else problems.push(t('attachments.lost.different', { name: file.name }));
    } catch (error) {
      problems.push(whyNotKept(file.name, error));
    }
  }
  return { files, problems };
}

async function keepBytes(
  { id, meeting, access }: Open,
  { library, now, ownZone, me, askAboutCameraData }: Keeping,
  files: readonly File[],
  item: ItemId | null,
): Promise<{ readonly kept: readonly KeptFile[]; readonly problems: readonly string[] }> {
  const kept: KeptFile[] = [];
  const problems: string[] = [];
  const uncleaned = await withCameraData(files, totalSize(meeting.getState().attachments));
  const isAgreed = uncleaned.length > 0 && (await askAboutCameraData?.(uncleaned.map(({ name }) => name)));
  for (const file of files.filter((each) => isAgreed || !uncleaned.includes(each))) {
    const name = file.name.trim() || t('attachments.untitled');
    const refusal = refuse(name, file.size, totalSize([...meeting.getState().attachments, ...kept]));
    if (refusal) {
      problems.push(refusal);
      continue;
    }
    const type = fileKind(name) === 'other' && file.type ? file.type : mediaType(name);
    try {
      const { fields, problem } = await recogniseTranscript(file, item, meeting.getState(), ownZone);
      const listed = { ...defaultsOf(ATTACHMENT), name, item, ...fields };
      if (coversItems(meeting.getState(), listed as Attachment, closedItems(meeting.getState()))) {
        problems.push(t('attachments.error.coversClosed', { name }));
        continue;
      }
      const photo = await cleanPhoto(file);
      const stored = await library.shelf(id).put(photo ?? file, type);
      kept.push({ ...stored, name, type, author: me.name, date: wallTime(now(), ownZone).date, ...fields });
      if (problem) problems.push(problem);
    } catch (error) {
      problems.push(whyNotKept(name, error));
    }
  }
  if (access.getState().kind === 'edit') return { kept, problems };
  return { kept: [], problems: [t('attachments.error.readOnly')] };
}

/** Photos and films that may say where they were taken, raw formats included. */
const FROM_CAMERA =
  /\.(?:hei[cf]|hif|avif|jxl|jp2|tiff?|psd|dng|cr[23]|nef|arw|raf|orf|rw2|mov|mp4|m4v|3gp|3g2|avi|mkv|mts)$/i;
/** How the formats that can be cleaned begin. No other file is read whole, or waits for the code. */
const PHOTO = /^(?:\xff\xd8|\x89PNG|GIF8|.{8}WEBP|.{4}ftyp(?:hei|mif|avif))/s;

/** The photos and films that would be attached with their camera data. A file that cannot be read is refused later. */
async function withCameraData(files: readonly File[], before: number): Promise<readonly File[]> {
  const found: File[] = [];
  for (const file of files)
    if (FROM_CAMERA.test(file.name.trim()) && !refuse(file.name, file.size, before))
      if (!(await cleanPhoto(file).catch(() => file))) found.push(file);
  return found;
}

/** The photo without its camera data, whatever the file is called; `null` for any other file. */
async function cleanPhoto(file: File): Promise<Blob | null> {
  if (!PHOTO.test(String.fromCharCode(...new Uint8Array(await file.slice(0, 12).arrayBuffer())))) return null;
  const { withoutCameraData } = await import('../../../../shared/domain/files/camera-data.ts');
  const bytes = withoutCameraData(new Uint8Array(await file.arrayBuffer()), { keepsDiagram: true });
  return bytes && new Blob([new Uint8Array(bytes)]);
}

function refuse(name: string, size: number, before: number): string | null {
  if (size > LARGEST_FILE * MB) {
    return t('attachments.error.tooLarge', { name, size: formatSize(size), limit: LARGEST_FILE });
  }
  if (before + size > MOST_OF_MEETING * MB) {
    return t('attachments.error.meetingFull', { name, limit: MOST_OF_MEETING });
  }
  return null;
}

/** In bytes. The same file in two places counts once, as it is kept once. */
export function totalSize(files: readonly Pick<Attachment, 'sha256' | 'size'>[]): number {
  const sizes = new Map(files.map(({ sha256, size }) => [sha256, sha256 === null ? 0 : (size ?? 0)]));
  return [...sizes.values()].reduce((sum, size) => sum + size, 0);
}

/** Why the bytes of a file could not be kept, and what to do. */
export function whyNotKept(name: string, error: unknown): string {
  if (error instanceof DOMException && ['NotFoundError', 'NotReadableError'].includes(error.name)) {
    return t('attachments.error.unreadable', { name });
  }
  const { code } = saveProblem(error);
  return code === 'disk-full'
    ? t('attachments.error.diskFull', { name })
    : t('attachments.error.storage', { name });
}
