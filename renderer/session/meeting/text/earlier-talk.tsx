// "Discussed before": what earlier meetings said of the agenda items of the open one. Asked for once for all items, when
// the meeting has been left in peace for a moment, so that no view waits for it.

import { createContext, type ReactNode, use, useEffect, useState } from 'react';
import { debounce } from '../../../../shared/base/debounce.ts';
import type { Dispose } from '../../../../shared/base/disposer.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { AgendaItem, Meeting } from '../../../../shared/domain/meeting.ts';
import { agendaItems } from '../../../../shared/domain/plan/find-item.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { type Services, useServices } from '../../services.tsx';
import { whenIdle } from '../../when-idle.ts';
import { useOpenMeeting } from '../meeting-context.tsx';

export type EarlierTalk = Awaited<ReturnType<Services['library']['search']['earlier']>>[number][number];
type EarlierTalks = ReadonlyMap<ItemId, readonly EarlierTalk[]>;

/** The index takes a processor for a while: not before the meeting is open and at rest. */
const BEGIN = 3_000;
const SETTLE = 1_000;
const NONE: readonly EarlierTalk[] = [];

const EarlierTalkContext = createContext<EarlierTalks>(new Map());

/** Best first; [] where nothing is surely about the same. */
export function useEarlierTalk(item: ItemId): readonly EarlierTalk[] {
  return use(EarlierTalkContext).get(item) ?? NONE;
}

/** Where it is read. */
export function earlierPath({ meeting, item, proposal }: EarlierTalk): string {
  return item ? `/m/${meeting}/run/${item}` : `/m/${meeting}/plan/${proposal}`;
}

export function EarlierTalkProvider({ children }: { readonly children: ReactNode }) {
  const { id, meeting } = useOpenMeeting();
  const { search } = useServices().library;
  const isBuilt = useIsBuilt();
  const [talks, setTalks] = useState<EarlierTalks>(new Map());
  const [openedOn] = useState(meeting.getState().days[0]?.date);
  useEffect(() => {
    if (!isBuilt) return;
    let [asked, asking] = ['', new AbortController()];
    const ask = async () => {
      const topics = topicsOf(meeting.getState());
      // A change of anything else in the plan is no other question.
      const question = JSON.stringify(topics);
      if (question === asked) return;
      asked = question;
      asking.abort();
      asking = new AbortController();
      const { meta, days } = meeting.getState();
      const own = { series: meta.series, firstDay: days[0]?.date ?? null };
      const found = await search.earlier(id, topics, asking.signal, own);
      setTalks(new Map(topics.map(({ item }, index) => [item, found[index]?.map(withStatusText) ?? NONE])));
    };
    // Without it an item has one fact less; the search page says what is wrong.
    const look = () => void ask().catch(() => undefined);
    const lookSoon = debounce(look, SETTLE);
    lookSoon();
    const off = meeting.subscribe(({ days, meta }, before) => {
      if (days !== before.days || meta !== before.meta) lookSoon();
    });
    // "Before" goes by the date that the index has, which follows a change of date a moment later.
    const offIndex = search.watch(() => {
      if (meeting.getState().days[0]?.date === openedOn) return;
      asked = '';
      look();
    });
    return () => {
      off();
      offIndex();
      lookSoon.cancel();
      asking.abort();
    };
  }, [search, id, meeting, isBuilt, openedOn]);
  return <EarlierTalkContext value={talks}>{children}</EarlierTalkContext>;
}

/** A topic that was never discussed shows its status in place of a decision. */
function withStatusText(talk: EarlierTalk): EarlierTalk {
  const { status } = talk;
  if (!status) return talk;
  return {
    ...talk,
    outcome: t(status === 'cancelled' ? 'common.status.cancelled' : `search.outcome.${status}`),
  };
}

/** Whether all meetings can be found by now. Has the index built, in good time. */
function useIsBuilt(): boolean {
  const { search } = useServices().library;
  const [isBuilt, setBuilt] = useState(false);
  useEffect(() => {
    let stop: Dispose | undefined;
    let left = false;
    const begin = () => {
      if (!left) stop = search.watch(({ ready, all }) => setBuilt(ready >= all));
    };
    const timer = setTimeout(() => whenIdle(begin), BEGIN);
    return () => {
      left = true;
      clearTimeout(timer);
      stop?.();
    };
  }, [search]);
  return isBuilt;
}

interface Topic {
  readonly item: ItemId;
  readonly title: string;
  readonly tickets: AgendaItem['tickets'];
}

/** Sorted: what is moved in the plan was discussed before as it was. */
function topicsOf({ days, meta }: Meeting): readonly Topic[] {
  if (meta.template) return [];
  return agendaItems(days)
    .filter(({ kind }) => kind === 'topic' || kind === 'round')
    .map(({ id, title, tickets }) => ({ item: id, title, tickets }))
    .sort((a, b) => (a.item < b.item ? -1 : 1));
}
