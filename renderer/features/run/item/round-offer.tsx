import { ListTree } from 'lucide-react';
import { type ReactNode, useMemo } from 'react';
import { useLocation } from 'wouter';
import type { FoundItem } from '../../../../shared/domain/plan/find-item.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { looksLikeRound, slotsOfLists } from '../../../session/meeting/agenda/round-slots.ts';
import { toRound } from '../../../session/meeting/agenda/to-round.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { useRun } from '../run-context.tsx';

/** For an item whose notes list teams and their presenters. Typing never brings it up, so the minutes do not move. */
export function RoundOffer({ found }: { readonly found: FoundItem }): ReactNode {
  const { item, block } = found;
  const { id, doc, meeting } = useOpenMeeting();
  const { readOnly, state } = useRun();
  const [, navigate] = useLocation();
  const isTopic = item.kind === 'topic' && block.items.includes(item);
  const isOffered = useMemo(
    () => isTopic && looksLikeRound(slotsOfLists(doc, item.id, meeting.getState().people)),
    [doc, meeting, item.id, isTopic],
  );
  if (!isOffered || readOnly || state.item === item.id) return null;
  return (
    <Button
      size="sm"
      icon={<ListTree size={14} />}
      onPress={() => navigate(`/m/${id}/plan`, { state: toRound(item.id) })}
    >
      {t('plan.slots.fromList')}
    </Button>
  );
}
