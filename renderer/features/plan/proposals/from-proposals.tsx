import { CornerDownRight } from 'lucide-react';
import { memo } from 'react';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { originWords, proposalsOf } from '../../../../shared/domain/plan/proposal-lineage.ts';
import { translate } from '../../../../shared/i18n/translate.ts';
import { useMeeting } from '../../../session/meeting/meeting-context.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { usePlanPeople } from '../plan-context.tsx';
import { useShowProposal } from '../show-proposal.ts';
import styles from './proposals.module.css';

/** "proposed by Mara" on an item that comes from one; opens it. Of several it opens the first, which names the others. */
export const FromProposals = memo(function FromProposals({ item }: { readonly item: ItemId }) {
  const proposals = useMeeting((meeting) => proposalsOf(meeting.proposals, item));
  const { list } = usePlanPeople();
  const show = useShowProposal();
  const words = originWords(proposals, list);
  const [first] = proposals;
  if (!first || words === null) return null;
  return (
    <Button
      variant="quiet"
      className={styles.origin}
      icon={<CornerDownRight size={13} />}
      onPress={() => show(first.id)}
    >
      {translate(words)}
    </Button>
  );
});
