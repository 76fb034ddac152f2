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
import { createGossip, withNotice } from './refusal-gossip.ts';
import { isCurrent, type Notice } from './series-refusals.ts';

/** While the writer goes on typing, its notice is renewed at most this often. */
const RENEW_MS = 15_000;

/** Kept by document, because a notice outlasts the connection that brought it. */
const awaited = new WeakMap<Y.Doc, readonly Notice[]>();

const noticesOf = (doc: Y.Doc): readonly Notice[] => awaited.get(doc) ?? [];

export function lacksRefusedChanges(doc: Y.Doc): boolean {
  return noticesOf(doc).some((notice) => isCurrent(notice) && bringsNews(doc, notice));
}

export async function loadRefusals(settings: Settings, id: MeetingId, doc: Y.Doc): Promise<void> {
  const stored = await settings.get(`refused:${id}`);
  awaited.set(doc, stored.reduce(withNotice, noticesOf(doc)));
}

/** Call `poll` regularly. It sends and stores nothing unless changes were newly refused or have arrived. */
export function followRefusals(
  settings: Settings,
  { id, doc }: { readonly id: MeetingId; readonly doc: Y.Doc },
  log: RoomLog,
  reader: LogReader,
  writer: LogWriter | null,
): { poll(): void; stop(): void } {
  const isOpen = (notice: Notice): boolean =>
    isCurrent(notice) && (notice.isOwn ? !reader.coverage.has(notice) : bringsNews(doc, notice));
  const change = (next: (known: readonly Notice[]) => readonly Notice[]): void => {
    awaited.set(doc, next(noticesOf(doc)));
    settings.update(`refused:${id}`, next).catch(console.warn);
  };
  const keep = (notice: Notice): void => {
    const known = noticesOf(doc);
    if (isOpen(notice) && withNotice(known, notice) !== known) change((all) => withNotice(all, notice));
  };
  const gossip = createGossip({ known: () => (writer ? noticesOf(doc) : []), keep, send: log.send });
  log.listen({ onLive: gossip.tellSoon, onEphemeral: gossip.hear, onPeerLeft: gossip.left });
  const announce = writer && announceRefusals(doc, log, reader, writer, keep);
  return {
    poll: () => {
      announce?.();
      if (!noticesOf(doc).every(isOpen)) change((all) => all.filter(isOpen));
    },
    stop: gossip.stop,
  };
}

function announceRefusals(
  doc: Y.Doc,
  log: RoomLog,
  reader: LogReader,
  writer: LogWriter,
  keep: (notice: Notice) => void,
): () => void {
  let last: { readonly changes: Changes; readonly at: number } | null = null;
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
      log.send({ type: 'refused', ...changes, age: 0 });
    keep({ ...changes, at: Date.now(), isOwn: true });
    last = { changes, at: performance.now() };
  };
}
