import type { ItemId } from '../../../../../shared/domain/ids.ts';
import { findItem } from '../../../../../shared/domain/plan/find-item.ts';
import { t } from '../../../../../shared/i18n/translate.ts';
import { useMeeting } from '../../../../session/meeting/meeting-context.tsx';
import { useDayActs } from '../day-acts.tsx';
import { PlaceForm } from './place-form.tsx';

/** Chooses where items go. */
export function MoveForm(props: { readonly items: readonly ItemId[]; readonly onDone: () => void }) {
  const { items, onDone } = props;
  const [first] = items;
  const { moves } = useDayActs();
  const days = useMeeting((meeting) => meeting.days);
  return (
    <PlaceForm
      moving={items}
      startDay={(first && findItem(days, first)?.day.id) ?? days[0]?.id ?? null}
      verb={t('plan.move.submit')}
      onPlace={(place) => {
        onDone();
        moves.moveTo(items, place);
      }}
    />
  );
}
