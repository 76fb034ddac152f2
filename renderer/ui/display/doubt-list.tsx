// The list of passages that may be secret, each with Print and Leave out. While one has no answer, the list cannot be folded.

import { Check } from 'lucide-react';
import { type ReactNode, type RefObject, useId, useRef, useState } from 'react';
import type { Doubt } from '../../../shared/domain/doubts/answers.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { Button } from '../controls/button.tsx';
import styles from './doubt-list.module.css';

export interface DoubtListProps {
  readonly doubts: readonly Doubt[];
  /** `null` for somebody who cannot answer. */
  readonly onAnswer: ((doubt: Doubt, print: boolean) => void) | null;
  /** The item in which a doubt stands. */
  readonly placeOf?: (doubt: Doubt) => { readonly name: string; readonly href?: string | undefined } | null;
  /** For `leadToDoubts`. */
  readonly box?: RefObject<HTMLElement | null>;
}

/** Moves the focus to the first doubt without an answer. It stops short of the buttons, so that a second Enter answers nothing. */
export function leadToDoubts(box: HTMLElement | null): void {
  (box?.querySelector<HTMLElement>('fieldset[data-open=true]') ?? box)?.focus();
}

export function DoubtList(props: DoubtListProps): ReactNode {
  const { doubts, onAnswer, placeOf } = props;
  const [heading, ownBox] = [useId(), useRef<HTMLElement>(null)];
  const box = props.box ?? ownBox;
  const open = doubts.filter(({ print }) => print === null).length;
  // The last answer does not fold the list away under the user's hand.
  const [hasAsked, setAsked] = useState(open > 0);
  if (open > 0 && !hasAsked) setAsked(true);
  if (doubts.length === 0) return null;
  const keyOf = ({ kind, owner, line, ranges }: Doubt): string => `${kind} ${owner} ${ranges[0]} ${line}`;
  const answer = (doubt: Doubt, print: boolean): void => {
    // These two answers settle the matter elsewhere, and the pressed button goes away.
    if (doubt.kind === (print ? 'late' : 'title')) box.current?.focus();
    onAnswer?.(doubt, print);
  };
  const list = (
    <ul>
      {doubts.map((doubt) => (
        <Row
          key={keyOf(doubt)}
          doubt={doubt}
          place={placeOf?.(doubt) ?? null}
          onAnswer={onAnswer && answer}
        />
      ))}
    </ul>
  );
  const title = t(open > 0 ? 'publish.doubts.open' : 'publish.doubts.answered', {
    count: open || doubts.length,
  });
  return (
    <section
      ref={box}
      tabIndex={-1}
      aria-labelledby={heading}
      className={styles.doubts}
      data-doubts
      data-open={open > 0}
    >
      {hasAsked ? (
        <>
          <h2 id={heading} aria-live="polite">
            {title}
          </h2>
          {open > 0 && (
            <p className={styles.hint}>{t(onAnswer ? 'publish.doubts.hint' : 'publish.doubts.viewer')}</p>
          )}
          {list}
        </>
      ) : (
        <details>
          <summary id={heading}>{title}</summary>
          {list}
        </details>
      )}
    </section>
  );
}

function Row(props: {
  readonly doubt: Doubt;
  readonly place: ReturnType<NonNullable<DoubtListProps['placeOf']>>;
  readonly onAnswer: DoubtListProps['onAnswer'];
}): ReactNode {
  const { doubt, place, onAnswer } = props;
  const id = useId();
  const Place = place?.href ? 'a' : 'span';
  return (
    <li>
      <fieldset tabIndex={-1} aria-labelledby={`${id} ${id}-words`} data-open={doubt.print === null}>
        <p id={id}>{t(`publish.doubts.kind.${doubt.kind}`)}</p>
        <blockquote id={`${id}-words`} translate="no" dir="auto">
          {wordsOf(doubt)}
        </blockquote>
        <div className={styles.answers}>
          {[true, false].map((print) => (
            <Button
              key={String(print)}
              size="sm"
              icon={doubt.print === print && <Check />}
              aria-pressed={doubt.print === print}
              isDisabled={!onAnswer}
              onPress={() => onAnswer?.(doubt, print)}
            >
              {t(print ? 'publish.doubts.print' : 'publish.doubts.leaveOut')}
            </Button>
          ))}
          {place && (
            <Place href={place.href} className={styles.place} translate="no">
              {place.name}
            </Place>
          )}
        </div>
      </fieldset>
    </li>
  );
}

/** The line with its doubted words marked. What stands far from them is shortened. */
function wordsOf({ line, ranges }: Doubt): ReactNode {
  if (ranges.every(([from, to]) => to - from === line.length)) return line;
  const before = (from: number, to: number): string =>
    line.slice(from, to).replace(/^.+?\s(?=.{60,80}$)/su, '… ');
  return [
    ...ranges.flatMap(([from, to], i) => [
      before(ranges[i - 1]?.[1] ?? 0, from),
      <mark key={from}>{line.slice(from, to)}</mark>,
    ]),
    line.slice(ranges.at(-1)?.[1]).replace(/(?<=^.{60,80})\s.+/su, ' …'),
  ];
}
