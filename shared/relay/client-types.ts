import type { Dispose } from '../base/disposer.ts';
import type { Result } from '../base/result.ts';
import type { DisconnectReason } from './connection.ts';
import type { Cursor, Policy, Refusal, RelayInfo, Role, RoomId, SignedRecord } from './protocol.ts';
import type { Signer } from './signing.ts';

export type RelayStatus =
  | { readonly state: 'connecting' }
  /** `peer` is the id under which others see this connection. */
  | { readonly state: 'online'; readonly info: RelayInfo; readonly peer: string }
  | { readonly state: 'offline'; readonly reason: DisconnectReason };

export interface RelayClient {
  readonly status: RelayStatus;
  /** Lasts across reconnections, until it is closed or refused. */
  subscribe(options: SubscribeOptions): Subscription;
  /** While held, a dead line is noticed within four seconds and retried every second. For an open meeting. */
  keepAlert(): Dispose;
  /** Tells this computer's own stand-in which rooms to admit. It erases the others. */
  keepOnly(rooms: readonly RoomId[]): void;
  /** Skips the backoff: for when the network has come back. */
  retryNow(): void;
  close(): void;
}

/** On each connection the callbacks come in this order: `onPolicy`, `onReset`, `onRecords` (each if needed), `onLive`. */
export interface SubscribeOptions {
  readonly room: RoomId;
  /** A key that the room's policy lists. */
  readonly signer: Signer;
  /** The newest policy known. It creates the room, or brings a restored relay up to date. */
  readonly policy: Policy | null;
  /** `null` starts at the latest snapshot. */
  readonly cursor: Cursor | null;
  /** Also deliver retained records that a snapshot has replaced: for when a snapshot proves unusable. */
  readonly history?: boolean;
  /** A newer policy, with its signature verified. Comes before any refusal that it causes. */
  onPolicy?(policy: Policy): void;
  /** The cursor is not in this log, which is now read from the start. The relay may lack changes that it once had. */
  onReset?(): void;
  /** In log order, own records included. NOT verified: see `verifyRecord` and `mayAppend`. */
  onRecords(records: readonly SignedRecord[], cursor: Cursor): void;
  /** Caught up: the time to send an outbox. `sinceSnapshot` counts the records that no snapshot covers. */
  onLive?(state: { readonly role: Role; readonly cursor: Cursor; readonly sinceSnapshot: number }): void;
  /** The connection was lost, and with it every peer. */
  onOffline?(): void;
  /** `forbidden`, `deleted` and `bad-signature` end the subscription. After any other reason it keeps trying. */
  onRefused?(reason: Refusal): void;
  /** `peer` and `role` are the relay's word. */
  onEphemeral?(body: Uint8Array, from: { readonly peer: string; readonly role: Role }): void;
  onPeerLeft?(peer: string): void;
}

/** After `offline` a request may or may not have taken effect. Every request is safe to repeat. */
export type Reply<T> = Promise<Result<T, Refusal | 'offline'>>;

export interface Subscription {
  /** Requests fail with `offline` while this is false. Nothing is queued. */
  readonly live: boolean;
  /** Succeeds once the record is committed and `onRecords` has passed it. An identical record is stored once. */
  append(record: SignedRecord): Reply<void>;
  setPolicy(policy: Policy): Reply<void>;
  /** Forwarded to the other subscribers, or to one peer. Never stored; dropped when offline or too large. */
  sendEphemeral(body: Uint8Array, to?: string): void;
  /** Writers only. `name` has 1 to 96 characters of `A-Za-z0-9_.-`. Replaces a blob of the same name. */
  putBlob(name: string, body: Uint8Array): Reply<void>;
  getBlob(name: string): Reply<Uint8Array>;
  listBlobs(prefix: string): Reply<readonly string[]>;
  deleteBlobs(prefix: string): Reply<void>;
  close(): void;
}
