import { declineProposal } from '../../../../shared/doc/commands/proposals.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { usePlan } from '../plan-context.tsx';
import { ReasonForm } from '../reason-form.tsx';
import type { FormProps } from './proposal-form.tsx';

export function DeclineForm({ proposal, onDone }: FormProps) {
  const { doc, undoable } = usePlan();
  const title = proposal.title || t('common.untitledProposal');
  return (
    <ReasonForm
      description={t('proposals.decline.hint')}
      verb={t('proposals.decline.submit')}
      onReason={(reason) => {
        undoable(t('proposals.decline.done', { title }), () => declineProposal(doc, proposal.id, reason));
        onDone();
      }}
    />
  );
}
