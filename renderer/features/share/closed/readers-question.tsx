// Asks who may read confidential items: the ticked people, in closed sessions, or everybody who is invited.

import { type ReactNode, useState } from 'react';
import { formatList, t } from '../../../../shared/i18n/translate.ts';
import { answer, candidatesOf, type Marked, type Question } from '../../../session/closed/answers.ts';
import { orThrow } from '../../../session/meeting/closed/or-throw.ts';
import { useServices } from '../../../session/services.tsx';
import { Checkbox } from '../../../ui/controls/checkbox.tsx';
import { RadioGroup } from '../../../ui/controls/radio-group.tsx';
import { ConfirmDialog } from '../../../ui/overlays/confirm-dialog.tsx';
import styles from './closed.module.css';
import { ReaderTicks, type Ticks } from './reader-ticks.tsx';
import { readerList } from './reader-words.ts';

const titlesOf = (marked: readonly Marked[]): readonly string[] => [
  ...new Set(marked.map(({ title }) => title)),
];

export function ReadersQuestion(props: {
  readonly question: Question;
  /** The user did not ask for it, so a key that was meant for something else must not answer it. */
  readonly isUnasked?: boolean;
  /** Is given the work that the answer has started. */
  readonly onAnswer?: (work: Promise<unknown>) => Promise<unknown>;
  readonly onDone: () => void;
  readonly onClose: () => void;
}): ReactNode {
  const { question } = props;
  const { marked } = question;
  const services = useServices();
  const [candidates, titles] = [candidatesOf(question), titlesOf(marked)];
  const previews = marked.flatMap(({ preview }) => (preview.refusal ? [] : preview));
  const refused = marked.filter(({ preview }) => preview.refusal);
  const [who, setWho] = useState<'ticked' | 'everybody' | null>(previews.length > 0 ? 'ticked' : null);
  const [ticks, setTicks] = useState<Ticks>(() => ({
    ticked: candidates.filter(({ doubt, isMe }) => isMe || doubt === null).map(({ id }) => id),
    left: [],
  }));
  const { ticked, left } = ticks;
  const [erasesVersions, setErasesVersions] = useState(false);
  const [leavesRefused, setLeavesRefused] = useState(false);
  const closes = who === 'ticked';
  const versions = previews.reduce((sum, each) => sum + each.versions, 0);
  const files = previews.flatMap((each) => each.files);
  const outsiders = candidates.filter(({ id, role, isMe }) => role && !isMe && !ticked.includes(id));
  const effects = [
    outsiders.length > 0 &&
      previews.some(({ isShared }) => isShared) &&
      t('closed.ask.received', { names: readerList(outsiders), count: outsiders.length }),
    previews.some(({ hasWords }) => hasWords) && t('closed.ask.erases'),
    files.length > 0 && t('closed.ask.files', { names: formatList(files) }),
    previews.some(({ isStanding }) => isStanding) && t('closed.ask.standing'),
    previews.some(({ hasCopies }) => hasCopies) && t('closed.ask.copies'),
  ].filter((words) => words !== false);
  const lacksConsent = (versions > 0 && !erasesVersions) || (refused.length > 0 && !leavesRefused);
  return (
    <ConfirmDialog
      title={
        titles.length > 1 ? t('closed.ask.titleOfSeveral') : t('closed.ask.title', { title: titles[0] ?? '' })
      }
      act={t(closes ? 'closed.ask.close' : 'closed.ask.leaveOpen')}
      autoFocus={!props.isUnasked}
      isDisabled={who === null || (closes && lacksConsent)}
      onClose={props.onClose}
      run={async () => {
        const work = orThrow(answer(services, question, closes ? ticked : null, { erasesVersions, left }));
        await (props.onAnswer?.(work) ?? work);
        props.onDone();
      }}
    >
      <div className={styles.body}>
        {marked.length > 1 && <p>{t('closed.ask.several', { titles: formatList(titles) })}</p>}
        <RadioGroup
          label={t('closed.readers')}
          value={who}
          onChange={setWho}
          options={[
            { id: 'ticked', label: t('closed.ask.ticked'), disabled: previews.length === 0 },
            { id: 'everybody', label: t('closed.ask.everybody'), hint: t('closed.ask.everybodyHint') },
          ]}
        />
        {closes && (
          <>
            <ReaderTicks candidates={candidates} ticks={ticks} onChange={setTicks} />
            <p>{t('closed.ask.othersSee')}</p>
            {effects.length > 0 && <p role="status">{effects.join(' ')}</p>}
            {versions > 0 && (
              <Checkbox
                label={t('closed.ask.versions', { count: versions })}
                checked={erasesVersions}
                onChange={setErasesVersions}
              />
            )}
            {refused.length > 0 && (
              <Checkbox
                label={t('closed.ask.leaveRefused', { titles: formatList(titlesOf(refused)) })}
                checked={leavesRefused}
                onChange={setLeavesRefused}
              />
            )}
          </>
        )}
        {[...new Set(refused.flatMap(({ preview }) => preview.refusal ?? []))].map((refusal) => (
          <p key={refusal}>{t(`closed.refused.${refusal}`)}</p>
        ))}
      </div>
    </ConfirmDialog>
  );
}
