import { Vote } from 'lucide-react';
import { createContext, type ReactNode, use } from 'react';
import type { Person } from '../../../shared/domain/meeting.ts';
import { lineText, motionsIn } from '../../../shared/domain/registers/registers.ts';
import { standingIn } from '../../../shared/domain/voting/motions.ts';
import { shownLanguage } from '../../../shared/i18n/translate.ts';
import { EMPTY_RICH_DOC, type MotionNode, type RichDoc } from '../../../shared/text/rich-text.ts';
import { cx } from '../cx.ts';
import own from './motion.module.css';
import { factsOfMotion, motionLabel } from './motion-facts.ts';
import styles from './rich-text-view.module.css';

/** The whole text, in which a motion finds its amendments. */
export const ShownText = createContext<RichDoc>(EMPTY_RICH_DOC);

/** A motion, read-only. `children` are its words. */
export function MotionLine(props: {
  readonly motion: MotionNode;
  readonly people: readonly Person[];
  readonly children: ReactNode;
}): ReactNode {
  const { motion, people } = props;
  const standing = standingIn(motionsIn(use(ShownText)), motion);
  const facts = factsOfMotion(standing, (line) => lineText(line, shownLanguage()), people);
  return (
    <div
      className={cx(styles.line, standing.isDecision ? styles.decision : styles.remark)}
      dir="auto"
      data-id={motion.attrs.id}
    >
      <Vote size={16} />
      <div>
        {/* Without a block around the words, Orca reads the whole text in their place. */}
        <div>
          <bdi className={styles.kind}>{motionLabel(motion.attrs)}</bdi> {props.children}
        </div>
        {facts.map(({ text, tone }) => (
          <div key={text} className={own.fact} data-tone={tone}>
            {text}
          </div>
        ))}
      </div>
    </div>
  );
}
