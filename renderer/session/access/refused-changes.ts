// A relay that is full still forwards messages. A writer whose changes it refuses names them to the others, who then know
// that they are not synced until those changes arrive, by whatever way.

import type * as Y from 'yjs';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { Settings } from '../../storage/settings.ts';
import { type Changes, changesOf } from '../../sync/relay/coverage.ts';
import type { LogReader } from '../../sync/relay/log-reader.ts';
import type { LogWriter } from '../../sync/relay/log-writer.ts';
import { MAX_REFUSED_RUNS } from '../../sync/relay/payloads.ts';
import type { RoomLog } from '../../sync/relay/room-log.ts';
import { bringsNews } from '../../sync/validation/read-update.ts';

type Notice = Changes & { readonly at: number };

/** While the writer goes on typing, its notice is renewed at most this often. */
const RENEW_MS = 15_000;
/** The writer may never return. If it does and is refused again, it says so again. */
const REMEMBER_MS = 7 * 24 * 60 * 60_000;
const MAX_NOTICES = 20;

/** Kept by document, because a notice outlasts the connection that brought it. */
const awaited = new WeakMap<Y.Doc, readonly Notice[]>();

function stillAwaited(doc: Y.Doc, more: readonly Notice[] = []): readonly Notice[] {
  const notices = [...(awaited.get(doc) ?? []), ...more]
    .filter((notice) => Date.now() - notice.at < REMEMBER_MS && bringsNews(doc, notice))
    .slice(0, MAX_NOTICES);
  awaited.set(doc, notices);
  return notices;
}

export function lacksRefusedChanges(doc: Y.Doc): boolean {
  return stillAwaited(doc).length > 0;
}

export async function loadRefusals(settings: Settings, id: MeetingId, doc: Y.Doc): Promise<void> {
  const stored = await settings.get(`refused:${id}`);
  if (!lacksRefusedChanges(doc)) stillAwaited(doc, stored);
}

export function hearRefusals(settings: Settings, id: MeetingId, doc: Y.Doc, log: RoomLog): void {
  log.listen({
    onEphemeral: (message, _, role) => {
      if (message.type !== 'refused' || role !== 'writer' || !bringsNews(doc, message)) return;
      if (stillAwaited(doc).length >= MAX_NOTICES) return;
      const notices = stillAwaited(doc, [{ runs: message.runs, deletes: message.deletes, at: Date.now() }]);
      settings.put(`refused:${id}`, notices).catch(console.warn);
    },
  });
}

/** Returns a function to call regularly. It sends nothing unless there are newly refused changes. */
export function announceRefusals(doc: Y.Doc, log: RoomLog, reader: LogReader, writer: LogWriter): () => void {
  let last: { readonly changes: Changes; readonly at: number } | null = null;
  /** The session that was last told on each connection. */
  const told = new Map<string, string>();
  log.listen({
    onEphemeral: (message, peer) => {
      if (message.type !== 'heartbeat' || told.get(peer) === message.hello.session) return;
      told.set(peer, message.hello.session);
      if (last) log.send({ type: 'refused', ...last.changes }, peer);
    },
    onPeerLeft: (peer) => told.delete(peer),
  });
  return () => {
    const isRefused = log.live && writer.refusal !== null && writer.refusal !== 'offline';
    const { has } = reader.coverage;
    if (last && (!isRefused || has(last.changes))) last = null;
    if (!isRefused || (last && performance.now() - last.at < RENEW_MS)) return;
    const { runs, deletes } = changesOf(doc);
    const changes = {
      runs: runs.filter((run) => !has({ runs: [run], deletes: [] })).slice(-MAX_REFUSED_RUNS),
      deletes: deletes.filter((run) => !has({ runs: [], deletes: [run] })).slice(-MAX_REFUSED_RUNS),
    };
    if (!has(changes) && JSON.stringify(changes) !== JSON.stringify(last?.changes))
      log.send({ type: 'refused', ...changes });
    last = { changes, at: performance.now() };
  };
}
