// What happened to the connection, in words: the lines of the Connection panel's log.

import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Instant } from '../../../../shared/domain/time.ts';
import { shownName } from '../../../../shared/i18n/display-names.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { isProxyProblem } from '../../../../shared/relay/probe.ts';
import { relayName } from '../../../platform/relay-places.ts';
import type { DroppedPeer, RelayView, TransportState } from '../../../sync/transport.ts';
import { cleanName } from '../../identity.ts';
import type { LogLine, Merge, PersonHere, SyncStatus } from '../../sync-types.ts';
import { nameList } from '../people/people-words.ts';

export interface SyncLog {
  readonly store: StoreApi<{ readonly lines: readonly LogLine[] }>;
  add(...texts: readonly string[]): void;
}

const KEPT = 200;

export function createSyncLog(now: () => Instant): SyncLog {
  const store = createStore<{ readonly lines: readonly LogLine[] }>(() => ({ lines: [] }));
  return {
    store,
    add: (...texts) => {
      if (texts.length === 0) return;
      const at = now();
      const lines = [...store.getState().lines, ...texts.map((text) => ({ at, text }))];
      store.setState({ lines: lines.slice(-KEPT) });
    },
  };
}

/** `names` are those of the others who are live. */
export function statusWords(
  before: SyncStatus,
  after: SyncStatus,
  names: readonly string[],
): readonly string[] {
  const lines: string[] = [];
  if (after.state !== before.state && after.state === 'live')
    lines.push(
      names.length > 0
        ? t('share.log.liveWith', { names: nameList(names.map(shownName)) })
        : t('share.log.live'),
    );
  if (after.state !== before.state && after.state === 'offline')
    lines.push(t(after.unreachable ? `share.unreachable.${after.unreachable}` : 'share.status.offline'));
  else if (after.unreachable !== before.unreachable && isProxyProblem(after.unreachable))
    lines.push(t(`share.unreachable.${after.unreachable}`));
  if (after.hint !== null && after.hint !== before.hint) lines.push(t(`share.hint.${after.hint}.title`));
  if (after.state === 'live' && after.hint === null && before.hint !== null)
    lines.push(t('share.log.resolved'));
  return lines;
}

/** Nobody is said to be silent or gone whom this computer could not have heard. */
export function peopleWords(
  before: readonly PersonHere[],
  after: readonly PersonHere[],
  isCutOff: (person: PersonHere) => boolean,
): readonly string[] {
  const known = new Map(before.map((person) => [person.user, person]));
  return after.flatMap(({ user, name, liveness }) => {
    const person = known.get(user);
    const was = person?.liveness ?? 'away';
    const who = shownName(name);
    if (was === liveness) return [];
    if (liveness === 'live')
      return [was === 'doubtful' ? t('share.log.back', { name: who }) : t('share.log.here', { name: who })];
    if (person && isCutOff(person)) return [];
    return [
      liveness === 'doubtful' ? t('share.log.silent', { name: who }) : t('share.log.left', { name: who }),
    ];
  });
}

export function meshWords(before: TransportState | null, after: TransportState): readonly string[] {
  if (before?.relays === after.relays && before.dropped === after.dropped) return [];
  const known = new Map(before?.relays.map(({ url, state }) => [url, state]));
  const relays = after.relays.flatMap((relay) => relayWords(known.get(relay.url), relay));
  const heard = new Set(before?.dropped.map(({ device }) => device));
  const dropped = after.dropped.filter(({ device }) => !heard.has(device)).map(dropWords);
  return [...relays, ...dropped];
}

function relayWords(before: RelayView['state'] | undefined, { url, state }: RelayView): readonly string[] {
  if (before === state) return [];
  const name = relayName(url);
  if (state === 'up') return [t('share.log.serverUp', { server: name })];
  if (state === 'refused' || state === 'wrong-token') return [t('share.log.serverRefused', { server: name })];
  return before === 'up' ? [t('share.log.serverDown', { server: name })] : [];
}

function dropWords({ name, reason }: DroppedPeer): string {
  return t(`share.blocked.${reason}`, { name: shownName(cleanName(name)) });
}

export function mergeWords({ changes, authors }: Merge): string {
  const count = changes.length;
  return authors.length === 0
    ? t('share.merge.summary', { count })
    : t('share.merge.summaryBy', { count, names: nameList(authors) });
}
