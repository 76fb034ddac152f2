// Whom a new plan concerns: presenters and guests of what starts at another time, or leaves the day. Pure.

import type { TimeFormat } from '../../../../shared/domain/calendar/time-format.ts';
import type { PersonId } from '../../../../shared/domain/ids.ts';
import type { AgendaItem, Person } from '../../../../shared/domain/meeting.ts';
import { isMoved, type Replan } from '../../../../shared/domain/run/replan.ts';
import { formatList, t } from '../../../../shared/i18n/translate.ts';
import { speakersOf } from '../people/expected-people.ts';

/** "Wanda Ferro (11:20)", by the clocks of the meeting. */
export interface WhoIsTold {
  /** They have Quorum open, which calls them before their new start. */
  readonly called: readonly string[];
  /** Nobody tells them but the chair: they are not in Quorum, or their item is not reached any more. */
  readonly others: readonly string[];
}

export function whoIsTold(facts: {
  readonly replan: Replan;
  /** What is taken out of the day, and where it goes: "to Wed 11 Mar". */
  readonly leaving: { readonly item: AgendaItem; readonly words: string } | null;
  readonly people: readonly Person[];
  readonly connected: ReadonlySet<PersonId>;
  readonly times: TimeFormat;
}): WhoIsTold {
  const { replan, leaving, people, connected, times } = facts;
  const called = new Map<Person, string[]>();
  const others = new Map<Person, string[]>();
  const add = (item: AgendaItem, words: string, isCalled: boolean) => {
    for (const person of speakersOf(item, people)) {
      const list = isCalled && connected.has(person.id) ? called : others;
      list.set(person, [...(list.get(person) ?? []), words]);
    }
  };
  for (const one of replan.items.filter(isMoved))
    add(one.item, one.reached ? times.time(one.start) : t('run.replan.wontFit'), one.reached);
  if (leaving) add(leaving.item, leaving.words, false);
  return { called: inWords(called), others: inWords(others) };
}

function inWords(list: ReadonlyMap<Person, readonly string[]>): readonly string[] {
  return [...list].map(([{ name }, words]) => `${name} (${formatList(words)})`);
}
