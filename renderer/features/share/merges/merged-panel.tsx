// What came in after a reconnect: per place, what was added, removed and changed, by shape as well as by colour. Steps
// with [ and ] while no text has the focus, and leads to the item.

import { ChevronLeft, ChevronRight } from 'lucide-react';
import { useEffect, useMemo, useRef } from 'react';
import { useStore } from 'zustand';
import { zoneCity } from '../../../../shared/domain/calendar/zones.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useSync } from '../../../session/meeting/meeting-context.tsx';
import { mergeWords } from '../../../session/meeting/room/sync-log.ts';
import { useTimeFormat, useZoneOffer } from '../../../session/meeting/use-time-format.ts';
import type { Merge, MergedChange } from '../../../session/sync-types.ts';
import { IconButton } from '../../../ui/controls/button.tsx';
import { cx } from '../../../ui/cx.ts';
import { useSteps } from '../../../ui/keyboard/use-steps.ts';
import { ChangedWords } from '../../../ui/text/changed-words.tsx';
import { SidePanel } from '../side-panel.tsx';
import styles from './merged-panel.module.css';

export interface MergedPanelProps {
  readonly merge: string;
  readonly itemHref: (item: ItemId) => string;
  readonly onClose: () => void;
}

export function MergedPanel({ merge: id, itemHref, onClose }: MergedPanelProps) {
  const merge = useStore(useSync().merges, ({ merges }) => merges.find((entry) => entry.id === id));
  return (
    <SidePanel title={t('share.merge.title')} keys="[]" onClose={onClose}>
      {merge ? (
        <MergedChanges key={id} merge={merge} itemHref={itemHref} />
      ) : (
        <p className={styles.words}>{t('share.merge.gone')}</p>
      )}
    </SidePanel>
  );
}

function MergedChanges({ merge, itemHref }: { readonly merge: Merge } & Pick<MergedPanelProps, 'itemHref'>) {
  const times = useTimeFormat();
  const offer = useZoneOffer();
  const places = useMemo(() => byPlace(merge.changes), [merge]);
  const count = merge.changes.length;
  const { at, step } = useSteps(count);
  const current = useRef<HTMLLIElement>(null);
  useEffect(() => {
    if (at >= 0) current.current?.scrollIntoView({ block: 'nearest' });
  }, [at]);
  let index = -1;
  return (
    <>
      <div className={styles.bar}>
        <p className={styles.words}>
          {mergeWords(merge)} · {times.time(merge.at)}
        </p>
        <span className={styles.count} role="status">
          {at >= 0 && t('common.partOf', { part: at + 1, total: count })}
        </span>
        <IconButton
          label={t('share.merge.previous')}
          shortcut="["
          size="sm"
          icon={<ChevronLeft />}
          isDisabled={count === 0}
          onPress={() => step(-1)}
        />
        <IconButton
          label={t('share.merge.next')}
          shortcut="]"
          size="sm"
          icon={<ChevronRight />}
          isDisabled={count === 0}
          onPress={() => step(1)}
        />
      </div>
      {offer && <p className={styles.words}>{t('common.changesInZone', { city: zoneCity(offer.zone) })}</p>}
      {places.map(({ key, place, item, list }) => (
        <section key={key} aria-label={place} className={styles.place}>
          <div className={styles.head}>
            <h3>{place}</h3>
            {item && <a href={itemHref(item)}>{t('share.merge.openItem')}</a>}
          </div>
          <ul>
            {list.map((change) => {
              index += 1;
              const isCurrent = index === at;
              return (
                <li
                  key={index}
                  ref={isCurrent ? current : null}
                  aria-current={isCurrent || undefined}
                  className={cx(styles.change, styles[change.kind])}
                >
                  <Change change={change} />
                </li>
              );
            })}
          </ul>
        </section>
      ))}
    </>
  );
}

const SIGNS = { added: '+', removed: '−', changed: '~' } as const;

function Change({ change }: { readonly change: MergedChange }) {
  const { kind, before, after } = change;
  return (
    <>
      <span className={styles.sign} aria-hidden>
        {SIGNS[kind]}
      </span>
      <span>
        <span className="visually-hidden">{t(`share.merge.kind.${kind}`)} </span>
        <ChangedWords before={before} after={after} />
      </span>
    </>
  );
}

interface Place {
  readonly key: string;
  readonly place: string;
  readonly item: ItemId | null;
  readonly list: readonly MergedChange[];
}

/** The changes of one place together, places in the order in which they first come. */
function byPlace(list: readonly MergedChange[]): readonly Place[] {
  const groups = Map.groupBy(list, (change) => `${change.item ?? ''} ${change.place}`);
  return [...groups].map(([key, group]) => ({
    key,
    place: group[0]?.place || t('common.meeting'),
    item: group[0]?.item ?? null,
    list: group,
  }));
}
