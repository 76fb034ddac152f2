// In a small window, an item's heading, facts and preparation fold into one line, so that the minutes come first.
// The running item's preparation notes stay in sight.

import { ChevronDown, ChevronRight, Lock, NotebookText } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import type { AgendaItem } from '../../../../shared/domain/meeting.ts';
import { shownTitle } from '../../../../shared/i18n/display-names.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useIsFinding } from '../../../editor/find/is-finding.ts';
import type { TextEditorProps } from '../../../editor/text-editor-props.ts';
import { useIsEmpty } from '../../../editor/use-is-empty.ts';
import { isOpenedTo } from '../../../session/meeting/run/to-write.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { useRun } from '../run-context.tsx';
import { useWidth } from '../use-columns.ts';
import { usePeople } from '../use-names.ts';
import styles from './item-page.module.css';
import { Preparation, useAtHand } from './preparation.tsx';

type Text = TextEditorProps['text'];

/** Once opened, it stays open for the following items. */
export function ItemDetails(props: {
  readonly item: AgendaItem;
  readonly prep: Text | null;
  /** The button that starts the item. It stays in sight while the timer runs. */
  readonly start: ReactNode;
  readonly children: ReactNode;
}): ReactNode {
  const { item, prep } = props;
  const [isOpen, setOpen] = useState(() => isOpenedTo('prepare', item.id));
  const { confidential, state } = useRun();
  const people = usePeople();
  const isAtHand = useAtHand(item.id);
  const isFinding = useIsFinding();
  const folds = useWidth() === 'small' && !isFinding;
  return (
    <>
      {folds && (
        <div className={styles.details}>
          <Button
            variant="quiet"
            size="sm"
            icon={isOpen ? <ChevronDown /> : <ChevronRight />}
            aria-expanded={isOpen}
            data-folds-text
            onPress={() => setOpen(!isOpen)}
          >
            {t('run.details')}
            {prep && !isAtHand && <PrepMark text={prep} />}
            {confidential.has(item.id) && <Lock size={14} role="img" aria-label={t('run.confidential')} />}
          </Button>
          {!isOpen && state.item !== null && props.start}
        </div>
      )}
      {folds && !isOpen ? <h1 className="visually-hidden">{shownTitle(item)}</h1> : props.children}
      {folds && !isOpen && isAtHand && prep && (
        <Preparation key={item.id} item={item} text={prep} people={people} isCompact />
      )}
    </>
  );
}

function PrepMark({ text }: { readonly text: Text }): ReactNode {
  return !useIsEmpty(text) && <NotebookText size={14} role="img" aria-label={t('run.prep.title')} />;
}
