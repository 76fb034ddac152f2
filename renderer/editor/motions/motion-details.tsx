// Movers, count and outcome of one motion, beside it. Each choice is written at once; there is no Save.

import type { Editor } from '@tiptap/core';
import { type ReactNode, use, useRef } from 'react';
import { Dialog } from 'react-aria-components/Dialog';
import { Popover } from 'react-aria-components/Popover';
import type { NewId } from '../../../shared/domain/ids.ts';
import type { Person } from '../../../shared/domain/meeting.ts';
import { findPerson } from '../../../shared/domain/people/aliases.ts';
import { pickerHint } from '../../../shared/domain/people/namesakes.ts';
import { foldName, searchPeople } from '../../../shared/domain/people/person-search.ts';
import { asVoted, type Standing } from '../../../shared/domain/voting/motions.ts';
import {
  conditionsFor,
  type ResultChange,
  withConditions,
  withThreshold,
} from '../../../shared/domain/voting/record-vote.ts';
import { isVote } from '../../../shared/domain/voting/result.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { sameValue } from '../../../shared/text/flatten.ts';
import { Button } from '../../ui/controls/button.tsx';
import { ComboBox } from '../../ui/controls/combo-box.tsx';
import { Select } from '../../ui/controls/select.tsx';
import { HeadcountFields } from '../../ui/text/headcount-fields.tsx';
import { VotingContext } from '../../ui/text/voting.ts';
import type { OpenDetails } from '../action-details.tsx';
import styles from '../editor.module.css';
import { useEditorState } from '../use-editor-state.ts';
import own from './motions.module.css';
import {
  amend,
  type Motion,
  motionsOf,
  recordByHand,
  type VotingHost,
  wordingOf,
  wordsOf,
} from './motions.ts';
import { CountField, OutcomeFields, RollCall } from './result-fields.tsx';
import { ThresholdFields } from './threshold-fields.tsx';

export interface MotionDetailsProps extends VotingHost {
  readonly editor: Editor;
  readonly open: OpenDetails;
  readonly people: readonly Person[];
  readonly newId: NewId;
  readonly onClose: () => void;
}

export function MotionDetails({
  editor,
  open,
  people,
  floor,
  newId,
  onClose,
}: MotionDetailsProps): ReactNode {
  const { openRules, noteVote } = use(VotingContext);
  const anchor = useRef<Element>(open.anchor);
  const id = open.anchor.parentElement?.dataset.id;
  const find = (): Standing<Motion> | undefined =>
    motionsOf(editor.state.doc).find(({ motion }) => motion.attrs.id === id);
  useEditorState(editor, ({ state }) => JSON.stringify(motionsOf(state.doc).map(({ motion }) => motion)), '');
  const standing = find();
  if (!standing) return null;
  const { attrs, pos } = standing.motion;
  const { result } = attrs;
  const set = (values: Partial<Record<keyof typeof attrs, unknown>>): void => {
    const now = find();
    if (!now) return;
    const { tr } = editor.state;
    for (const [name, value] of Object.entries(values)) tr.setNodeAttribute(now.motion.pos, name, value);
    editor.view.dispatch(tr);
  };
  const change = (patch: ResultChange): void => {
    const now = find();
    if (now) editor.view.dispatch(recordByHand(editor.state.tr, now.motion.pos, patch, floor()));
  };
  const close = (): void => {
    onClose();
    editor.commands.focus();
  };
  const addAmendment = (): void => {
    editor.view.dispatch(amend(editor.state.tr, pos, newId()));
    close();
  };
  const current = floor();
  const usual = conditionsFor(attrs, current.conditions);
  const vote = isVote(result) ? result : null;
  const updates =
    vote &&
    ([
      ['voting.useWording', { ...vote, wording: asVoted(wordingOf(standing)) }],
      ['voting.useConditions', withConditions(vote, usual)],
    ] as const);
  // The fields hold the meeting's numbers, which an earlier vote may not have.
  const hasOwnNumbers = vote !== null && vote.present !== null && vote.present !== usual.present;
  const setAmends = (id: string): void => {
    const amendment = id !== '';
    const isRecounted = vote && !vote.ownThreshold && !vote.thresholdUnknown && amendment !== attrs.amendment;
    const needs = conditionsFor({ amendment }, current.conditions);
    set({ amendment, amends: id || null, ...(isRecounted && { result: withThreshold(vote, null, needs) }) });
  };
  const others = motionsOf(editor.state.doc)
    .filter(({ motion }) => !motion.attrs.amendment && motion.pos !== pos)
    .map(({ motion }) => ({ id: motion.attrs.id, label: wordsOf(motion) || t('editor.kind.motion') }));
  const choices = [
    { id: '', label: t('editor.action.nobody') },
    ...people.map((one) => ({ id: one.id, label: one.name, description: pickerHint(people, one) })),
  ];
  const search = (typed: string): typeof choices => {
    const found = new Set<string>(searchPeople(people, typed).map(({ id }) => id));
    return choices.filter(({ id, label }) =>
      found.size > 0 ? found.has(id) : foldName(label).includes(foldName(typed)),
    );
  };
  return (
    <Popover
      data-full-height
      triggerRef={anchor}
      isOpen
      onOpenChange={(isOpen) => !isOpen && close()}
      placement="bottom end"
      className={styles.popover ?? ''}
    >
      <Dialog aria-label={t('voting.details')} className={own.form ?? ''}>
        <CountField result={result} onChange={change} onDone={close} />
        {!hasOwnNumbers && <HeadcountFields floor={current} motion={attrs.id} />}
        <div className={styles.pair}>
          {(['mover', 'seconder'] as const).map((role) => (
            <ComboBox
              search={search}
              key={role}
              label={t(`voting.role.${role}`)}
              items={choices}
              value={findPerson(people, attrs[role] ?? '')?.id ?? ''}
              onChange={(person) => set({ [role]: person || null })}
            />
          ))}
        </div>
        <RollCall result={result} voters={current.voters} people={people} onChange={change} />
        <ThresholdFields
          result={result}
          usual={usual}
          onChange={(own) => set({ result: withThreshold(result, own, usual) })}
        />
        <OutcomeFields result={result} onChange={change} />
        {(attrs.amendment || others.length > 0) && (
          <Select
            label={t('voting.amends')}
            items={[{ id: '', label: t('voting.amendsNothing') }, ...others]}
            value={attrs.amendment ? (standing.amends?.attrs.id ?? null) : ''}
            onChange={setAmends}
          />
        )}
        <div className={own.acts}>
          {updates
            ?.filter(([, update]) => !sameValue(result, update))
            .map(([label, update]) => (
              <Button
                key={label}
                size="sm"
                onPress={() => {
                  set({ result: update });
                  if (label === 'voting.useConditions') noteVote?.(attrs.id);
                }}
              >
                {t(label)}
              </Button>
            ))}
          <Button size="sm" onPress={addAmendment}>
            {t('voting.amend')}
          </Button>
          {openRules && (
            <Button
              size="sm"
              variant="quiet"
              onPress={() => {
                close();
                openRules();
              }}
            >
              {t('voting.rules')}
            </Button>
          )}
        </div>
      </Dialog>
    </Popover>
  );
}
