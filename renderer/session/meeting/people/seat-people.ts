import type { PersonHere } from '../../sync-types.ts';

export interface Seated {
  readonly shown: readonly PersonHere[];
  readonly rest: readonly PersonHere[];
}

/**
 * Chooses whom a short list shows: those who type, then the connected who typed last. They keep the given order, so that
 * typists do not swap places. If there are more people than seats, one seat is left for the count of the rest.
 */
export function seatPeople(people: readonly PersonHere[], seats: number): Seated {
  if (people.length <= seats) return { shown: people, rest: [] };
  const chosen = new Set([...people].sort(byActivity).slice(0, seats - 1));
  return {
    shown: people.filter((each) => chosen.has(each)),
    rest: people.filter((each) => !chosen.has(each)),
  };
}

function byActivity(a: PersonHere, b: PersonHere): number {
  const rank = ({ typing, liveness }: PersonHere): number => Number(typing) + Number(liveness === 'live');
  return rank(b) - rank(a) || (b.typedAt ?? 0) - (a.typedAt ?? 0);
}
