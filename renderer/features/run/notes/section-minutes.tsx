import { type ReactNode, useRef } from 'react';
import { flushSync } from 'react-dom';
import { useStore } from 'zustand';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { AgendaItem } from '../../../../shared/domain/meeting.ts';
import { shownTitle } from '../../../../shared/i18n/display-names.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import type { FindNeighbour } from '../../../editor/keyboard/crossing.ts';
import { editors } from '../../../editor/open-minutes.ts';
import { hasEditorCode, TextEditor } from '../../../editor/text-editor.tsx';
import type { TextEditorProps } from '../../../editor/text-editor-props.ts';
import { useTextServices } from '../../../session/meeting/text/use-text-services.ts';
import { useRun } from '../run-context.tsx';
import styles from './notes.module.css';

interface MinutesProps extends Pick<TextEditorProps, 'text' | 'people' | 'carets'> {
  readonly item: AgendaItem;
  readonly isSelected: boolean;
  readonly isNear: boolean;
}

/** An item's minutes: in an editor near the viewport, and as plain text further away. */
export function SectionMinutes({ item, isSelected, isNear, ...text }: MinutesProps): ReactNode {
  const services = useTextServices(item.id);
  const { readOnly, show } = useRun();
  // If the editor's code cannot be fetched, only the selected item says so.
  const hasEditor = (useStore(hasEditorCode) && isNear) || isSelected;
  const box = useRef<HTMLElement>(null);

  // Folded items, and those that are closed to this user, have no editor and are passed over.
  const findNeighbour: FindNeighbour = (step) => {
    const sibling = step > 0 ? 'nextElementSibling' : 'previousElementSibling';
    for (let next = box.current?.closest('[data-files-of]')?.[sibling]; next; next = next[sibling]) {
      const id = next.getAttribute('data-files-of') as ItemId | null;
      if (!id || next.hasAttribute('data-folded')) continue;
      if (next.getAttribute('data-distance') !== 'near') flushSync(() => show(id, 'none'));
      const editor = editors.get(id);
      if (editor) return editor;
    }
    return undefined;
  };

  return (
    <section
      ref={box}
      className={styles.minutes}
      aria-label={isSelected ? t('common.minutes') : undefined}
      data-minutes-of={item.id}
      data-current-minutes={isSelected || undefined}
      data-editable={!readOnly || undefined}
    >
      <TextEditor
        {...text}
        {...services}
        minutesOf={item.id}
        label={t('run.minutesOf', { title: shownTitle(item) })}
        placeholder={t('run.minutesHint')}
        toolbar={isSelected && 'slot'}
        findNeighbour={findNeighbour}
        readOnly={readOnly || !hasEditor}
      />
    </section>
  );
}
