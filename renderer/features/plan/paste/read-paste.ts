// What a pasted text means for this meeting: lines in the short form of quick entry are read as those are, names as the
// people they belong to, days as days of the meeting. Pure; it adds nothing.

import type { Result } from '../../../../shared/base/result.ts';
import type { AddedAgenda } from '../../../../shared/doc/commands/add-agenda.ts';
import { addDays } from '../../../../shared/domain/calendar/zones.ts';
import type { DayId, NewId } from '../../../../shared/domain/ids.ts';
import type { Day, JoinWay, Person } from '../../../../shared/domain/meeting.ts';
import { findByName } from '../../../../shared/domain/people/person-search.ts';
import type { CalendarDate } from '../../../../shared/domain/time.ts';
import type { PastedLine } from '../../../../shared/import/paste/outline-agenda.ts';
import type { PasteOptions, PasteProblem } from '../../../../shared/import/paste/paste-text.ts';
import {
  type PastedAgenda,
  type PastedDay,
  readPastedAgenda,
} from '../../../../shared/import/paste-agenda.ts';
import { type PastedProposals, readPastedProposals } from '../../../../shared/import/paste-proposals.ts';
import type { KnownItem } from '../../../../shared/import/recognise/agenda/finish-proposal.ts';
import { newPresenters, parseQuickEntry } from '../../../session/meeting/agenda/quick-entry.ts';

export interface PasteContext {
  readonly newId: NewId;
  readonly people: readonly Person[];
  readonly days?: readonly Day[];
  /** Names that were said to be those of others, as they are written in the text. */
  readonly aliases: ReadonlyMap<string, string>;
}

export function readPaste(
  text: string,
  context: PasteContext & { readonly date: CalendarDate },
): Result<PastedAgenda, PasteProblem> {
  return readPastedAgenda(text, { ...optionsOf(context), date: context.date });
}

export function readProposalPaste(
  text: string,
  context: PasteContext & { readonly items: readonly KnownItem[] },
): Result<PastedProposals, PasteProblem> {
  return readPastedProposals(text, { ...optionsOf(context), items: context.items });
}

function optionsOf({ newId, people, days = [], aliases }: PasteContext): PasteOptions {
  const isNew = newPresenters({ people, days });
  const nameOf = new Map(people.map(({ id, name }) => [id, name]));
  return {
    newId,
    people,
    meant: (name) => aliases.get(name) ?? findByName(people, name)?.name ?? name,
    readLine: (line, accepts, list) => {
      const entry = parseQuickEntry(line, people, (...name) => accepts?.(...name) || isNew(...name), list);
      const named = entry.presenters.flatMap((id) => nameOf.get(id) ?? []);
      const unclear = entry.unclear.filter(({ typed }) => !aliases.has(typed));
      const chosen = entry.unclear.flatMap(({ typed }) => aliases.get(typed) ?? []);
      return {
        ...entry,
        presenters: [...named, ...chosen, ...entry.newPeople],
        unclear: unclear.map(({ typed, candidates }) => ({
          typed,
          candidates: candidates.map(({ name }) => name),
        })),
      } satisfies PastedLine;
    },
  };
}

/**
 * Where pasted days go. One day goes into `chosen`, whatever date it gives; of several, those with the date of a day of
 * the meeting go there and the others follow `chosen`, on new days where there are none.
 */
export function placeDays(
  days: readonly Day[],
  chosen: DayId | CalendarDate,
  pasted: readonly PastedDay[],
): AddedAgenda['days'] {
  const at = days.findIndex(({ id }) => id === chosen);
  const start = days[at]?.date ?? (chosen as CalendarDate);
  return pasted.map((day, i) => {
    const same = pasted.length > 1 && day.isDated ? days.find(({ date }) => date === day.date) : undefined;
    const following = day.isDated && i > 0 ? undefined : days[at < 0 ? days.length : at + i];
    const to = same?.id ?? following?.id ?? { date: day.isDated && i > 0 ? day.date : addDays(start, i) };
    return { to, blocks: day.blocks };
  });
}

/** The ways to join that a pasted invitation gives. `label` names its dial-in details. */
export function callWays({ link, dialIn }: PastedAgenda['call'], label: string): Omit<JoinWay, 'id'>[] {
  const [value = '', ...details] = dialIn;
  return [
    { kind: 'link' as const, label: '', value: link, details: '' },
    { kind: 'phone' as const, label, value, details: details.join('\n') },
  ].filter((way) => way.value !== '');
}
