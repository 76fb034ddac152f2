// Two entries that somebody merged: one names the other in `mergedInto`, and reads as its alias (RULES.md, D144).

import type { PersonId } from '../../domain/ids.ts';
import type { MergedPerson } from '../../domain/people/aliases.ts';
import { idsOf } from '../../domain/people/aliases.ts';
import type { RowOf } from '../rows.ts';
import type { Aliases } from './group.ts';

type People = Map<string, RowOf['people']>;

/** `people` has one row for each group of `copies`. The aliases that are returned include those. */
export function applyMerges(people: People, copies: Aliases): { people: People; aliases: Aliases } {
  const targetOf = (id: string): string | undefined => {
    const named = people.get(id)?.mergedInto ?? '';
    const target = people.get(copies.get(named) ?? named);
    return target && !target.removed ? target.id : undefined;
  };
  const survivorOf = (id: string): string => {
    const path = new Set([id]);
    let at = id;
    for (let next = targetOf(at); next !== undefined; next = targetOf(at)) {
      // Of entries that were merged into each other, the least id stays.
      if (path.has(next)) return [...path].slice([...path].indexOf(next)).sort()[0] ?? next;
      path.add(next);
      at = next;
    }
    return at;
  };
  const [merged, aliases] = [new Map(people), new Map(copies)];
  for (const [id, { value, mergedInto }] of [...people].sort(([a], [b]) => (a < b ? -1 : 1))) {
    const survivor = mergedInto === undefined ? undefined : merged.get(survivorOf(id));
    if (!survivor || survivor.id === id) continue;
    const ids = idsOf(value) as readonly PersonId[];
    const known: MergedPerson = survivor.value;
    const both: MergedPerson = { ...known, aliases: [...(known.aliases ?? []), ...ids] };
    merged.set(survivor.id, { ...survivor, value: both }).delete(id);
    for (const alias of ids) aliases.set(alias, survivor.id);
  }
  return { people: merged, aliases };
}
