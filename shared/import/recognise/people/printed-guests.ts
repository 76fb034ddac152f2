// Quorum's own exports end the remark beside a guest with the numbers of their items: "Ann Lee (EPO, item 1.4, 2.1)".

import type { Day, Person, RecordItem } from '../../../domain/meeting.ts';
import type { DayDraft } from '../agenda/agenda-draft.ts';

const ITEMS = /(?:^|, )(?:item|TOP|point|punto) (\d[\w.]*(?:, \d[\w.]*)*)$/;

/** `days` were built from `drafts`. A remark stays as it is if the document lacks one of its items. */
export function withPrintedItems(
  people: readonly Person[],
  drafts: readonly DayDraft[],
  days: readonly Day<RecordItem>[],
): Person[] {
  const built = days.flatMap(({ blocks }) => blocks).flatMap(({ items }) => items);
  const written = drafts.flatMap(({ blocks }) => blocks).flatMap(({ items }) => items);
  const ids = new Map(written.map(({ number }, at) => [number, built[at]?.id]));
  return people.map((person) => {
    const numbers = ITEMS.exec(person.remark)?.[1]?.split(', ') ?? [];
    const guestOf = numbers.flatMap((number) => ids.get(number) ?? []);
    const isRead = guestOf.length > 0 && guestOf.length === numbers.length;
    return isRead ? { ...person, guestOf, remark: person.remark.replace(ITEMS, '') } : person;
  });
}
