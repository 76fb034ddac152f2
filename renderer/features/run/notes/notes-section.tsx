// One item on the meeting's page. It shows what it contains, and its controls while it is selected.

import { Lock } from 'lucide-react';
import { memo, type ReactNode, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { itemText } from '../../../../shared/doc/texts.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { FoundItem } from '../../../../shared/domain/plan/find-item.ts';
import { shownTitle } from '../../../../shared/i18n/display-names.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { NoteCaretsContext } from '../../../editor/carets/caret-source.ts';
import { requestCaret } from '../../../editor/open-minutes.ts';
import { useFilesView } from '../../../session/meeting/files/files-context.tsx';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { ReviewSlot } from '../../../session/meeting/review-slot.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { Chip } from '../../../ui/display/chip.tsx';
import { ConfidentialLine } from '../../../ui/display/confidential-line.tsx';
import { type ItemAccess, WithItemAccess } from '../item/closed-item.tsx';
import { ItemFacts, StartThis } from '../item/item-facts.tsx';
import { ItemTitle } from '../item/item-title.tsx';
import { Preparation } from '../item/preparation.tsx';
import { RoundOffer } from '../item/round-offer.tsx';
import { useCaretSource } from '../item/use-caret-source.ts';
import { useRun } from '../run-context.tsx';
import { usePeople } from '../use-names.ts';
import styles from './notes.module.css';
import { SectionMinutes } from './section-minutes.tsx';
import { skipWhenStill } from './skip-when-still.ts';
import type { Distance, Distances } from './use-distances.ts';

interface SectionProps {
  readonly found: FoundItem;
  readonly distances: Distances;
}

export const NotesSection = memo(function NotesSection(props: SectionProps): ReactNode {
  const { found, distances } = props;
  const { id } = found.item;
  const { shown, state, confidential, folded, titleOf, show } = useRun();
  const box = useRef<HTMLDivElement>(null);
  const [measured, setDistance] = useState<Distance>('unread');
  useEffect(() => (box.current ? distances.watch(box.current, setDistance) : undefined), [distances]);
  const [isSelected, isFolded] = [shown?.item.id === id, folded.has(id)];
  if (isSelected && measured === 'unread') setDistance('far');
  const distance = isSelected ? 'near' : measured;
  useLayoutEffect(
    () => (box.current && distance === 'far' ? skipWhenStill(box.current) : undefined),
    [distance],
  );
  return (
    <div
      ref={box}
      className={styles.section}
      data-files-of={id}
      data-distance={distance}
      data-selected={isSelected || undefined}
      data-unselected={!isSelected || undefined}
      data-running={id === state.item || undefined}
      data-confidential={confidential.has(id) || undefined}
      data-folded={isFolded || undefined}
      onFocusCapture={() => !isFolded && show(id, 'none')}
    >
      {isFolded ? (
        <Folded item={id} title={titleOf(found.item)} />
      ) : distance === 'unread' ? (
        <h2>{titleOf(found.item)}</h2>
      ) : (
        <WithItemAccess item={found.item}>
          {(access) => <Contents {...access} {...{ found, isSelected }} isNear={distance === 'near'} />}
        </WithItemAccess>
      )}
    </div>
  );
});

function Folded({ item, title }: { readonly item: ItemId; readonly title: string }): ReactNode {
  const { show } = useRun();
  const open = (): void => {
    show(item);
    requestCaret('change');
  };
  return (
    <div className={styles.folded}>
      <Lock size={16} aria-hidden />
      <h2>{title}</h2>
      <Button size="sm" onPress={open}>
        {t('run.unfold')}
      </Button>
    </div>
  );
}

interface ContentsProps extends ItemAccess, Pick<SectionProps, 'found'> {
  readonly isSelected: boolean;
  readonly isNear: boolean;
}

function Contents({ item, readers, hasWords, isSelected, isNear, ...props }: ContentsProps): ReactNode {
  const found = { ...props.found, item };
  const { doc } = useOpenMeeting();
  const { state, confidential } = useRun();
  const people = usePeople();
  const carets = useCaretSource(item.id, 'minutes');
  const { listOf } = useFilesView();
  const [controls, setControls] = useState<HTMLElement | null>(null);
  const prep = hasWords && itemText(doc, item.id, 'prep');
  const minutes = hasWords && itemText(doc, item.id, 'minutes');
  return (
    <>
      <div className={styles.head}>
        {hasWords ? <ItemTitle item={item} /> : <h2>{shownTitle(item)}</h2>}
        <ItemFacts found={found} people={people} isClosed={readers !== null} />
        <div className={styles.status}>
          {item.id === state.item && <Chip tone="accent">{t('run.now')}</Chip>}
          {isSelected && (
            <div ref={setControls} className={styles.controls}>
              <StartThis found={found} />
              {readers === null && <RoundOffer found={found} />}
            </div>
          )}
        </div>
      </div>
      {prep && <Preparation item={item} text={prep} people={people} controls={controls} />}
      {readers ?? (
        <>
          {confidential.has(item.id) && <ConfidentialLine />}
          <NoteCaretsContext value={carets}>
            <ReviewSlot item={item.id} />
          </NoteCaretsContext>
        </>
      )}
      {minutes && <SectionMinutes text={minutes} {...{ item, people, carets, isSelected, isNear }} />}
      {hasWords && listOf(item.id)}
    </>
  );
}
