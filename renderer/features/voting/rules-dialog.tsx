// The form for voting rules.

import { type ReactNode, useState } from 'react';
import type { Person } from '../../../shared/domain/meeting.ts';
import { idsOf } from '../../../shared/domain/people/aliases.ts';
import { numberedNames } from '../../../shared/domain/people/namesakes.ts';
import { isMember, mayVote } from '../../../shared/domain/voting/quorum.ts';
import {
  BASES,
  QUORUMS,
  THRESHOLDS,
  USUAL_RULES,
  type VotingRules,
} from '../../../shared/domain/voting/rules.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { Button } from '../../ui/controls/button.tsx';
import { Checkbox } from '../../ui/controls/checkbox.tsx';
import { Select } from '../../ui/controls/select.tsx';
import { TextField } from '../../ui/controls/text-field.tsx';
import { Dialog } from '../../ui/overlays/dialog.tsx';
import { useSubmit } from '../../ui/use-submit.ts';
import styles from './rules-dialog.module.css';

export interface RulesDialogProps {
  /** What the rules are saved for; with `either` the user chooses. */
  readonly scope: 'meeting' | 'series' | 'either';
  readonly stored: VotingRules | null;
  readonly listed: readonly Person[];
  readonly save: (rules: VotingRules | null, inSeries: boolean) => Promise<void>;
  readonly onClose: () => void;
}

const isCount = (text: string): boolean => /^[1-9]\d{0,5}$/.test(text.trim());

export function RulesDialog({ scope, stored, listed, save, onClose }: RulesDialogProps): ReactNode {
  const people = listed.filter(isMember);
  const names = numberedNames(listed);
  const [rules, setRules] = useState(stored ?? USUAL_RULES);
  const [members, setMembers] = useState(String(rules.members ?? ''));
  const [quorum, setQuorum] = useState(typeof rules.quorum === 'number' ? String(rules.quorum) : '3');
  const [inSeries, setInSeries] = useState(scope !== 'meeting');
  const { busy, problem, submit } = useSubmit();
  const set = (change: Partial<VotingRules>): void => setRules({ ...rules, ...change });
  const setVoting = (person: Person, votes: boolean): void => {
    const others = rules.nonVoting.filter((id) => !idsOf(person).includes(id));
    set({ nonVoting: votes ? others : [...others, person.id] });
  };
  const isFixed = typeof rules.quorum === 'number';
  const [isMembersWrong, isQuorumWrong] = [
    members.trim() !== '' && !isCount(members),
    isFixed && !isCount(quorum),
  ];
  const finish = (chosen: VotingRules | null): void =>
    void submit(async () => {
      await save(chosen, inSeries);
      onClose();
    });
  const chosen = { ...rules, members: Number(members) || null, ...(isFixed && { quorum: Number(quorum) }) };
  const footer = stored && (
    <Button variant="quiet" isDisabled={busy} onPress={() => finish(null)}>
      {t('voting.rules.remove')}
    </Button>
  );
  const action = {
    label: t('common.save'),
    isDisabled: busy || isMembersWrong || isQuorumWrong,
    onPress: () => finish(chosen),
  };
  return (
    <Dialog title={t('voting.rules')} onClose={onClose} footer={footer} action={action}>
      <div className={styles.form}>
        {people.length > 0 && (
          <fieldset className={styles.voters}>
            <legend>{t('voting.rules.voters')}</legend>
            {people.map((person) => (
              <Checkbox
                key={person.id}
                label={names.get(person.id) ?? person.name}
                checked={mayVote(person, rules)}
                onChange={(votes) => setVoting(person, votes)}
              />
            ))}
          </fieldset>
        )}
        <TextField
          label={t('voting.rules.members')}
          inputMode="numeric"
          placeholder={String(people.filter((person) => mayVote(person, rules)).length)}
          error={isMembersWrong ? t('voting.rules.wholeNumber') : ''}
          value={members}
          onChange={setMembers}
        />
        <div className={styles.pair}>
          <Select
            label={t('voting.rules.quorum')}
            items={[...QUORUMS, 'number' as const].map((id) => ({ id, label: t(`voting.share.${id}`) }))}
            value={typeof rules.quorum === 'number' ? 'number' : rules.quorum}
            onChange={(id) => set({ quorum: id === 'number' ? 1 : id })}
          />
          {isFixed && (
            <TextField
              label={t('voting.rules.present')}
              inputMode="numeric"
              error={isQuorumWrong ? t('voting.rules.wholeNumber') : ''}
              value={quorum}
              onChange={setQuorum}
            />
          )}
        </div>
        <div className={styles.pair}>
          <Select
            label={t('voting.rules.threshold')}
            items={THRESHOLDS.map((id) => ({ id, label: t(`voting.share.${id}`) }))}
            value={rules.threshold}
            onChange={(threshold) => set({ threshold })}
          />
          <Select
            label={t('voting.rules.base')}
            items={BASES.map((id) => ({ id, label: t(`voting.base.${id}`) }))}
            value={rules.base}
            onChange={(base) => set({ base })}
          />
        </div>
        {(['castingVote', 'countsRecused', 'proxies'] as const).map((name) => (
          <Checkbox
            key={name}
            label={t(`voting.rules.${name}`)}
            checked={rules[name]}
            onChange={(is) => set({ [name]: is })}
          />
        ))}
        {scope === 'either' && (
          <Checkbox label={t('voting.rules.inSeries')} checked={inSeries} onChange={setInSeries} />
        )}
        <p className={styles.note}>
          {scope === 'series' && `${t('voting.rules.ofSeries')} `}
          {t('voting.rules.kept')}
        </p>
        {problem && <p role="alert">{problem}</p>}
      </div>
    </Dialog>
  );
}
