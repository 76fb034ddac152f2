// Everything that passes between a window and the main process. payload-checks.ts lists the requests and guards them,
// desktop-api.ts calls them, and electron/ipc/handle.ts answers them.
// Knows nothing of meetings: files are bytes with a name.

import type { InferOutput } from 'valibot';
import type { Result } from '../base/result.ts';
import type { BackupAnswers } from './backups.ts';
import type { CalendarAnswers, CalendarStatus } from './calendar.ts';
import type { IpcError } from './errors.ts';
import type { FolderAnswers } from './markdown-folder.ts';
import type { MenuCommand } from './menu-command.ts';
import type { PAYLOAD_CHECKS } from './payload-checks.ts';
import type { ShellAnswers, ShellStatus } from './shell.ts';
import type { TicketAnswers } from './tickets.ts';

/** What the main process answers. A channel that is not listed answers `null`. */
interface Answers extends BackupAnswers, CalendarAnswers, FolderAnswers, ShellAnswers, TicketAnswers {
  /** Shows the open dialog; `null` when the user cancels. */
  'file:open': OpenedFile | null;
  /** Gives the next file that the system handed over (double click, second start); `null` when there is none. */
  'file:take': OpenedFile | null;
  'file:save': SaveOutcome;
  /** Asks where to save what is too large for one message; false when the user cancels. Then its parts come. */
  'file:begin': boolean;
  /** What the page at an http or https address calls itself. */
  'link:read-title': string;
  /** Starts the relay on this computer's network, so that others on it can join without any server. */
  'lan:start': LanState;
  'relay:probe':
    | 'relay'
    | 'sign-in'
    | 'login'
    | 'password'
    | 'redirect'
    | 'moved'
    | 'certificate'
    | 'crowded'
    | 'none';
  'lan:stop': LanState;
  'lan:state': LanState;
  /** Joins or leaves the peer-to-peer network. The page has shown `desktop.peerNotice`. */
  'lan:peers': LanState;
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
  'calendar:changed': CalendarStatus | null;
  'lan:changed': LanState;
  'shell:changed': ShellStatus;
}

export type Progress = NonNullable<Payload<'window:show-progress'>>;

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
  /** While this computer's relay should run, but does not start. */
  readonly fault?: { readonly takenPort: number } | { readonly reason: string };
}

export type PeerMode = Payload<'lan:peers'>;

export interface PeerState {
  /** The loopback URL through which the page reaches peer addresses. */
  readonly gateway: string;
  /** This computer's own peer address; `null` for a guest. */
  readonly address: string | null;
  /** The address of this computer's stand-in, once the user has agreed to run one. */
  readonly standIn?: string;
  readonly network?: PeerNetworkState;
  /** Why computers that the page waits for are not reached, by their public key. */
  readonly failures?: Readonly<Record<string, DialFailure>>;
}

/**
 * `offline`: the peer-to-peer network has stopped answering. `blocked`: it has never answered on this local network.
 * `unannounced`: it answers, but others cannot look this computer up.
 */
export type PeerNetworkState = 'connecting' | 'online' | 'offline' | 'blocked' | 'unannounced';

/** `no-route`: the other computer answers through the network, but hole punching fails. */
export type DialFailure = 'absent' | 'no-route';

export type SaveOutcome = 'saved' | 'cancelled';

export type RequestChannel = keyof typeof PAYLOAD_CHECKS;
export type EventChannel = keyof Events;
export type Payload<C extends RequestChannel> = InferOutput<(typeof PAYLOAD_CHECKS)[C]>;
type Answered = Answers & Record<Exclude<RequestChannel, keyof Answers>, null>;
export type Answer<C extends RequestChannel> = Result<Answered[C], IpcError>;
