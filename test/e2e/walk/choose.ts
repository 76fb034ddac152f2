// Chooses the steps of a walk. Each choice is a hash of the seed, the step's number and the candidate, so a control that
// comes or goes with the timing, such as a toast's, changes no choice that it does not win.

import { hash } from 'node:crypto';
import type { Control, Screen } from './controls.ts';
import type { Person } from './room.ts';

export type Action =
  | { readonly do: 'press'; readonly control: Control }
  | { readonly do: 'type'; readonly control: Control; readonly text: string; readonly key: string }
  | { readonly do: 'key'; readonly key: string }
  | { readonly do: 'skip'; readonly minutes: number }
  | { readonly do: 'visit'; readonly colleague: Person }
  | { readonly do: 'drop' | 'reconnect' | 'reload' | 'escape' | 'return' };

export type Step = Action & { readonly who: Person };

export interface Chooser {
  person(number: number): Person;
  action(number: number, screen: Screen, isOnline: boolean): Action;
}

const TEXTS = [
  ...[
    'We agreed on the roof.',
    'TODO: Ben to call the bank by Friday',
    'Decision: buy it',
    'Motion: raise the fee',
  ],
  ...[
    'Question: who pays?',
    'Grants 15 min',
    'Cleo',
    '@B',
    '/',
    '[] ',
    '- ',
    'tomorrow',
    '10:30',
    '25:61',
    '5',
    '0',
  ],
  ...['-1', '99999999', '1.5', ' ', 'שלום 🌱', '<b>"&|*#', 'https://example.invalid/a'],
];
const AFTER_TEXT = ['Enter', 'Enter', 'Enter', 'Tab', 'Space', 'Shift+Home'];
const KEYS = [
  ...['Enter', 'Tab', 'Backspace', 'Delete', 'ArrowUp', 'ArrowDown', 'Alt+ArrowUp', 'Alt+ArrowDown'],
  ...['z', 'z', 'Shift+z', 'a', 'x', 'v', 'k', 'f', 'Enter'].map((key) => `ControlOrMeta+${key}`),
];
const MINUTES = [1, 5, 20, 45, 3 * 60, 24 * 60, 7 * 24 * 60];
const FIELDS = ['textbox', 'searchbox', 'combobox', 'spinbutton'];
/** A person makes this many steps in a row. */
const TURN = 5;

export function createChooser(seed: number): Chooser {
  const uses = new Map<string, number>();
  const random = (...about: readonly unknown[]): number =>
    hash('sha1', JSON.stringify([seed, about]), 'buffer').readUInt32BE() / 2 ** 32;
  const oneOf = <T>(list: readonly T[], number: number): T =>
    list[Math.floor(random(list, number) * list.length)] as T;

  /** Weighted rendezvous hashing. */
  function draw<T>(list: readonly T[], number: number, weight: (each: T) => number): T {
    const scores = list.map((each) => Math.log(random(each, number)) / weight(each));
    return list[scores.indexOf(Math.max(...scores))] as T;
  }

  /** Prefers what was used least, and primary buttons, which move a task on. Links count less, because they leave it. */
  function control(controls: readonly Control[], number: number, primary: readonly string[] = []): Control {
    const weight = ({ role, name, nth }: Control): number =>
      (primary.includes(name) ? 6 : role === 'link' || FIELDS.includes(role) ? 0.5 : 1) /
      (1 + nth) /
      (1 + (uses.get(name) ?? 0));
    const chosen = draw(controls, number, weight);
    uses.set(chosen.name, (uses.get(chosen.name) ?? 0) + 1);
    return chosen;
  }

  return {
    person: (number) => oneOf<Person>(['Ana', 'Ana', 'Ana', 'Ben', 'Ben', 'Vi'], Math.floor(number / TURN)),
    action: (number, { controls, primary, isModal }, isOnline) => {
      const fields = controls.filter(({ role }) => FIELDS.includes(role));
      const weights: Record<Action['do'], number> = {
        ...{ press: 65, type: fields.length > 0 ? 18 : 0, key: 6, skip: 4, reload: 0.3 },
        ...(isOnline ? { drop: 1, reconnect: 0 } : { drop: 0, reconnect: 6 }),
        ...(isModal ? { escape: 6, return: 0, visit: 0 } : { escape: 0, return: 5, visit: 2 }),
      };
      const kind = draw(Object.keys(weights) as Action['do'][], number, (each) => weights[each]);
      switch (kind) {
        case 'press':
          return { do: kind, control: control(controls, number, primary) };
        case 'type':
          return {
            do: kind,
            control: control(fields, number),
            text: oneOf(TEXTS, number),
            key: oneOf(AFTER_TEXT, number),
          };
        case 'key':
          return { do: kind, key: oneOf(KEYS, number) };
        case 'skip':
          return { do: kind, minutes: oneOf(MINUTES, number) };
        case 'visit':
          return { do: kind, colleague: oneOf<Person>(['Ana', 'Ben'], number) };
        default:
          return { do: kind };
      }
    },
  };
}
