// One item on the page of all notes. Only items near the viewport, and the selected one, have an editor; the others are
// a heading in a box of the height they last had.

import { memo, type ReactNode, type RefObject, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { itemText } from '../../../../shared/doc/texts.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { AgendaItem } from '../../../../shared/domain/meeting.ts';
import { shownTitle } from '../../../../shared/i18n/display-names.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { NoteCaretsContext } from '../../../editor/carets/caret-source.ts';
import type { FindNeighbour } from '../../../editor/keyboard/crossing.ts';
import { editors } from '../../../editor/open-minutes.ts';
import { TextEditor } from '../../../editor/text-editor.tsx';
import { useFilesView } from '../../../session/meeting/files/files-context.tsx';
import { useLocked, useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { ReviewSlot } from '../../../session/meeting/review-slot.tsx';
import { useTextServices } from '../../../session/meeting/text/use-text-services.ts';
import { Chip } from '../../../ui/display/chip.tsx';
import { ConfidentialLine } from '../../../ui/display/confidential-line.tsx';
import { type ItemAccess, WithItemAccess } from '../item/closed-item.tsx';
import { ItemTitle } from '../item/item-title.tsx';
import { Preparation } from '../item/preparation.tsx';
import { useCaretSource } from '../item/use-caret-source.ts';
import { useNames, usePeople } from '../use-names.ts';
import styles from './notes.module.css';

interface SectionProps {
  readonly item: AgendaItem;
  readonly isSelected: boolean;
  readonly isLive: boolean;
  readonly isConfidential: boolean;
  readonly scroller: RefObject<HTMLElement | null>;
  readonly onSelect: (item: ItemId) => void;
}

const ESTIMATED_HEIGHT = 180;

export const NotesSection = memo(function NotesSection(props: SectionProps): ReactNode {
  const { item, isSelected, scroller, onSelect } = props;
  const box = useRef<HTMLDivElement>(null);
  const [isNear, setNear] = useState(false);
  const height = useRef(ESTIMATED_HEIGHT);

  useEffect(() => {
    const observer = new IntersectionObserver(
      (entries) => {
        for (const { isIntersecting, boundingClientRect } of entries) {
          height.current = boundingClientRect.height;
          setNear(isIntersecting);
        }
      },
      { root: scroller.current, rootMargin: '50% 0px' },
    );
    if (box.current) observer.observe(box.current);
    return () => observer.disconnect();
  }, [scroller]);

  // Selected from outside (the agenda, Next, a shortcut): scroll there.
  useLayoutEffect(() => {
    if (!isSelected || box.current?.contains(document.activeElement)) return;
    box.current?.scrollIntoView({ block: 'start' });
  }, [isSelected]);

  // An item that is closed to this user has no editor, and is passed over.
  const findNeighbour: FindNeighbour = (step) => {
    const sibling = step > 0 ? 'nextElementSibling' : 'previousElementSibling';
    for (let next = box.current?.[sibling]; next; next = next[sibling]) {
      const id = next.getAttribute('data-files-of') as ItemId;
      if (next.querySelector('[data-unmounted]')) flushSync(() => onSelect(id));
      const editor = editors.get(id);
      if (editor) return editor;
    }
    return undefined;
  };

  const isMounted = isNear || isSelected;
  return (
    <div
      ref={box}
      className={styles.section}
      data-files-of={item.id}
      data-unselected={!isSelected || undefined}
      style={isMounted ? undefined : { height: height.current }}
      onFocusCapture={() => !isSelected && onSelect(item.id)}
    >
      {isMounted ? (
        <WithItemAccess item={item}>
          {(access) =>
            access.hasWords ? (
              <SectionBody {...props} {...access} findNeighbour={findNeighbour} />
            ) : (
              <>
                <h2>{shownTitle(item)}</h2>
                {access.readers}
              </>
            )
          }
        </WithItemAccess>
      ) : (
        <h2 data-unmounted>{shownTitle(item)}</h2>
      )}
    </div>
  );
});

function SectionBody({
  item,
  isSelected,
  isLive,
  isConfidential,
  readers,
  findNeighbour,
}: SectionProps & ItemAccess & { readonly findNeighbour: FindNeighbour }): ReactNode {
  const { doc } = useOpenMeeting();
  const services = useTextServices(item.id);
  const readOnly = useLocked();
  const people = usePeople();
  const presenters = useNames()(item.presenters);
  const carets = useCaretSource(item.id, 'minutes');
  const { listOf } = useFilesView();
  const prep = itemText(doc, item.id, 'prep');
  const minutes = itemText(doc, item.id, 'minutes');
  return (
    <>
      <div className={styles.head}>
        <ItemTitle as="h2" item={item} />
        {presenters && <span className={styles.presenters}>{presenters}</span>}
        {isLive && <Chip tone="accent">{t('run.now')}</Chip>}
        {isConfidential && !readers && <Chip>{t('run.confidential')}</Chip>}
      </div>
      {readers ?? (isConfidential && <ConfidentialLine />)}
      {prep && <Preparation item={item} text={prep} people={people} isCompact />}
      <NoteCaretsContext value={carets}>{!readers && <ReviewSlot item={item.id} />}</NoteCaretsContext>
      {minutes && (
        <div
          className={styles.minutes}
          data-minutes-of={item.id}
          data-current-minutes={isSelected || undefined}
        >
          <TextEditor
            text={minutes}
            minutesOf={item.id}
            carets={carets}
            label={t('run.minutesOf', { title: shownTitle(item) })}
            placeholder={t('run.addNotes')}
            people={people}
            {...services}
            toolbar={isSelected && 'slot'}
            findNeighbour={findNeighbour}
            readOnly={readOnly}
          />
        </div>
      )}
      {listOf(item.id)}
    </>
  );
}
