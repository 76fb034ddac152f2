// Finds the entities that several people added independently and that mean the same thing. Each copy stays in the
// document and reading shows them as one, so merging writes nothing and depends only on the updates (RULES.md, D120).

import { compare } from '../../base/sorted.ts';
import { foldName } from '../../domain/people/person-search.ts';
import { push } from '../arrange-items.ts';
import type { Row, RowOf } from '../rows.ts';

export type MergedRoot = 'people' | 'days' | 'blocks' | 'next';

/** Copies of one entity. The first is the canonical one, whose id is shown; it is removed only if all are. */
export type Copies<T> = readonly [T, ...T[]];

/** From the id of a copy to the canonical id. */
export type Aliases = ReadonlyMap<string, string>;

interface Identity {
  /** Equal in all copies. */
  readonly key: string;
  /** Tells two apart where both have one. */
  readonly detail: string;
}

const IDENTITIES: { readonly [R in MergedRoot]: (row: RowOf[R], days: Aliases) => Identity } = {
  people: ({ value }) => ({ key: foldName(value.name), detail: value.email.trim().toLowerCase() }),
  days: ({ value }) => ({ key: value.date ?? '', detail: '' }),
  blocks: ({ value, day }, days) => ({ key: days.get(day) ?? day, detail: foldName(value.title) }),
  next: ({ value }) => ({ key: foldName(value.dates), detail: foldName(value.title) }),
};

/** Grouping is quadratic. More candidates than this are a flood, and are left as they are. */
const MAX_CANDIDATES = 100;

export function isMergedRoot(root: string): root is MergedRoot {
  return Object.hasOwn(IDENTITIES, root);
}

/** Groups of two or more. Blocks need the aliases of `days`. */
export function groupCopies<R extends MergedRoot>(
  root: R,
  rows: Iterable<RowOf[R]>,
  days: Aliases = new Map(),
): Copies<RowOf[R]>[] {
  const candidates = new Map<string, Candidate<RowOf[R]>[]>();
  for (const row of rows) {
    if (!row.addition) continue;
    const { key, detail } = IDENTITIES[root](row, days);
    push(candidates, JSON.stringify([row.addition.addedAs, key]), { row, detail });
  }
  return [...candidates.values()].flatMap((list) => (list.length > MAX_CANDIDATES ? [] : partition(list)));
}

export function aliasesIn(groups: readonly Copies<Row>[]): Aliases {
  return new Map(groups.flatMap(([first, ...rest]) => rest.map(({ id }) => [id, first.id] as const)));
}

interface Candidate<T extends Row> {
  readonly row: T;
  readonly detail: string;
}

function partition<T extends Row>(candidates: Candidate<T>[]): Copies<T>[] {
  const groups: [Candidate<T>, ...Candidate<T>[]][] = [];
  // Those with a detail choose first, so that equal email addresses find each other.
  const rank = ({ row, detail }: Candidate<T>): number => (row.removed ? 2 : 0) + (detail === '' ? 1 : 0);
  for (const candidate of candidates.sort((a, b) => rank(a) - rank(b) || compare(a.row.id, b.row.id))) {
    const group = groups.find((members) => members.every((member) => matches(member, candidate)));
    if (group) group.push(candidate);
    else groups.push([candidate]);
  }
  return groups.flatMap((group): Copies<T>[] => {
    // Editing a field must not change which id is shown.
    const [first, ...rest] = group
      .map(({ row }) => row)
      .sort((a, b) => Number(a.removed) - Number(b.removed) || compare(a.id, b.id));
    return first && rest.length > 0 ? [[first, ...rest]] : [];
  });
}

function matches(a: Candidate<Row>, b: Candidate<Row>): boolean {
  return !areDistinct(a.row, b.row) && (a.detail === b.detail || a.detail === '' || b.detail === '');
}

/** Somebody saw them as two. */
export function areDistinct(a: Row, b: Row): boolean {
  return Boolean(a.addition?.distinctFrom.includes(b.id) || b.addition?.distinctFrom.includes(a.id));
}
