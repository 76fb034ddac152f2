// An item's preparation notes under its row, folded to two lines. Links that the fold cuts off follow in a line of their own.
// People share their screens, so the notes of a confidential item wait for a press.

import { memo, type ReactNode, useLayoutEffect, useRef, useState } from 'react';
import { withheldLines } from '../../../../../shared/doc/moved-lines.ts';
import { itemText } from '../../../../../shared/doc/texts.ts';
import type { BlockId, ItemId } from '../../../../../shared/domain/ids.ts';
import { findItem } from '../../../../../shared/domain/plan/find-item.ts';
import { t } from '../../../../../shared/i18n/translate.ts';
import type { SharedText } from '../../../../../shared/text/crdt/model.ts';
import { CommentsContext } from '../../../../editor/comments-slot.tsx';
import { StaticText } from '../../../../editor/static-text.tsx';
import { useIsEmpty } from '../../../../editor/use-is-empty.ts';
import { ownSessions, useClosedItem } from '../../../../session/meeting/closed/use-closed.ts';
import { useMeeting } from '../../../../session/meeting/meeting-context.tsx';
import { Button } from '../../../../ui/controls/button.tsx';
import { useInView } from '../../../../ui/use-in-view.ts';
import { usePlan, usePlanPeople } from '../../plan-context.tsx';
import styles from './preparation-row.module.css';

interface Props {
  readonly item: ItemId;
  readonly name: string;
  readonly isConfidential: boolean;
  readonly block: BlockId;
  readonly round: ItemId | null;
}

export const PreparationRow = memo(function PreparationRow(props: Props): ReactNode {
  const { doc } = usePlan();
  const closed = useClosedItem(props.item);
  const home = closed ? ownSessions(closed)[0]?.open.doc : doc;
  const text = home && itemText(home, props.item, 'prep');
  return text && <UnlessEmpty {...props} text={text} />;
});

type TextProps = Props & { readonly text: SharedText };

function UnlessEmpty(props: TextProps): ReactNode {
  return !useIsEmpty(props.text) && <Row {...props} />;
}

function Row({ name, isConfidential, block, round, text }: TextProps): ReactNode {
  const isInSecretRound = useMeeting(
    ({ days }) => round !== null && findItem(days, round)?.item.confidential,
  );
  const isSecret = isConfidential || isInSecretRound === true || withheldLines(text).size > 0;
  // Notes that were opened as public fold when they become confidential.
  const [openedAs, setOpenedAs] = useState<boolean | null>(null);
  const isOpen = openedAs === isSecret;
  const [isCut, setCut] = useState(false);
  // A long plan draws only the notes that have been near the screen.
  const [isInView, row] = useInView();
  const [wasInView, setWasInView] = useState(false);
  if (isInView && !wasInView) setWasInView(true);
  const toggle = t(
    isOpen ? 'proposals.notes.showLess' : isSecret ? 'plan.item.showPreparation' : 'proposals.notes.showAll',
  );
  return (
    <tr ref={row} className={styles.row} data-block={block} data-round={round ?? undefined}>
      <td className={styles.cell} colSpan={7}>
        {(isOpen || (wasInView && !isSecret)) && (
          <Notes {...{ text, isOpen }} onCut={setCut} onOpen={() => setOpenedAs(isSecret)} />
        )}
        {(isOpen || isSecret || isCut) && (
          <Button
            size="sm"
            variant="quiet"
            className={styles.toggle}
            aria-label={`${toggle}: ${name}`}
            aria-expanded={isOpen}
            onPress={() => setOpenedAs(isOpen ? null : isSecret)}
          >
            {toggle}
          </Button>
        )}
      </td>
    </tr>
  );
}

function Notes(props: {
  readonly text: SharedText;
  readonly isOpen: boolean;
  readonly onCut: (isCut: boolean) => void;
  readonly onOpen: () => void;
}): ReactNode {
  const { text, isOpen, onCut } = props;
  const people = usePlanPeople().list;
  const box = useRef<HTMLDivElement>(null);
  const [cutLinks, setCutLinks] = useState<readonly (readonly [href: string, words: string])[]>([]);
  useLayoutEffect(() => {
    const element = box.current;
    if (!element || isOpen) return;
    const measure = (): void => {
      const cut = new Map<string, string>();
      for (const link of element.querySelectorAll('a'))
        if (isCutOff(link, element)) cut.set(link.href, cut.get(link.href) ?? link.textContent);
      setCutLinks([...cut]);
      onCut(element.scrollHeight > element.clientHeight + 1);
    };
    const [resized, changed] = [new ResizeObserver(measure), new MutationObserver(measure)];
    resized.observe(element);
    changed.observe(element, { childList: true, characterData: true, subtree: true });
    return () => {
      resized.disconnect();
      changed.disconnect();
    };
  }, [isOpen, onCut]);
  return (
    <div className={styles.notes}>
      <div
        ref={box}
        className={isOpen ? undefined : styles.folded}
        // Tab must not stop at a link that cannot be seen.
        onFocusCapture={({ target, currentTarget }) => {
          if (target.matches('a') && (currentTarget.scrollTop > 0 || isCutOff(target, currentTarget)))
            props.onOpen();
        }}
      >
        <CommentsContext value={null}>
          <StaticText text={text} label="" people={people} />
        </CommentsContext>
      </div>
      {!isOpen && cutLinks.length > 0 && (
        // Keyboards and screen readers reach these links in the text itself.
        <p className={styles.links} aria-hidden>
          {cutLinks.map(([href, words]) => (
            <a key={href} href={href} target="_blank" rel="noopener noreferrer" tabIndex={-1} dir="auto">
              {words}
            </a>
          ))}
        </p>
      )}
    </div>
  );
}

function isCutOff(part: Element, box: Element): boolean {
  return part.getBoundingClientRect().top >= box.getBoundingClientRect().bottom - 1;
}
