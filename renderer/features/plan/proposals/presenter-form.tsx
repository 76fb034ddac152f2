import { setProposalPresenters } from '../../../../shared/doc/commands/people.ts';
import { namesOf } from '../../../../shared/domain/people/person-search.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { PeoplePicker } from '../people-picker.tsx';
import { usePlan, usePlanPeople } from '../plan-context.tsx';
import styles from '../plan-view.module.css';
import type { FormProps } from './proposal-form.tsx';

/** Who presents it instead of those who asked. Kept at once; whoever asked stays named. */
export function PresenterForm({ proposal, onDone }: FormProps) {
  const { doc } = usePlan();
  const { byId } = usePlanPeople();
  const asked = namesOf(proposal.requestedBy, byId).join(', ');
  return (
    <div className={styles.form}>
      <p className={styles.quiet}>
        {asked === '' ? t('proposals.presenter.choose') : t('proposals.presenter.hint', { names: asked })}
      </p>
      <PeoplePicker
        label={t('plan.item.presenters', { name: proposal.title })}
        value={proposal.presenters}
        onChange={(people) => setProposalPresenters(doc, proposal.id, people)}
        newKind="attendee"
      />
      <div className={styles.formFoot}>
        <Button variant="primary" onPress={onDone}>
          {t('common.done')}
        </Button>
      </div>
    </div>
  );
}
