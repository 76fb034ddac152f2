import { useEffect, useState } from 'react';
import { closedItems } from '../../../shared/doc/closed/closed-items.ts';
import type { ItemId, MeetingId, PersonId } from '../../../shared/domain/ids.ts';
import type { Meeting } from '../../../shared/domain/meeting.ts';
import { distinctName } from '../../../shared/domain/people/namesakes.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import { deriveRun } from '../../../shared/domain/run/run-state.ts';
import { shownName } from '../../../shared/i18n/display-names.ts';
import { errorText, t } from '../../../shared/i18n/translate.ts';
import { itemTitle } from '../../session/meeting/agenda/item-title.ts';
import { homeOf } from '../../session/meeting/closed/use-closed.ts';
import type { OpenMeeting } from '../../session/meeting/open-meeting.ts';
import { useServices } from '../../session/services.tsx';
import type { Choice } from '../../ui/controls/select.tsx';

export interface Destination {
  readonly items: readonly Choice<ItemId>[];
  /** The running item, else the one that ran last, else the first. */
  readonly suggested: ItemId | null;
  readonly people: readonly Choice<PersonId>[];
  readonly problem?: string;
}

const NOWHERE: Destination = { items: [], suggested: null, people: [] };

/** A closed item is offered only while its session is `open` here. While it runs, no other is suggested in its place. */
function destinationIn(
  { days, people, run }: Pick<Meeting, 'days' | 'people' | 'run'>,
  open?: OpenMeeting,
): Destination {
  const talks = agendaItems(days).filter(
    ({ kind, cancelled }) => kind !== 'break' && kind !== 'close' && cancelled === null,
  );
  const items = talks.flatMap((item) => {
    const home = open && homeOf(open, item.id);
    if (open ? !home : closedItems({ days }).includes(item.id)) return [];
    return { id: item.id, label: itemTitle(home?.meeting.getState().days ?? days, item.id) ?? '' };
  });
  const latest = deriveRun(run).stays.findLast(({ item }) => talks.some(({ id }) => id === item));
  return {
    items,
    ...(items.length === 0 && { problem: t('desktop.quick.noItems') }),
    suggested: latest?.item ?? items[0]?.id ?? null,
    people: people.map((each) => ({ id: each.id, label: shownName(distinctName(people, each)) })),
  };
}

/** What an action item in this meeting can be filed under and assigned to; nothing while it loads. */
export function useDestination(id: MeetingId, open: OpenMeeting | null): Destination {
  const { library } = useServices();
  const [loaded, setLoaded] = useState<Readonly<Record<MeetingId, Destination>>>({});
  const isOpen = open?.id === id;
  useEffect(() => {
    if (isOpen) return;
    void library
      .read(id)
      .then(
        (meeting) => destinationIn(meeting),
        (error: unknown) => ({ ...NOWHERE, problem: errorText(error) }),
      )
      .then((destination) => setLoaded((others) => ({ ...others, [id]: destination })));
  }, [library, id, isOpen]);
  return isOpen ? destinationIn(open.meeting.getState(), open) : (loaded[id] ?? NOWHERE);
}
