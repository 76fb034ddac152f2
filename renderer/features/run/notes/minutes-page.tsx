import { type ReactNode, type RefObject, useEffect, useEffectEvent, useState } from 'react';
import { flushSync } from 'react-dom';
import type { MinutesLine } from '../../../../shared/doc/commands/move-minutes.ts';
import type { FoundItem } from '../../../../shared/domain/plan/find-item.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useIsFinding } from '../../../editor/find/is-finding.ts';
import { NextItemContext } from '../../../editor/next-item-context.ts';
import { requestCaret } from '../../../editor/open-minutes.ts';
import { ToolbarSlot } from '../../../editor/toolbar-slot.ts';
import { useServices } from '../../../session/services.tsx';
import { Segmented } from '../../../ui/controls/segmented.tsx';
import { useOffered } from '../../../ui/keyboard/view-commands.tsx';
import { LazyDialog } from '../../../ui/lazy-dialog.tsx';
import { lazyCode } from '../../../ui/lazy-view.tsx';
import { ItemPage } from '../item/item-page.tsx';
import { useItemCommands } from '../item/use-item-commands.ts';
import { useRun } from '../run-context.tsx';
import { AllNotes } from './all-notes.tsx';
import styles from './notes.module.css';

const SPLIT_DIALOG = lazyCode(async () => (await import('./split-dialog.tsx')).SplitDialog);

const LAYOUTS = ['item', 'all'] as const;
type Layout = (typeof LAYOUTS)[number];

/** The middle of Run: one item or the whole meeting. The choice is remembered on this device. */
export function MinutesPage(props: {
  readonly found: FoundItem;
  readonly scroller: RefObject<HTMLElement | null>;
}): ReactNode {
  const { settings } = useServices().library;
  const { isReading, stopReading, readOnly } = useRun();
  const { id } = props.found.item;
  useOffered(useItemCommands(id));
  const [splitAt, setSplitAt] = useState<MinutesLine | null>(null);
  if (splitAt && readOnly) setSplitAt(null);
  const [chosen, setLayout] = useState<Layout>('item');
  const [slot, setSlot] = useState<HTMLElement | null>(null);
  const layout = isReading ? 'all' : chosen;
  // It may arrive after the user has begun to type, and replaces their editor.
  const onStored = useEffectEvent((kept: Layout): void => {
    const field = document.activeElement?.closest('[data-current-minutes]');
    flushSync(() => setLayout(kept));
    if (field && !field.isConnected) requestCaret('change');
  });
  useEffect(() => settings.watch('run.layout', onStored), [settings]);
  const choose = (next: Layout): void => {
    setLayout(next);
    stopReading();
    requestCaret('press');
    settings.put('run.layout', next).catch(console.error);
  };
  const other = layout === 'all' ? 'item' : 'all';
  useOffered([{ id: 'run-layout', label: t(`run.layout.${other}`), isRare: true, run: () => choose(other) }]);
  // The find bar takes the place of the row with the layouts.
  const isFinding = useIsFinding();
  const isAll = layout === 'all';
  return (
    <ToolbarSlot value={slot}>
      {!isFinding && (
        <div className={styles.layout} data-sticky={isAll}>
          {isAll && <div ref={setSlot} className={styles.tools} />}
          <Segmented
            label={t('run.notesLayout')}
            size="sm"
            options={LAYOUTS.map((id) => ({ id, label: t(`run.layout.${id}`) }))}
            value={layout}
            onChange={choose}
          />
        </div>
      )}
      <NextItemContext value={setSplitAt}>
        {isAll ? <AllNotes scroller={props.scroller} /> : <ItemPage found={props.found} />}
      </NextItemContext>
      {splitAt && (
        <LazyDialog
          code={SPLIT_DIALOG}
          props={{ line: splitAt, onClose: () => setSplitAt(null) }}
          expectsTyping
        />
      )}
    </ToolbarSlot>
  );
}
