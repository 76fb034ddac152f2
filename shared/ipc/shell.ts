// The channels behind the menu, the tray, updates, the keychain and the proxy.
import * as v from 'valibot';
import { MENU_COMMANDS } from './menu-command.ts';

export const MAX_RECENT = 8;
export const MAX_LABEL_LENGTH = 120;
export const MAX_CREDENTIAL_LENGTH = 512;
/** Without letters: Ctrl+Alt is AltGr on many layouts. "Ctrl" is Command on a Mac. */
export const GLOBAL_SHORTCUTS = ['Ctrl Alt Enter', 'Ctrl Alt Shift Enter', 'Ctrl Shift F9'] as const;

const destination = {
  title: v.pipe(v.string(), v.maxLength(MAX_LABEL_LENGTH)),
  route: v.pipe(v.string(), v.regex(/^\/m(?:\/[\w-]{1,64}){1,3}$/)),
};

const PAGE_STATE = v.strictObject({
  /** Those that apply now. */
  commands: v.pipe(v.array(v.picklist(MENU_COMMANDS)), v.maxLength(MENU_COMMANDS.length)),
  running: v.nullable(v.strictObject({ ...destination, paused: v.boolean() })),
  recent: v.pipe(v.array(v.strictObject(destination)), v.maxLength(MAX_RECENT)),
  hasShared: v.boolean(),
});

export const SHELL_PREFERENCES = v.strictObject({
  tray: v.boolean(),
  autoUpdate: v.boolean(),
  shortcut: v.picklist(['off', ...GLOBAL_SHORTCUTS]),
});

export const THEME = v.picklist(['system', 'light', 'dark']);

const credential = v.pipe(v.string(), v.minLength(1), v.maxLength(MAX_CREDENTIAL_LENGTH));
const proxyAddress = v.pipe(v.string(), v.regex(/^[\w.:[\]-]{1,255}:\d{1,5}$/));

/** `address` is the proxy that the user was shown. */
const PROXY_ANSWER = v.variant('action', [
  v.strictObject({
    action: v.literal('sign-in'),
    address: proxyAddress,
    username: credential,
    password: credential,
    remember: v.boolean(),
  }),
  v.strictObject({ action: v.picklist(['sign-out', 'ask']), address: proxyAddress }),
]);

export const SHELL_CHECKS = {
  'shell:language': v.pipe(v.string(), v.regex(/^[a-z]{2}(?:-[A-Z]{2})?$/)),
  /** The page's theme, for what the system draws: the menu bar, menus, dialogs and the title bar. */
  'shell:theme': THEME,
  'shell:report': PAGE_STATE,
  'shell:status': v.null(),
  'shell:configure': SHELL_PREFERENCES,
  /** Brings the main window to the front, also from the tray. */
  'shell:show': v.null(),
  'shell:toggle-narrow': v.null(),
  'shell:free-bytes': v.null(),
  /** The page's script runs, and has had an answer from the main process. */
  'shell:started': v.null(),
  'update:check': v.null(),
  'update:install': v.null(),
  'key:create': v.null(),
  'key:unwrap': v.pipe(v.string(), v.minLength(1), v.maxLength(2048), v.base64()),
  'proxy:answer': PROXY_ANSWER,
};

export type PageState = v.InferOutput<typeof PAGE_STATE>;
export type Theme = v.InferOutput<typeof THEME>;
export type ShellPreferences = v.InferOutput<typeof SHELL_PREFERENCES>;

export type ProxyAnswer = v.InferOutput<typeof PROXY_ANSWER>;

export interface ProxyStatus {
  /** `host:port`. */
  readonly address: string;
  /** While `signed-out`, the user is not asked again. */
  readonly phase: 'asking' | 'refused' | 'signed-in' | 'signed-out';
}

export interface UpdateStatus {
  readonly phase: 'unavailable' | 'idle' | 'checking' | 'current' | 'downloading' | 'ready' | 'failed';
  /** Of the update, once one is known. */
  readonly version: string;
}

export interface WindowStatus {
  readonly isNarrow: boolean;
  /** False on Wayland, where an app can neither place a window nor keep it on top. */
  readonly canStayOnTop: boolean;
}

export interface ShellStatus {
  readonly preferences: ShellPreferences;
  readonly shortcutTaken: boolean;
  readonly window: WindowStatus;
  readonly hasKeychain: boolean;
  readonly update: UpdateStatus;
  /** The proxy that last asked for a password. */
  readonly proxy: ProxyStatus | null;
}

export interface ShellAnswers {
  'shell:status': ShellStatus;
  /** Makes the main window narrow and keeps it on top, or brings it back. */
  'shell:toggle-narrow': WindowStatus;
  /** The free space on the data folder's disk; `null` for a drive that reports no size. */
  'shell:free-bytes': number | null;
  /** A new data key, encrypted by the system's keychain; `null` without one. */
  'key:create': string | null;
  /** The data key in base64; `null` when the keychain is locked, missing or a different one. */
  'key:unwrap': string | null;
}

export type ShellChannel = keyof typeof SHELL_CHECKS;

export interface Keychain {
  createKey(): Promise<ShellAnswers['key:create']>;
  unwrapKey(wrapped: string): Promise<ShellAnswers['key:unwrap']>;
}
