// Files through the system's dialogs. The page never names a folder: the user does, in the dialog.

import type { BrowserWindow, WebContents } from 'electron';
import { fail, ok, type Result } from '../../shared/base/result.ts';
import { t, translate } from '../../shared/i18n/translate.ts';
import type { Answer, OpenedFile, RequestChannel } from '../../shared/ipc/contract.ts';
import type { IpcError } from '../../shared/ipc/errors.ts';
import { selectionProblem } from '../../shared/ipc/limits.ts';
import type { FileDialogs } from '../services/file-dialogs.ts';
import type { HandedFiles } from '../services/handed-files.ts';
import type { LargeSaves } from '../services/large-saves.ts';
import type { OpenFile } from '../services/open-file.ts';
import type { SaveFile } from '../services/save-file.ts';
import type { ShowFile } from '../services/show-file.ts';
import { filtersFor, openFilters } from './file-filters.ts';
import type { Handlers } from './handle.ts';

export interface FileHost {
  readonly dialog: FileDialogs;
  windowOf(sender: WebContents): BrowserWindow | null;
  readonly openFile: OpenFile;
  readonly saveFile: SaveFile;
  /** For what came from others. */
  readonly saveForeign: SaveFile;
  readonly showFile: ShowFile;
  readonly openMail: ShowFile;
  readonly removeCopies: Handlers['file:remove-copies'];
  readonly large: LargeSaves;
  readonly handed: HandedFiles;
}

type FileChannels = Extract<RequestChannel, `file:${string}`>;

export function fileHandlers(host: FileHost): Pick<Handlers, FileChannels> {
  return {
    'file:open': async (_payload, sender) => {
      const window = host.windowOf(sender);
      if (!window) return fail(windowGone());
      const chosen = await host.dialog.showOpenDialog(window, {
        title: t('desktop.file.import'),
        properties: ['openFile', 'multiSelections'],
        filters: openFilters(),
      });
      return chosen.canceled ? ok(null) : openAll(host, chosen.filePaths);
    },
    'file:take': () => host.handed.take(),
    'file:save': ({ name, bytes, fromOthers }, sender) =>
      saveThroughDialog(host, sender, name, async () => ok(bytes), saverFor(host, fromOthers)),
    'file:begin': async ({ name, fromOthers }, sender) => {
      const path = await askWhere(host, sender, name);
      if (path.ok && path.value !== null) host.large.begin(sender, path.value, saverFor(host, fromOthers));
      return path.ok ? ok(path.value !== null) : path;
    },
    'file:add': (part, sender) => host.large.add(sender, part),
    'file:end': (whole, sender) => host.large.end(sender, whole),
    'file:show': (file) => host.showFile(file),
    'file:mail': (file) => host.openMail(file),
    'file:remove-copies': host.removeCopies,
  };
}

async function openAll(host: FileHost, paths: readonly string[]): Promise<Answer<'file:open'>> {
  const files: OpenedFile[] = [];
  for (const path of paths) {
    const file = await host.openFile(path);
    if (!file.ok) return file;
    files.push(file.value);
    const problem = selectionProblem(files.map(({ bytes }) => bytes.length));
    if (problem) return fail({ code: 'too-large', message: translate(problem) });
  }
  const [first, ...others] = files;
  return ok(first ? { ...first, ...(others.length > 0 && { others }) } : null);
}

function saverFor(host: FileHost, fromOthers = false): SaveFile {
  return fromOthers ? host.saveForeign : host.saveFile;
}

/** Asks where first and makes the bytes after: a cancelled dialog costs nothing. */
export async function saveThroughDialog(
  host: FileHost,
  sender: WebContents,
  name: string,
  makeBytes: () => Promise<Result<Uint8Array, IpcError>>,
  saveFile = host.saveFile,
): Promise<Answer<'file:save'>> {
  const path = await askWhere(host, sender, name);
  if (!path.ok) return path;
  if (path.value === null) return ok('cancelled');
  const made = await makeBytes();
  if (!made.ok) return made;
  const saved = await saveFile(path.value, made.value);
  return saved.ok ? ok('saved') : saved;
}

/** The path that the user chose, `null` when they cancelled. */
async function askWhere(
  host: FileHost,
  sender: WebContents,
  name: string,
): Promise<Result<string | null, IpcError>> {
  const window = host.windowOf(sender);
  if (!window) return fail(windowGone());
  const chosen = await host.dialog.showSaveDialog(window, {
    title: t('desktop.file.save', { name }),
    defaultPath: name,
    filters: filtersFor(name),
    properties: ['createDirectory', 'showOverwriteConfirmation'],
  });
  return ok(chosen.canceled || chosen.filePath === '' ? null : chosen.filePath);
}

const windowGone = (): IpcError => ({ code: 'refused', message: t('desktop.error.windowClosed') });
