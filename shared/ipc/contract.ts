// Everything that passes between a window and the main process, on one screen. Both ends are derived from it: the
// preload calls these channels, electron/ipc/handle.ts answers them, shared/ipc/payload-checks.ts guards them.
// Knows nothing of meetings: files are bytes with a name.

import type { Result } from '../base/result.ts';
import type { BackupRequests } from './backups.ts';
import type { IpcError } from './errors.ts';
import type { MenuCommand } from './menu-command.ts';
import type { ShellRequests, ShellStatus } from './shell.ts';
import type { TicketRequests } from './tickets.ts';
import type { TimerWindow } from './timer-window.ts';

/** A window asks, the main process answers. `null` stands for nothing. */
export interface Requests extends BackupRequests, ShellRequests, TicketRequests {
  /** Shows the open dialog; `null` when the user cancels. */
  'file:open': { payload: null; answer: OpenedFile | null };
  /** Gives the next file that the system handed over (double click, second start); `null` when there is none. */
  'file:take': { payload: null; answer: OpenedFile | null };
  'file:save': { payload: FileToSave; answer: SaveOutcome };
  /** Asks where to save what is too large for one message; false when the user cancels. Then its parts come. */
  'file:begin': { payload: Omit<FileToSave, 'bytes'>; answer: boolean };
  'file:add': { payload: Uint8Array; answer: null };
  /** True after the last part: the file appears. False: nothing is left of it. */
  'file:end': { payload: boolean; answer: null };
  /** Opens a copy in the program that the system has for it; refuses kinds that could run. */
  'file:show': { payload: FileToSave; answer: null };
  /** Opens an email that the page has written in the system's mail app; refuses all but `.eml`. */
  'file:mail': { payload: FileToSave; answer: null };
  /** Opens an http, https, mailto or tel address outside the app. */
  'link:open': { payload: string; answer: null };
  /** What the page at an http or https address calls itself. */
  'link:read-title': { payload: string; answer: string };
  /** True while something written here is not yet stored. From the first call on, closing asks the window first. */
  'window:set-unsaved': { payload: boolean; answer: null };
  'window:set-unsent': { payload: boolean; answer: null };
  /** True while others are in a meeting that this computer hosts. */
  'window:set-guests': { payload: boolean; answer: null };
  /** The answer to `window:closing`: true when everything is stored now. */
  'window:finish-closing': { payload: boolean; answer: null };
  /** True while a meeting runs: timers are not throttled and the screen stays on. */
  'window:keep-awake': { payload: boolean; answer: null };
  /** What the taskbar or dock shows on the window's icon; `null` for nothing. */
  'window:show-progress': { payload: Progress | null; answer: null };
  /** Opens a timer beside the window that asks, or brings it before the user. It closes with that window. */
  'timer:open': { payload: TimerWindow; answer: null };
  /** WebSocket addresses of relays that the page was invited to: it reaches no others. */
  'relay:allow': { payload: readonly string[]; answer: null };
  /** Starts the relay on this computer's network, so that others on it can join without any server. */
  'lan:start': { payload: null; answer: LanState };
  'lan:stop': { payload: null; answer: LanState };
  'lan:state': { payload: null; answer: LanState };
  /** Joins or leaves the peer-to-peer network. The page has shown `desktop.peerNotice`. */
  'lan:peers': { payload: PeerMode; answer: LanState };
}

/** The main process tells a window. */
export interface Events {
  'menu:chosen': MenuCommand;
  /** At least one file waits for `file:take`. */
  'file:arrived': null;
  /** The user closes the window; it stores what it has, backs up and calls `window:finish-closing`. */
  'window:closing': null;
  /** The computer woke up, or got past its proxy: connections and clocks need a look. */
  'system:resumed': null;
  'lan:changed': LanState;
  'shell:changed': ShellStatus;
}

export interface Progress {
  /** 0 to 1. */
  readonly part: number;
  readonly state: 'running' | 'paused' | 'over';
}

export interface OpenedFile {
  readonly name: string;
  readonly bytes: Uint8Array;
}

export interface FileToSave {
  /** The proposed file name, with its extension. */
  readonly name: string;
  /** Media type, `text/markdown`. */
  readonly type: string;
  readonly bytes: Uint8Array;
  /** The system is told so, and asks before something in it runs. */
  readonly fromOthers?: boolean;
}

/** Where this computer's own relay is reached. */
export interface LanAddress {
  /** `http://192.168.1.20:4718/`: the app itself, for a guest's browser. */
  readonly page: string;
  /** `ws://192.168.1.20:4718/signal`, for an invite. */
  readonly relay: string;
}

export interface LanState {
  readonly running: boolean;
  /** The one that others most likely reach comes first; none while this computer is on no network. */
  readonly addresses: readonly LanAddress[];
  /** While this computer's relay runs: the id that it gives under every address. */
  readonly storeId?: string;
  /** While this computer is on the peer-to-peer network. */
  readonly peer?: PeerState;
}

/** A `guest` reaches others' relays through the peer-to-peer network; a `host` also offers its own. */
export const PEER_MODES = ['off', 'guest', 'host'] as const;
export type PeerMode = (typeof PEER_MODES)[number];

export interface PeerState {
  /** The loopback URL through which the page reaches peer addresses. */
  readonly gateway: string;
  /** This computer's own peer address; `null` for a guest. */
  readonly address: string | null;
}

export type SaveOutcome = 'saved' | 'cancelled';

export type RequestChannel = keyof Requests;
export type EventChannel = keyof Events;
export type Payload<C extends RequestChannel> = Requests[C]['payload'];
export type Answer<C extends RequestChannel> = Result<Requests[C]['answer'], IpcError>;
