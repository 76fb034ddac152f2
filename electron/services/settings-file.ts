// What this computer remembers for the shell (not for meetings): a small JSON file, read once, written whole.

import { readFileSync } from 'node:fs';
import * as v from 'valibot';
import type { Result } from '../../shared/base/result.ts';
import type { IpcError } from '../../shared/ipc/errors.ts';
import { FOLDER_CHOICE } from '../../shared/ipc/markdown-folder.ts';
import { PEER_MODES } from '../../shared/ipc/payload-checks.ts';
import { SHELL_PREFERENCES, THEME } from '../../shared/ipc/shell.ts';
import type { SaveFile } from './save-file.ts';

const rectangle = { x: v.number(), y: v.number(), width: v.number(), height: v.number() };
const boundsCheck = v.object({ ...rectangle, maximized: v.boolean() });
const timerCheck = v.object({ ...rectangle, fullScreen: v.boolean() });

const settingsCheck = v.object({
  /** Where the window was last on each display, by the display's id. */
  windows: v.record(v.string(), boundsCheck),
  lastDisplay: v.nullable(v.string()),
  /** Where each timer was, by its kind and the displays that were there. */
  timers: v.optional(v.record(v.string(), timerCheck), {}),
  backupFolder: v.exactOptional(v.string()),
  markdownFolders: v.exactOptional(
    v.array(v.object({ ...FOLDER_CHOICE.entries, id: v.string(), path: v.string(), isMount: v.boolean() })),
  ),
  /** The id of the Markdown folder that was chosen last for each series ('' for all meetings). It outlasts stopping. */
  lastMarkdownFolders: v.exactOptional(v.record(v.string(), v.string())),
  /** Where the dialogs for files and for folders start. */
  dialogFolders: v.exactOptional(v.record(v.string(), v.string())),
  /** None of this device's backups is left in Documents. */
  backupsMoved: v.exactOptional(v.boolean()),
  backupsOff: v.exactOptional(v.boolean()),
  /** The page's language and theme, so that the next start has them before the page loads. */
  language: v.exactOptional(v.string()),
  theme: v.exactOptional(THEME),
  /** Whether the system was dark when the user last stopped following it. */
  isSystemDark: v.exactOptional(v.boolean()),
  preferences: v.exactOptional(v.object(SHELL_PREFERENCES.entries)),
  trayExplained: v.exactOptional(v.boolean()),
  /** The username and password, encrypted by the system's keychain. */
  proxyLogin: v.exactOptional(v.nullable(v.object({ address: v.string(), encrypted: v.string() }))),
  /** The issue trackers that may be asked, by the root of their API: the encrypted token, or '' without one. */
  trackers: v.exactOptional(v.record(v.string(), v.string())),
  /** The user's calendar: its encrypted address, and facts about the copy in `calendar.ics`. */
  calendar: v.exactOptional(
    v.nullable(
      v.object({
        id: v.string(),
        encrypted: v.string(),
        fetchedAt: v.number(),
        hasEvents: v.boolean(),
        continues: v.exactOptional(v.record(v.string(), v.string())),
      }),
    ),
  ),
  /** The port of this computer's own relay: invites name it. */
  lanPort: v.optional(v.nullable(v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(65_535))), null),
  /** What to resume at launch. */
  hostsLan: v.optional(v.boolean(), false),
  peerMode: v.optional(v.picklist(PEER_MODES), 'off'),
  /** Whether this computer runs a stand-in while it is on the peer-to-peer network. Absent until the user has answered. */
  standsIn: v.exactOptional(v.boolean()),
});

export type WindowBounds = Readonly<v.InferOutput<typeof boundsCheck>>;
export type TimerPlace = Readonly<v.InferOutput<typeof timerCheck>>;
export type Settings = Readonly<v.InferOutput<typeof settingsCheck>>;

export const NO_SETTINGS: Settings = v.parse(settingsCheck, { windows: {}, lastDisplay: null });

export interface SettingsFile {
  readonly current: Settings;
  change(change: Partial<Settings>): Promise<Result<null, IpcError>>;
}

/** A file that is missing, broken or not to be read gives the defaults: it holds nothing that anybody would miss. */
export async function openSettings(path: string, saveFile: SaveFile): Promise<SettingsFile> {
  let current = readSettings(path);
  let writing: Promise<unknown> = Promise.resolve();
  return {
    get current() {
      return current;
    },
    change: (change) => {
      current = { ...current, ...change };
      const bytes = new TextEncoder().encode(`${JSON.stringify(current, null, 2)}\n`);
      // One after the other: two renames at once could leave the older one standing.
      const write = writing.then(() => saveFile(path, bytes));
      writing = write;
      return write;
    },
  };
}

/** Synchronous, for what must be known before the app is ready. */
export function readSettings(path: string): Settings {
  try {
    const checked = v.safeParse(settingsCheck, JSON.parse(readFileSync(path, 'utf8')));
    return checked.success ? checked.output : NO_SETTINGS;
  } catch (error) {
    const unreadable = error instanceof Error && 'code' in error;
    if (unreadable || error instanceof SyntaxError) return NO_SETTINGS;
    throw error;
  }
}
