import { ListTree } from 'lucide-react';
import { type ReactNode, type RefObject, useState } from 'react';
import type { MinutesLine } from '../../../../shared/doc/commands/move-minutes.ts';
import type { FoundItem } from '../../../../shared/domain/plan/find-item.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useIsFinding } from '../../../editor/find/is-finding.ts';
import { NextItemContext } from '../../../editor/next-item-context.ts';
import { ToolbarSlot } from '../../../editor/toolbar-slot.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { useOffered } from '../../../ui/keyboard/view-commands.tsx';
import { LazyDialog } from '../../../ui/lazy-dialog.tsx';
import { lazyCode } from '../../../ui/lazy-view.tsx';
import { FollowButton } from '../follow/follow-button.tsx';
import { WaitingLabel } from '../follow/waiting-label.tsx';
import { useItemCommands } from '../item/use-item-commands.ts';
import { useRun } from '../run-context.tsx';
import type { Columns } from '../use-columns.ts';
import { MeetingSheet } from './meeting-sheet.tsx';
import styles from './notes.module.css';

const SPLIT_DIALOG = lazyCode(async () => (await import('./split-dialog.tsx')).SplitDialog);

/** The middle of Run: the one toolbar, and the whole meeting below it. */
export function MinutesPage(props: {
  readonly found: FoundItem;
  readonly scroller: RefObject<HTMLElement | null>;
  readonly columns: Columns;
}): ReactNode {
  const { columns } = props;
  const { isReading, readOnly } = useRun();
  useOffered(useItemCommands(props.found.item.id));
  const [splitAt, setSplitAt] = useState<MinutesLine | null>(null);
  if (splitAt && readOnly) setSplitAt(null);
  const [slot, setSlot] = useState<HTMLElement | null>(null);
  // A record has no bar with the timer, which would open the agenda.
  const opensAgenda = isReading && columns.width === 'small';
  // The find bar takes the toolbar's place.
  const hasBar = !useIsFinding() && (!readOnly || opensAgenda);
  return (
    <ToolbarSlot value={slot}>
      {hasBar && (
        <div className={styles.bar}>
          {opensAgenda && (
            <Button
              variant="quiet"
              size="sm"
              icon={<ListTree size={16} />}
              aria-expanded={columns.rail}
              data-opens="nav"
              onPress={() => columns.toggle('rail')}
            >
              {t('common.agenda')}
            </Button>
          )}
          <div ref={setSlot} className={styles.tools} />
        </div>
      )}
      <NextItemContext value={setSplitAt}>
        <MeetingSheet scroller={props.scroller}>
          <WaitingLabel />
        </MeetingSheet>
      </NextItemContext>
      <FollowButton />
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
