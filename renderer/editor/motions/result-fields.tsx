// The fields for a motion's result.

import { type ReactNode, useRef, useState } from 'react';
import type { Person } from '../../../shared/domain/meeting.ts';
import { findPerson } from '../../../shared/domain/people/aliases.ts';
import { numberedNames } from '../../../shared/domain/people/namesakes.ts';
import { motionWords, sayIn } from '../../../shared/domain/voting/motion-words.ts';
import { withoutAliases } from '../../../shared/domain/voting/motions.ts';
import {
  parseCount,
  type ResultChange,
  withAnswer,
  withCount,
} from '../../../shared/domain/voting/record-vote.ts';
import {
  ANSWERS,
  ballotsFor,
  countOf,
  type MotionResult,
  OUTCOMES,
} from '../../../shared/domain/voting/result.ts';
import { awaitsRuling, isRuling, tallyOf } from '../../../shared/domain/voting/tally.ts';
import { formatList, shownLanguage, t } from '../../../shared/i18n/translate.ts';
import { Button } from '../../ui/controls/button.tsx';
import { Select } from '../../ui/controls/select.tsx';
import { TextField } from '../../ui/controls/text-field.tsx';
import { Strip } from '../../ui/display/strip.tsx';
import styles from './motions.module.css';

interface FieldProps {
  readonly result: MotionResult | null;
  readonly onChange: (change: ResultChange) => void;
}

function countText(result: MotionResult | null): string {
  if (result?.count === 'unanimous') return t('voting.unanimous');
  const count = result && countOf(result);
  if (!count) return '';
  const isGiven = count.abstain > 0 || count.statedZero || result.count === 'roll-call';
  return [count.yes, count.no, ...(isGiven ? [count.abstain] : [])].join('-');
}

/** The form may cover the motion, where this stands too. */
function outcomeText(result: MotionResult | null): string {
  const words = motionWords(
    { amendment: false, mover: null, seconder: null, result },
    shownLanguage(),
    () => '',
    undefined,
    true,
  );
  return [words.result, words.warning].filter(Boolean).join(' · ');
}

/** Written on Enter and on leaving the field, so that a half-typed count is never shared. */
export function CountField({
  result,
  onChange,
  onDone,
}: FieldProps & { readonly onDone: () => void }): ReactNode {
  const [draft, setDraft] = useState<string | null>(null);
  const [isWrong, setWrong] = useState(false);
  const save = (): boolean => {
    if (draft === null) return true;
    const count = parseCount(draft);
    const isValid = count !== null || draft.trim() === '';
    setWrong(!isValid);
    if (isValid && draft !== countText(result)) onChange(withCount(result, count));
    if (isValid) setDraft(null);
    return isValid;
  };
  return (
    <TextField
      autoFocus
      label={t('voting.count')}
      description={isWrong ? undefined : (draft === null && outcomeText(result)) || t('voting.countHint')}
      error={isWrong ? t('voting.countHint') : ''}
      value={draft ?? countText(result)}
      onChange={setDraft}
      onBlur={save}
      onKeyDown={(event) => {
        if (event.key !== 'Enter') return;
        event.preventDefault();
        if (save()) onDone();
      }}
    />
  );
}

export function RollCall(
  props: FieldProps & { readonly voters: readonly Person[]; readonly people: readonly Person[] },
): ReactNode {
  const { result: stored, voters, people, onChange } = props;
  const result = stored && withoutAliases(stored, people);
  const ballots = result?.ballots ?? [];
  const [startsOpen] = useState(ballots.length > 0);
  const say = sayIn(shownLanguage());
  // Who answered and has left since keeps a row.
  const rows = new Map(
    [...voters, ...ballots].map(({ id, name }) => [id, findPerson(people, id)?.name ?? name]),
  );
  const labels = numberedNames(people);
  const answers = [
    { id: '', label: t('voting.noAnswer') } as const,
    ...ANSWERS.map((id) => ({ id, label: say(id) })),
  ];
  /** The result with the typed count that this roll call has replaced. */
  const [typed, setTyped] = useState<MotionResult | null>(null);
  const replaced = result?.count === 'roll-call' ? typed : null;
  const summary = useRef<HTMLElement>(null);
  const restore = ({ count, casting, declared, reason }: MotionResult, kept = ballots): void =>
    onChange({
      count,
      casting,
      declared,
      reason,
      ballots: kept.filter(({ answer }) => answer === 'recused'),
    });
  const onAnswer = (change: ResultChange): void => {
    if (change.count === 'roll-call') setTyped(result?.count ? result : null);
    if (replaced && change.count === null) restore(replaced, change.ballots);
    else onChange(change);
  };
  return (
    <details open={startsOpen}>
      <summary ref={summary}>{t('voting.rollCall')}</summary>
      {rows.size === 0 && t('voting.noVoters')}
      {replaced && (
        <Strip tone="warn" boxed role="status">
          {t('voting.countReplaced', { typed: countText(replaced) })}{' '}
          <Button
            size="sm"
            onPress={() => {
              // The button goes with its notice.
              summary.current?.focus();
              restore(replaced);
            }}
          >
            {t('voting.restoreCount')}
          </Button>
        </Strip>
      )}
      {[...rows].map(([id, name]) => (
        <div key={id} className={styles.ballot}>
          <bdi>{labels.get(id) ?? name}</bdi>
          <Select
            label={labels.get(id) ?? name}
            hideLabel
            size="sm"
            items={answers}
            value={ballots.find((ballot) => ballot.id === id)?.answer ?? ''}
            onChange={(answer) => onAnswer(withAnswer(result, { id, name }, answer || null))}
          />
        </div>
      ))}
    </details>
  );
}

function reasonProblem(result: MotionResult): string {
  if (awaitsRuling(result)) return t('voting.rulingNeeded');
  return isRuling(result) && result.reason.trim() === '' ? t('voting.reasonNeeded') : '';
}

export function OutcomeFields({ result, onChange }: FieldProps): ReactNode {
  const say = sayIn(shownLanguage());
  const tally = result && tallyOf(result);
  // Who chaired this one vote is not recorded: a recused chair hands over.
  const recused = result ? ballotsFor(result, 'recused').map(({ name }) => name) : [];
  return (
    <>
      {(tally?.outcome === 'tied' || tally?.casting) && (
        <Select
          label={t('voting.casting')}
          items={(['yes', 'no'] as const).map((id) => ({ id, label: say(id) }))}
          value={tally.casting}
          onChange={(casting) => onChange({ casting })}
        />
      )}
      {tally?.casting && recused.length > 0 && (
        <Strip tone="warn" boxed role="status">
          {t('voting.castingRecused', { names: formatList(recused) })}
        </Strip>
      )}
      <Select
        label={t('voting.outcome')}
        items={[
          { id: '', label: t('voting.asCounted') } as const,
          ...OUTCOMES.map((id) => ({ id, label: t(`voting.outcome.${id}`) })),
        ]}
        value={result?.declared ?? ''}
        onChange={(declared) => onChange(declared ? { declared } : { declared: null, reason: '' })}
      />
      {result?.declared && (
        <TextField
          label={say('reason')}
          maxLength={1000}
          error={reasonProblem(result)}
          value={result.reason}
          onChange={(reason) => onChange({ reason })}
        />
      )}
    </>
  );
}
