// Minutes keep the names that people had then. Lists of tasks call them what their series calls them now.

import type { MeetingRegister } from '../registers/register-lines.ts';
import { lineOf } from './claims.ts';

const known = new WeakMap<
  MeetingRegister,
  { readonly series: MeetingRegister; readonly result: MeetingRegister }
>();
const names = new WeakMap<MeetingRegister, ReadonlyMap<string, string>>();

/** Adds `currentName` to people whom `series` has merged or knows by another name. Returns the same object while nothing changes. */
export function withCurrentNames(
  register: MeetingRegister,
  series: MeetingRegister | undefined,
): MeetingRegister {
  if (!series) return register;
  const before = known.get(register);
  if (before?.series === series) return before.result;
  const people = register.people.map((person) => {
    const currentName = claimedNames(series).get(person.id);
    return currentName && currentName !== person.name ? { ...person, currentName } : person;
  });
  const same = [register, before?.result].find((each) =>
    each?.people.every(({ currentName }, at) => currentName === people[at]?.currentName),
  );
  const result = same ?? { ...register, people };
  known.set(register, { series, result });
  return result;
}

function claimedNames(series: MeetingRegister): ReadonlyMap<string, string> {
  const found =
    names.get(series) ??
    new Map([
      ...series.people.flatMap(({ name, aliases = [] }) => aliases.map((id) => [id, name] as const)),
      ...Object.values(series.claims ?? {}).flatMap(({ person, also }) => {
        const line = lineOf(series, person);
        return line ? [line.id, ...(line.aliases ?? []), ...also].map((id) => [id, line.name] as const) : [];
      }),
    ]);
  names.set(series, found);
  return found;
}
