import { type ReactNode, type RefObject, useEffect, useState } from 'react';
import type { FoundItem } from '../../../../shared/domain/plan/find-item.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useServices } from '../../../session/services.tsx';
import { Segmented } from '../../../ui/segmented.tsx';
import { useIsFinding } from '../find-in-run.tsx';
import { ItemPage } from '../item-page.tsx';
import { useRun } from '../run-context.tsx';
import { AllNotes } from './all-notes.tsx';
import styles from './notes.module.css';

const SETTING = 'run.layout';
const LAYOUTS = ['item', 'all'] as const;
type Layout = (typeof LAYOUTS)[number];

/** The middle of Run: one item or the whole meeting. The choice is remembered on this device. */
export function MinutesPage(props: {
  readonly found: FoundItem;
  readonly scroller: RefObject<HTMLElement | null>;
}): ReactNode {
  const { settings } = useServices().library;
  const { focusMinutes, isReading, stopReading } = useRun();
  const [chosen, setLayout] = useState<Layout>('item');
  const layout = isReading ? 'all' : chosen;
  useEffect(() => settings.watch(SETTING, (kept) => setLayout(kept === 'all' ? 'all' : 'item')), [settings]);
  const choose = (next: Layout): void => {
    setLayout(next);
    stopReading();
    focusMinutes(false);
    settings.put(SETTING, next).catch(console.error);
  };
  // Find steps through the meeting item by item.
  const isFinding = useIsFinding();
  const isAll = layout === 'all' && !isFinding;
  return (
    <>
      {!isFinding && (
        <div className={styles.layout} data-sticky={isAll}>
          <Segmented
            label={t('run.notesLayout')}
            size="sm"
            options={LAYOUTS.map((id) => ({ id, label: t(`run.layout.${id}`) }))}
            value={layout}
            onChange={choose}
          />
        </div>
      )}
      {isAll ? <AllNotes scroller={props.scroller} /> : <ItemPage found={props.found} />}
    </>
  );
}
