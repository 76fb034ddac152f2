// Files in a browser: its file pickers where it has them, else a file input and a download.

import { t } from '../../shared/i18n/translate.ts';
import { IMPORT_EXTENSIONS } from '../../shared/import/import-formats.ts';
import type { OpenedFile, SaveOutcome } from '../../shared/ipc/contract.ts';
import { HostError, type SavedFile } from './host.ts';
import { pickFiles } from './pick-files.ts';
import { readForImport } from './read-files.ts';

/** The part of the File System Access API that is used; TypeScript's DOM does not know the pickers. */
interface Pickers {
  showSaveFilePicker?(options: {
    suggestedName: string;
    types?: readonly { accept: Record<string, string[]> }[];
  }): Promise<FileSystemFileHandle>;
}

const ACCEPTED = IMPORT_EXTENSIONS.map((extension) => `.${extension}`).join(',');
/** A download begins when the browser gets to it; the bytes must live until then. */
const DOWNLOAD_MS = 60_000;

export async function openThroughBrowser(): Promise<OpenedFile | null> {
  return readForImport(await pickFiles({ accept: ACCEPTED, multiple: true }));
}

export async function saveThroughBrowser(file: SavedFile): Promise<SaveOutcome> {
  const { showSaveFilePicker } = window as Window & Pickers;
  if (!showSaveFilePicker) return download(file);
  const extension = /\.[a-z0-9]+$/i.exec(file.name)?.[0];
  let handle: FileSystemFileHandle;
  try {
    handle = await showSaveFilePicker.call(window, {
      suggestedName: file.name,
      ...(extension ? { types: [{ accept: { [file.type]: [extension] } }] } : {}),
    });
  } catch (error) {
    if (error instanceof DOMException && error.name === 'AbortError') return 'cancelled';
    // No press of the user behind it any more (the work before took too long), or pickers are switched off.
    if (error instanceof DOMException && ['SecurityError', 'NotAllowedError'].includes(error.name)) {
      return download(file);
    }
    throw error;
  }
  await writeTo(handle, file);
  return 'saved';
}

/** The browser writes beside the file and swaps at `close`: the old one stays whole until then. */
async function writeTo(handle: FileSystemFileHandle, file: SavedFile): Promise<void> {
  try {
    const stream = await handle.createWritable();
    await stream.write(new Blob([file.bytes as BlobPart], { type: file.type }));
    await stream.close();
  } catch (error) {
    if (!(error instanceof DOMException)) throw error;
    throw new HostError(writeProblem(error.name, file.name));
  }
}

function writeProblem(cause: string, name: string): ConstructorParameters<typeof HostError>[0] {
  switch (cause) {
    case 'NotAllowedError':
      return { code: 'no-permission', message: t('app.file.noPermission', { name }) };
    case 'QuotaExceededError':
      return { code: 'disk-full', message: t('app.file.diskFull', { name }) };
    case 'NotFoundError':
      return {
        code: 'folder-missing',
        message: t('app.file.folderMissing', { name }),
      };
    default:
      return { code: 'failed', message: t('app.file.notSaved', { name, cause }) };
  }
}

function download(file: SavedFile): SaveOutcome {
  const url = URL.createObjectURL(new Blob([file.bytes as BlobPart], { type: file.type }));
  const link = document.createElement('a');
  link.href = url;
  link.download = file.name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(url), DOWNLOAD_MS);
  return 'saved';
}
