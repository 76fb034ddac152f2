// Says what covers a proposal: another one, or an item that is on the agenda. Nothing of it is lost; it stays listed under
// Scheduled, with a link both ways.

import { useMemo, useState } from 'react';
import { mergeIntoProposal, mergeProposal } from '../../../../shared/doc/commands/proposals.ts';
import type { ItemId, ProposalId } from '../../../../shared/domain/ids.ts';
import type { Proposal } from '../../../../shared/domain/meeting.ts';
import { namesOf } from '../../../../shared/domain/people/person-search.ts';
import { canMergeInto } from '../../../../shared/domain/plan/proposal-lineage.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { plannedDay } from '../../../session/meeting/agenda/day-plan.ts';
import { useMeeting } from '../../../session/meeting/meeting-context.tsx';
import { useTimeFormat } from '../../../session/meeting/use-time-format.ts';
import { ComboBox } from '../../../ui/controls/combo-box.tsx';
import { Form } from '../../../ui/controls/form.tsx';
import type { Choice } from '../../../ui/controls/select.tsx';
import { usePlan, usePlanPeople } from '../plan-context.tsx';
import type { FormProps } from './proposal-form.tsx';

type Target =
  | { readonly kind: 'proposal'; readonly id: ProposalId }
  | { readonly kind: 'item'; readonly id: ItemId };

interface TargetChoice extends Choice {
  readonly target: Target;
}

export function MergeForm({ proposal, onDone }: FormProps) {
  const { doc, undoable } = usePlan();
  const choices = useTargets(proposal);
  const [chosen, setChosen] = useState<string | null>(null);
  const choice = choices.find(({ id }) => id === chosen) ?? null;
  const merge = ({ target, label }: TargetChoice) => {
    undoable(t('proposals.merge.done', { title: proposal.title, target: label }), () =>
      target.kind === 'item'
        ? mergeProposal(doc, proposal.id, target.id)
        : mergeIntoProposal(doc, proposal.id, target.id),
    );
    onDone();
  };
  return (
    <Form verb={t('proposals.merge.submit')} onSubmit={choice && (() => merge(choice))}>
      <ComboBox
        label={t('proposals.merge.target')}
        items={choices}
        value={chosen}
        onChange={setChosen}
        placeholder={t('proposals.merge.search')}
        description={t('proposals.merge.hint')}
        autoFocus
      />
    </Form>
  );
}

/** Open proposals first, then what is on the agenda. */
function useTargets(proposal: Proposal): readonly TargetChoice[] {
  const times = useTimeFormat();
  const { byId } = usePlanPeople();
  const proposals = useMeeting((meeting) => meeting.proposals);
  const days = useMeeting((meeting) => meeting.days);
  return useMemo(() => {
    const others = proposals.filter(
      (other) => other.state === 'open' && canMergeInto(proposals, proposal.id, other),
    );
    return [
      ...others.map(({ id, title, requestedBy }): TargetChoice => {
        const asked = namesOf(requestedBy, byId).join(', ');
        return {
          id: `proposal ${id}`,
          label: title || t('common.untitledProposal'),
          description: [t('proposals.proposal'), asked].filter(Boolean).join(', '),
          target: { kind: 'proposal', id },
        };
      }),
      ...days.flatMap((day) =>
        day.blocks
          .flatMap((block) => block.items)
          .filter(({ kind }) => kind !== 'break' && kind !== 'close')
          .map(
            ({ id, title }): TargetChoice => ({
              id: `item ${id}`,
              label: title || t('common.untitledItem'),
              description: t('proposals.merge.item', { date: plannedDay(times, day).date('short') }),
              target: { kind: 'item', id },
            }),
          ),
      ),
    ];
  }, [byId, days, proposal.id, proposals, times]);
}
