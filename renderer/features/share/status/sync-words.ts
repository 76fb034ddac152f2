// The state of working together in words and a shape. Pure.

import type { TimeFormat } from '../../../../shared/domain/calendar/time-format.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { isProxyProblem, type ProxyProblem } from '../../../../shared/relay/probe.ts';
import { proxyWords } from '../../../platform/check-relay.ts';
import type { PeerProblem } from '../../../platform/peer-problem.ts';
import { doubtWords } from '../../../session/meeting/people/people-words.ts';
import type { PersonHere, Room, SyncHint, SyncStatus } from '../../../session/sync-types.ts';

/** Seen beside the words: a full dot is live, half a dot connects, a ring is alone, a dashed ring is offline. */
export type ChipShape = 'full' | 'half' | 'ring' | 'dashed' | 'alert';

export interface ChipWords {
  readonly shape: ChipShape;
  readonly main: string;
  /** What follows the main words where there is room; always part of the accessible name. */
  readonly rest: string;
}

/** What the chip knows beside the status. */
export interface ChipFacts {
  readonly shared: boolean;
  /** This device became a viewer or lost access while it had changes that nobody else has. */
  readonly hasUnsendable?: boolean | undefined;
  readonly ended?: Room['ended'];
  /** Not shared yet, but it goes to the members of its series as soon as a relay answers. */
  readonly isWaiting?: boolean;
  /** Own changes still on their way, as far as it has held for a moment; `null` while nothing steady can be said. */
  readonly onTheWay: number | null;
}

/** What somebody has to do something about; else a hint is for who asks. */
export function asksForAct(hint: SyncHint): boolean {
  return hint !== 'some-unreached' && hint !== 'use-team-server';
}

export function chipWords(
  status: SyncStatus,
  { shared, onTheWay, ended, isWaiting, hasUnsendable }: ChipFacts,
): ChipWords {
  const unsendable = hasUnsendable ? t('share.status.unsendable') : '';
  if (ended) return { shape: 'ring', main: t('share.status.ended'), rest: unsendable };
  if (isWaiting) return { shape: 'dashed', main: t('share.status.waiting'), rest: '' };
  const { state, peers, hint } = status;
  const pending = unsendable || unsentWords(status);
  const nobodyElse: ChipWords = {
    shape: 'ring',
    main: t('share.status.alone'),
    rest: pending || (status.lastConfirmedAt === null ? '' : t('share.status.synced')),
  };
  const alert =
    hint && asksForAct(hint) ? ({ shape: 'alert', rest: t(`share.hint.${hint}.short`) } as const) : null;
  switch (state) {
    case 'alone':
      return shared ? nobodyElse : { shape: 'ring', main: t('share.status.local'), rest: '' };
    case 'offline':
      return { shape: 'dashed', main: offlineLabel(status), rest: pending };
    case 'looking': {
      if (status.nobodyElse) return { ...nobodyElse, ...alert };
      return { shape: 'half', main: t('share.status.looking'), rest: '' };
    }
    case 'connecting':
      return { shape: 'half', main: t('share.status.connecting'), rest: '' };
    case 'live':
      return {
        ...(alert ?? { shape: 'full', rest: onTheWay === null ? '' : deliveryWords(onTheWay, pending) }),
        main: t('share.status.online', { count: peers + 1 }),
      };
    case 'degraded':
      return {
        shape: 'alert',
        main: t('share.status.degraded'),
        rest: hint ? t(`share.hint.${hint}.short`) : '',
      };
  }
}

const WITHOUT = {
  host: 'share.state.withoutHost',
  server: 'share.state.withoutServer',
  either: 'share.state.withoutEither',
} as const;

export function hasKnownCause(reason: SyncStatus['unreachable']): reason is PeerProblem | ProxyProblem {
  return reason !== null && !(reason in WITHOUT);
}

/** The one thing to do about a lost connection. */
export function nextStep(reason: SyncStatus['unreachable'], isViewer = false): string {
  if (hasKnownCause(reason)) return t(`share.nextStep.${reason}`);
  return t(isViewer ? 'share.notice.offlineViewer' : 'share.notice.offlineHint');
}

function offlineLabel({ unreachable }: SyncStatus): string {
  return t(unreachable ? `share.status.unreachable.${unreachable}` : 'share.status.offline');
}

/** What no other device has yet; '' for nothing. */
export function unsentWords({ unsent, unsentFiles }: SyncStatus): string {
  const counts = { changes: unsent, files: unsentFiles };
  if (unsentFiles > 0) return t('share.unsentFiles', counts);
  return unsent > 0 ? t('share.unsent', { count: unsent }) : '';
}

function deliveryWords(count: number, pending: string): string {
  if (count === 0) return pending || t('share.status.synced');
  return t('share.status.syncing', { count });
}

/** The state in a sentence, for the Connection panel. */
export function stateSentence(
  status: SyncStatus,
  facts: Pick<ChipFacts, 'shared' | 'ended' | 'isWaiting'> & { readonly byChoice: boolean },
  isViewer = false,
): string {
  if (facts.ended) return t(`share.ended.${facts.ended}`);
  if (facts.isWaiting) return t('share.error.waitsForSeries');
  switch (status.state) {
    case 'alone':
      return t(facts.shared ? 'share.state.alone' : 'share.state.local');
    case 'offline':
      if (status.unreachable && !facts.byChoice)
        return `${t(`share.unreachable.${status.unreachable}`)} ${nextStep(status.unreachable, isViewer)}`;
      if (isViewer) return `${t('share.notice.offline')} ${nextStep(null, true)}`;
      return t(facts.byChoice ? 'share.state.workingOffline' : 'share.state.offline');
    case 'looking':
      if (status.unreachable === 'absent') return `${t('share.unreachable.absent')} ${nextStep('absent')}`;
      if (status.nobodyElse) return t('share.state.alone');
      return t(status.relayUp ? 'share.state.looking' : 'share.state.connectingToServer');
    case 'connecting':
      return t('share.state.connecting');
    case 'live': {
      const online = t('share.state.live', { count: status.peers });
      // A refused token has its own hint, and that server is within reach.
      if (status.relayUp || status.hint === 'wrong-token') return online;
      if (isProxyProblem(status.unreachable))
        return `${online} ${t(WITHOUT.server)} ${proxyWords(status.unreachable)}`;
      return `${online} ${t(WITHOUT[hasKnownCause(status.unreachable) ? 'host' : (status.unreachable ?? 'server')])}`;
    }
    case 'degraded':
      return t('share.state.degraded');
  }
}

export interface HintWords {
  readonly title: string;
  readonly text: string;
}

/** What is wrong, what is safe and what to do. */
export function hintWords(hint: SyncHint): HintWords {
  return { title: t(`share.hint.${hint}.title`), text: t(`share.hint.${hint}.text`) };
}

/** "direct, up to date", "last seen 8 s ago, reconnecting", "away since 11:07"; cut off, "last seen 11:07". */
export function personWords(person: PersonHere, now: Instant, times: TimeFormat, isCutOff: boolean): string {
  const doubt = isCutOff
    ? t('share.person.lastSeen', {
        time:
          times.dateOf(person.lastSeen) === times.dateOf(now)
            ? times.time(person.lastSeen)
            : times.moment(person.lastSeen),
      })
    : doubtWords(person, now, times);
  const parts =
    doubt === null
      ? [
          t(`share.path.${person.path}`),
          ...(person.upToDate === null
            ? []
            : [t(person.upToDate ? 'share.person.upToDate' : 'share.person.behind')]),
        ]
      : [doubt];
  if (person.version === 'older') parts.push(t('share.person.older'));
  if (person.version === 'newer') parts.push(t('share.person.newer'));
  return parts.join(', ');
}

/** How far the shared clock can be trusted. `offset` and `uncertainty` in milliseconds. */
export function clockWords(uncertainty: number | null, offset: number): string {
  if (uncertainty === null && Math.round(offset) !== 0) return t('share.clock.carried');
  if (uncertainty === null) return t('share.clock.own');
  const seconds = Math.abs(offset) / 1000;
  const side = seconds < 1 ? 'none' : offset > 0 ? 'behind' : 'ahead';
  return t('share.clock.synced', { ms: Math.max(1, Math.ceil(uncertainty)), side, seconds });
}
