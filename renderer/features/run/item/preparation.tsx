// The preparation notes: quiet, foldable, an editor only on demand. Open until the item is over, then as it was left.

import { ChevronDown, ChevronRight, Pencil } from 'lucide-react';
import { useId, useState } from 'react';
import { createPortal } from 'react-dom';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { AgendaItem, Person } from '../../../../shared/domain/meeting.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useIsFinding } from '../../../editor/find/is-finding.ts';
import { TextEditor } from '../../../editor/text-editor.tsx';
import type { TextEditorProps } from '../../../editor/text-editor-props.ts';
import { useIsEmpty } from '../../../editor/use-is-empty.ts';
import { isOpenedTo } from '../../../session/meeting/run/to-write.ts';
import { useTextServices } from '../../../session/meeting/text/use-text-services.ts';
import { Button, IconButton } from '../../../ui/controls/button.tsx';
import { useRun } from '../run-context.tsx';
import { useWidth } from '../use-columns.ts';
import styles from './item-page.module.css';
import { useCaretSource } from './use-caret-source.ts';

export function Preparation(props: {
  readonly item: AgendaItem;
  readonly text: TextEditorProps['text'];
  readonly people: readonly Person[];
  /** Where the selected item shows its controls. */
  readonly controls: HTMLElement | null;
}) {
  const { item, text, people } = props;
  const services = useTextServices(item.id);
  const { state, readOnly, shown } = useRun();
  const isSelected = shown?.item.id === item.id;
  const isSent = isSelected && !readOnly && isOpenedTo('prepare', item.id);
  const [writing, setWriting] = useState(isSent);
  const [wasSent, setSent] = useState(isSent);
  if (isSent !== wasSent) setSent(isSent);
  if (isSent ? !wasSent : writing && !isSelected) setWriting(isSent);
  const isAtHand = useAtHand(item.id);
  // In a small window the minutes come first.
  const isAside = useWidth() === 'small' || state.done.has(item.id);
  const [folded, setFolded] = useFolded(item.id, isAside && !isAtHand && !isSent);
  const empty = useIsEmpty(text);
  const carets = useCaretSource(item.id, 'prep');
  const id = useId();
  const isCapped = !useIsFinding() && isAtHand && !writing;
  const write = (): void => {
    setFolded(false);
    setWriting(true);
  };

  if (empty && !writing) {
    if (readOnly || !props.controls) return null;
    return createPortal(
      <Button variant="quiet" size="sm" icon={<Pencil size={14} />} onPress={write}>
        {t('run.prep.add')}
      </Button>,
      props.controls,
    );
  }
  return (
    <section
      className={styles.prep}
      data-capped={isCapped || undefined}
      aria-labelledby={isSelected ? id : undefined}
    >
      <div className={styles.prepHead}>
        <h3 className={styles.heading} id={id}>
          <button type="button" data-folds-text aria-expanded={!folded} onClick={() => setFolded(!folded)}>
            {t('run.prep.title')}
            {folded ? <ChevronRight size={16} aria-hidden /> : <ChevronDown size={16} aria-hidden />}
          </button>
        </h3>
        {!folded && !writing && !readOnly && (
          <IconButton
            size="sm"
            label={t('run.prep.edit')}
            icon={<Pencil size={14} />}
            onPress={write}
            className={styles.ofSelected}
          />
        )}
        {writing && !folded && (
          <Button size="sm" variant="quiet" onPress={() => setWriting(false)}>
            {t('common.done')}
          </Button>
        )}
      </div>
      {!folded && (
        <div className={styles.prepText} tabIndex={isCapped ? 0 : undefined}>
          <TextEditor
            text={text}
            carets={carets}
            label={t('run.prep.label', { title: item.title })}
            placeholder={t('run.prep.hint')}
            people={people}
            {...services}
            toolbar
            readOnly={!writing}
            autoFocus={writing}
          />
        </div>
      )}
    </section>
  );
}

/**
 * Whether the preparation of an item is folded: `atFirst`, until this person says otherwise; never while one looks
 * for words.
 */
function useFolded(item: ItemId, atFirst: boolean): readonly [boolean, (folded: boolean) => void] {
  const { folds } = useRun();
  const isFinding = useIsFinding();
  const [, render] = useState(0);
  return [
    !isFinding && (folds.get(item) ?? atFirst),
    (folded) => {
      folds.set(item, folded);
      render((count) => count + 1);
    },
  ];
}

/** Whether the item runs, or ran since it came on screen. Folding its notes at somebody's Next would move a line that is being typed. */
function useAtHand(item: ItemId): boolean {
  const { state } = useRun();
  const [held, setHeld] = useState<ItemId | null>(null);
  const next = state.item === item || held === item ? item : null;
  if (next !== held) setHeld(next);
  return next !== null;
}
