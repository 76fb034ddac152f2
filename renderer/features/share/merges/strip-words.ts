import type { Replaced } from '../../../../shared/doc/replaced-values.ts';
import { ALL_FIELDS } from '../../../../shared/domain/fields/tables.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { shownName } from '../../../../shared/i18n/display-names.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { nameList } from '../../../session/meeting/people/people-words.ts';
import type { BanReason, Merge, SyncStatus } from '../../../session/sync-types.ts';
import { nextStep } from '../status/sync-words.ts';

export type SyncStrip =
  | {
      readonly kind: 'offline';
      /** When this device was last in sync, which may have been on an earlier visit. */
      readonly since: Instant | null;
      readonly unreachable?: SyncStatus['unreachable'];
    }
  | { readonly kind: 'merged'; readonly merge: Merge; readonly disputed?: readonly string[] }
  | { readonly kind: 'dropped'; readonly device: string; readonly name: string; readonly reason: BanReason }
  | { readonly kind: 'version'; readonly name: string; readonly version: 'older' | 'newer' };

export interface StripWords {
  /** Set off from the rest; '' for none. */
  readonly lead: string;
  readonly text: string;
}

/** Show changes lists them all. */
const MAX_REPLACED = 3;

export function stripWords(strip: SyncStrip, isViewer = false): StripWords {
  switch (strip.kind) {
    case 'offline':
      return {
        lead: t(strip.unreachable ? `share.unreachable.${strip.unreachable}` : 'share.notice.offline'),
        text: nextStep(strip.unreachable ?? null, isViewer),
      };
    case 'merged': {
      const { authors, returned, changes: list, wasClosed } = strip.merge;

      // Where they are the ones who came back, it is clear whose changes these are.
      const people = authors.length > returned.length ? authors.length : 0;
      const merged = t('share.notice.merged', { count: list.length, people });
      const [disputed, replaced] = [strip.disputed ?? [], strip.merge.replaced ?? []];
      const lead =
        returned.length > 0
          ? t(strip.merge.areNew ? 'share.notice.joined' : 'share.notice.returned', {
              names: nameList(returned),
              count: returned.length,
            })
          : t('share.notice.backOnline');
      return {
        lead: wasClosed ? '' : lead,
        text: [
          ...(wasClosed ? [] : [merged]),
          ...(disputed.length > 0 ? [t('share.notice.conflicts', { items: nameList(disputed) })] : []),
          ...replaced.slice(0, MAX_REPLACED).map(replacedWords),
        ].join(' '),
      };
    }
    case 'dropped':
      return {
        lead: t(`share.blocked.${strip.reason}`, { name: shownName(strip.name) }),
        text: t('share.notice.blockedHint'),
      };
    case 'version':
      return { lead: '', text: t(`share.notice.version.${strip.version}`, { name: shownName(strip.name) }) };
  }
}

/** Names the entity and the field first, as History does: “20” alone could be any item's duration. */
function replacedWords({ was, now, field, place }: Replaced): string {
  const [label = field === 'name' ? 'common.name' : null] = ALL_FIELDS.flatMap(([name, { compared }]) =>
    name === field && compared && compared !== 'name' ? compared : [],
  );
  const where = [place, label && t(label)].filter(Boolean).join(' · ');
  const value = t('share.notice.replaced', { was, now });
  return where ? t('history.labelled', { label: where, value }) : value;
}
