import type { BlockPlace } from '../../../../../shared/doc/commands/item-places.ts';
import type { DayId, ItemId } from '../../../../../shared/domain/ids.ts';
import type { Day } from '../../../../../shared/domain/meeting.ts';
import { namesOf, type PeopleById } from '../../../../../shared/domain/people/person-search.ts';
import { findItem } from '../../../../../shared/domain/plan/find-item.ts';
import { freePlace } from '../../../../../shared/domain/plan/free-time.ts';
import { shownTitle } from '../../../../../shared/i18n/display-names.ts';
import { t } from '../../../../../shared/i18n/translate.ts';
import { plannedDay } from '../../../../session/meeting/agenda/day-plan.ts';
import { type PlaceChoice, placesIn } from '../../../../session/meeting/agenda/move-target.ts';
import { newItem } from '../../../../session/meeting/agenda/moved-days.ts';
import { usualPlace } from '../../../../session/meeting/agenda/usual-place.ts';
import { useMeeting } from '../../../../session/meeting/meeting-context.tsx';
import { useTimeFormat } from '../../../../session/meeting/use-time-format.ts';
import { Select } from '../../../../ui/controls/select.tsx';
import { previewMove } from '../../logic/drag-preview.ts';
import { usePlan, usePlanPeople } from '../../plan-context.tsx';

function useDay(id: DayId | null): Day | null {
  return useMeeting((meeting) => meeting.days.find((day) => day.id === id) ?? null);
}

/** The place that is chosen until another one is. An item that comes new has a `duration`, and goes into free time. */
export function useUsualPlace(
  day: DayId | null,
  moving: readonly ItemId[],
  duration?: string,
): BlockPlace | null {
  const chosen = useDay(day);
  const { read } = usePlan();
  if (!chosen) return null;
  return (
    (duration === undefined ? null : freePlace(read(), chosen, { duration })) ?? usualPlace(chosen, moving)
  );
}

/** The places of one day, each named by what stands before it and the time it would start. */
export function PlaceSelect(props: {
  readonly day: DayId | null;
  readonly moving: readonly ItemId[];
  readonly value: BlockPlace | null;
  readonly onChange: (place: BlockPlace) => void;
}) {
  const { moving, value, onChange } = props;
  const { byId } = usePlanPeople();
  const day = useDay(props.day);
  const days = useMeeting((meeting) => meeting.days);
  const zone = useMeeting((meeting) => meeting.meta.timeZone);
  const times = useTimeFormat();
  if (!day) return null;
  const choices = placesIn(day, moving);
  const items = moving.flatMap((id) => findItem(days, id)?.item ?? []);
  const [first = newItem('new' as ItemId), ...others] = items;
  const keyOf = (place: BlockPlace) => `${place.block} ${place.index}`;
  return (
    <Select
      label={t('plan.position.label')}
      items={choices.map((choice) => {
        const start =
          previewMove(day, zone, [first, ...others], choice.place).plan.slots.get(first.id)?.from ?? null;
        return {
          id: keyOf(choice.place),
          label: `${start === null ? '' : `${plannedDay(times, day).slot(start)}  `}${placeWords(day, choice, byId)}`,
        };
      })}
      value={value ? keyOf(value) : null}
      onChange={(key) => {
        const chosen = choices.find(({ place }) => keyOf(place) === key);
        if (chosen) onChange(chosen.place);
      }}
      placeholder={t('plan.position.none')}
    />
  );
}

function placeWords(day: Day, { after, place }: PlaceChoice, people: PeopleById): string {
  const index = day.blocks.findIndex(({ id }) => id === place.block);
  const block = day.blocks[index];
  if (!block) return '';
  if (after !== null) {
    const item = block.items.find(({ id }) => id === after);
    return t('plan.position.after', { title: item ? shownTitle(item) : t('common.untitledItem') });
  }
  if (day.blocks.length === 1 && block.title === '') return t('plan.position.first');
  const moderators = namesOf(block.moderators, people).join(', ');
  const numbered = t('plan.block.named', { name: index + 1 });
  const name = block.title || (moderators === '' ? numbered : `${numbered} (${moderators})`);
  return t('plan.position.firstIn', { name });
}
