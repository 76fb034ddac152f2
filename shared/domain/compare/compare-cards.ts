// What changed between two lists of the same kind of thing, in words. Each thing is a card: a name, facts about it, and
// the list it stands in. Knows nothing of meetings.

import { longestIncreasing } from '../../base/sorted.ts';
import type { MessageKey, Translator } from '../../i18n/message.ts';

type Translate = Translator['format'];

export interface Change {
  readonly kind: 'added' | 'removed' | 'changed';
  /** '' where there was nothing. */
  readonly before: string;
  readonly after: string;
  /** It stands elsewhere; `before` and `after` say where. */
  readonly moved?: true;
}

export interface Fact {
  readonly label: MessageKey;
  /** '' is no such fact. */
  readonly value: string;
  /** What it is compared by, where the value is a name of something that may be renamed. */
  readonly key?: string;
}

export interface Card {
  readonly id: string;
  readonly name: string;
  /** Stands before changes of facts where it is not clear of itself whose they are. */
  readonly prefix: string;
  readonly facts: readonly Fact[];
  /** The list in which its place means something; `null` where it means nothing. */
  readonly list: string | null;
}

export interface CardChanges<C extends Card> {
  readonly before: C | null;
  readonly after: C | null;
  readonly changes: readonly Change[];
}

/** An entry for each card of either list, also where nothing changed: what is gone first, the others as in `after`. */
export function compareCards<C extends Card>(
  before: readonly C[],
  after: readonly C[],
  t: Translate,
): CardChanges<C>[] {
  const known = new Map(before.map((card) => [card.id, card]));
  const kept = new Set(after.map(({ id }) => id));
  const moves = findMoves(before, after, t);
  const removed = before
    .filter(({ id }) => !kept.has(id))
    .map((card): CardChanges<C> => {
      return {
        before: card,
        after: null,
        changes: [{ kind: 'removed', before: describe(card, t), after: '' }],
      };
    });
  const others = after.map((card): CardChanges<C> => {
    const old = known.get(card.id) ?? null;
    const changes: readonly Change[] = old
      ? [...factChanges(old, card, t), ...(moves.get(card.id) ?? [])]
      : [{ kind: 'added', before: '', after: describe(card, t) }];
    return { before: old, after: card, changes };
  });
  return [...removed, ...others];
}

function describe({ name, facts }: Card, t: Translate): string {
  const known = facts
    .filter(({ value }) => value !== '')
    .map(({ label, value }) => t('history.labelled', { label: t(label), value }));
  return known.length > 0 ? `${name} (${known.join('; ')})` : name;
}

function factChanges(old: Card, now: Card, t: Translate): Change[] {
  const changes: Change[] = [];
  if (old.name !== now.name) changes.push({ kind: 'changed', before: old.name, after: now.name });
  for (const fact of now.facts) {
    const was = old.facts.find(({ label }) => label === fact.label);
    if ((was?.key ?? was?.value ?? '') === (fact.key ?? fact.value)) continue;
    const before = was?.value ?? '';
    if (before !== '' || fact.value !== '') changes.push(changeOf(now, fact.label, before, fact.value, t));
  }
  return changes;
}

/** Facts that say where something stands. */
const PLACES: readonly MessageKey[] = ['history.field.in', 'history.field.day', 'history.field.position'];

function changeOf({ prefix }: Card, label: MessageKey, before: string, after: string, t: Translate): Change {
  const say = (value: string) =>
    value === '' ? '' : `${prefix}${t('history.labelled', { label: t(label), value })}`;
  const kind = before === '' ? 'added' : after === '' ? 'removed' : 'changed';
  const distinct = before === after ? t('history.sameName', { name: after }) : after;
  const change = { kind, before: say(before), after: say(distinct) } as const;
  return PLACES.includes(label) && kind === 'changed' ? { ...change, moved: true } : change;
}

/** Cards that stand elsewhere in the same list: the fewest that explain the new order. */
function findMoves(before: readonly Card[], after: readonly Card[], t: Translate): Map<string, Change[]> {
  const [oldPlaces, newPlaces] = [placesOf(before, t), placesOf(after, t)];
  const stayed = Map.groupBy(
    after.filter(({ id, list }) => list !== null && oldPlaces.get(id)?.list === list),
    ({ list }) => list,
  );
  const moves = new Map<string, Change[]>();
  for (const cards of stayed.values()) {
    const oldIndexes = cards.map(({ id }) => oldPlaces.get(id)?.index ?? 0);
    const still = new Set(longestIncreasing(cards.keys(), oldIndexes));
    for (const [i, card] of cards.entries()) {
      if (still.has(i)) continue;
      const [from, to] = [oldPlaces.get(card.id)?.words ?? '', newPlaces.get(card.id)?.words ?? ''];
      moves.set(card.id, [changeOf(card, 'history.field.position', from, to, t)]);
    }
  }
  return moves;
}

function placesOf(
  cards: readonly Card[],
  t: Translate,
): Map<string, { list: string; index: number; words: string }> {
  const places = new Map<string, { list: string; index: number; words: string }>();
  const last = new Map<string, string>();
  for (const [index, { id, list, name }] of cards.entries()) {
    if (list === null) continue;
    const previous = last.get(list);
    places.set(id, {
      list,
      index,
      words:
        previous === undefined
          ? t('history.position.first')
          : t('history.position.after', { name: previous }),
    });
    last.set(list, name);
  }
  return places;
}
