// Connection lifecycle: connects, leaves and connects anew as the room, the person and the page ask
// for it, one after the other.

import type { StoreApi } from 'zustand/vanilla';
import { debounce } from '../../../../shared/base/debounce.ts';
import { createDisposer } from '../../../../shared/base/disposer.ts';
import { checkDocument } from '../../../../shared/doc/check-document.ts';
import { eraseBeforeSharing } from '../../../../shared/doc/erase.ts';
import { errorText, t } from '../../../../shared/i18n/translate.ts';
import type { Host } from '../../../platform/host.ts';
import type { RelayService } from '../../access/relay-service.ts';
import type { ReplicaOptions } from '../../access/replica.ts';
import { isReadOnly, sameInvite, sameRelays } from '../../library/rooms/room-memory.ts';
import type { Me } from '../../services.tsx';
import type { Caret, MeetingSync, Room } from '../../sync-types.ts';
import { whenIdle } from '../../when-idle.ts';
import type { Connection, ConnectionOptions, Connector } from './connection.ts';
import { fetchConnection } from './connection-code.ts';
import type { Place } from './presence.ts';
import type { StatusMonitor } from './status-monitor.ts';

export interface ConnectionLifecycle
  extends Pick<MeetingSync, 'setName' | 'setPlace' | 'setCaret' | 'noteTyping' | 'allow'> {
  /** Begins to listen to the page, and connects once the meeting is on the screen; at once where it has yet to come. */
  start(): void;
  /** Brings the connection to what the room asks for now. */
  settle(): void;
  kick(reason: 'online' | 'resume' | 'user'): void;
  me(): Me;
  pause(paused: boolean): void;
  close(): Promise<void>;
}

export interface ConnectionLifecycleOptions
  extends Pick<ConnectionOptions, 'session' | 'clock' | 'files' | 'newId' | 'beforeMerge' | 'onMerge'> {
  readonly source: Pick<ReplicaOptions, 'stored' | 'meeting'>;
  readonly relays: RelayService | undefined;
  readonly me: Me;
  readonly room: StoreApi<{ readonly room: Room | null }>;
  readonly host: Host;
  readonly monitor: Pick<StatusMonitor, 'connected' | 'paused' | 'changed' | 'unsent' | 'apart' | 'remember'>;
  /** Nothing of the meeting is here yet. */
  readonly waiting: () => boolean;
  /** Why no connection could be made. */
  readonly onFailure: (words: string) => void;
}

/** After a connection could not even be begun: its code is fetched from the net where a browser is a guest. */
const AGAIN_AFTER = 5_000;

export function createConnectionLifecycle(options: ConnectionLifecycleOptions): ConnectionLifecycle {
  const { source, session, room, host, clock, monitor } = options;
  const off = createDisposer();
  let me = options.me;
  let place: Place = { view: '', item: null };
  let caret: Caret | null = null;
  let connector: Connector | null = null;
  let connection: Connection | null = null;
  let connectedTo: Room | null = null;
  let started = false;
  let hidden = false;
  let paused = false;
  let closed = false;
  let working: Promise<void> = Promise.resolve();
  let leaving: Promise<void> = Promise.resolve();
  let failure = '';
  const retry = debounce(settle, AGAIN_AFTER);
  off.add(
    room.subscribe(({ room: next }, before) => {
      const { doc } = source.stored;
      const isFirstShare = next && !before.room && !next.guest && !isReadOnly(next);
      if (isFirstShare && checkDocument(doc).length === 0) eraseBeforeSharing(doc);
    }),
  );

  function wanted(): Room | null {
    const { room: current } = room.getState();
    return started && !hidden && !paused && !closed && current && !current.offline && !current.ended
      ? current
      : null;
  }

  function settle(): void {
    retry.cancel();
    working = working.then(reconcile).then(() => {
      failure = '';
    }, failed);
  }

  function failed(error: unknown): void {
    const words = t('share.log.failed', { reason: errorText(error) });
    if (words !== failure) options.onFailure(words);
    failure = words;
    if (!closed) retry();
  }

  async function reconcile(): Promise<void> {
    const next = wanted();
    if (connection && connectedTo && next && sameConnection(connectedTo, next)) return;
    if (connection) await leave();
    if (next) await enter(next);
  }

  async function enter(next: Room): Promise<void> {
    const { invite } = next;
    const [{ createConnector }, hub] = await Promise.all([
      fetchConnection(),
      options.relays?.hub() ?? null,
      host.allowRelays(invite.relays),
      leaving,
    ]);
    // Much may have happened meanwhile.
    if (!sameConnection(next, wanted())) return settle();
    connector ??= createConnector(source.stored.doc);
    connectedTo = next;
    connection = connector.connect({
      hub,
      source: { ...source, room: next, me: () => me },
      session,
      place,
      unsent: monitor.unsent(),
      clock,
      files: options.files,
      newId: options.newId,
      apart: monitor.apart,
      beforeMerge: options.beforeMerge,
      onMerge: options.onMerge,
    });
    connection.presence.setCaret(caret);
    monitor.connected(connection);
  }

  function leave(): Promise<void> {
    if (connection) leaving = connection.leave();
    connection = null;
    connectedTo = null;
    monitor.connected(null);
    return leaving;
  }

  function kick(reason: 'online' | 'resume' | 'user'): void {
    if (reason === 'resume') clock.resume();
    connection?.retryNow();
    if (!connection) settle();
    monitor.changed();
  }

  function onPageHide(): void {
    hidden = true;
    // Now, not in its turn: there is no later for a page that goes.
    void leave();
    monitor.remember().catch(console.error);
  }

  function onPageShow(): void {
    if (!hidden) return;
    hidden = false;
    clock.resume();
    settle();
  }

  function listen(target: EventTarget, type: string, listener: () => void): void {
    target.addEventListener(type, listener);
    off.add(() => target.removeEventListener(type, listener));
  }

  return {
    start: () => {
      listen(window, 'online', () => kick('online'));
      listen(window, 'offline', monitor.changed);
      listen(window, 'pagehide', onPageHide);
      listen(window, 'pageshow', onPageShow);
      off.add(host.onResumed(() => kick('resume')));
      const begin = (): void => {
        started = true;
        settle();
      };
      if (options.waiting()) begin();
      else whenIdle(begin);
    },
    settle,
    kick,
    setName: (name) => {
      me = { ...me, name };
      connection?.presence.setName(name);
    },
    setPlace: (next) => {
      place = next;
      connection?.presence.setPlace(next);
    },
    setCaret: (next) => {
      caret = next;
      connection?.presence.setCaret(next);
    },
    noteTyping: () => connection?.presence.noteTyping(),
    me: () => me,
    pause: (next) => {
      paused = next;
      monitor.paused(next);
      settle();
    },
    allow: (device) => connection?.mesh?.allow(device),
    close: async () => {
      closed = true;
      off.dispose();
      settle();
      await working;
      connector?.dispose();
    },
  };
}

function sameConnection(a: Room, b: Room | null): boolean {
  return (
    b !== null &&
    sameInvite(a.invite, b.invite) &&
    sameRelays(a.invite, b.invite) &&
    !a.nextAccess === !b.nextAccess &&
    a.seals?.at(-1) === b.seals?.at(-1)
  );
}
