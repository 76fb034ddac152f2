// Goes through what was found, one after the other: through the selected item's texts, then on to the next item that has some.

import { type RefObject, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { announce } from '../../ui/overlays/live-region.tsx';
import { clearHits, paintHits, showHit } from './paint-hits.ts';

/** How often the words stand in the texts of an agenda item. */
export interface FoundItem {
  readonly id: string;
  readonly title: string;
  readonly count: number;
  /** Showing it would open a confidential item, which takes a step by the user. */
  readonly isFolded: boolean;
}

export interface Steps {
  /** Place of the current hit among those of the item; -1 without any. */
  readonly at: number;
  readonly step: (by: 1 | -1) => void;
  readonly goTo: (item: string) => void;
  /** Goes to the first hit after `place`. `hits` are those of the item as it is now. */
  readonly goOn: (place: Range, hits: readonly Range[]) => void;
}

export function useSteps(props: {
  readonly scroller: RefObject<HTMLElement | null>;
  /** What lies over the top of the scroller. */
  readonly bar: RefObject<HTMLElement | null>;
  readonly hits: readonly Range[];
  readonly onScreen: readonly Range[];
  /** What is looked for. */
  readonly query: unknown;
  readonly item: string;
  /** The whole agenda in its order, as it is now: what the bar shows may still be of fewer letters. */
  readonly count: () => readonly FoundItem[];
  readonly show: (item: string) => void;
}): Steps {
  const { scroller, bar, hits, onScreen, query, item, count, show } = props;
  const [current, setCurrent] = useState<Range | null>(null);
  /** Which hit is wanted of an item whose texts are still to come. */
  const coming = useRef<1 | -1 | null>(null);
  const shownQuery = useRef(query);
  const at = placeOf(current, hits);
  const hit = hits[at] ?? null;

  const see = (next: Range | undefined) => {
    if (!next || !scroller.current) return;
    setCurrent(next);
    showHit(next, scroller.current, bar.current?.offsetHeight ?? 0);
  };
  const goTo = (id: string, end: 1 | -1 = 1, own = hits) => {
    if (id === item && own.length > 0) {
      see(own.at(end > 0 ? 0 : -1));
      return;
    }
    coming.current = end;
    show(id);
    announce(count().find((each) => each.id === id)?.title ?? '');
  };
  /** The items that have matches, in the order in which steps reach them. The selected one is the last. */
  const ahead = (by: 1 | -1): readonly FoundItem[] => {
    const items = by > 0 ? count() : count().toReversed();
    const next = items.findIndex(({ id }) => id === item) + 1;
    return [...items.slice(next), ...items.slice(0, next)].filter(({ count }) => count > 0);
  };
  const step = (by: 1 | -1) => {
    coming.current = null;
    const next = at < 0 ? undefined : hits[at + by];
    const [other] = next ? [] : ahead(by);
    if (other) goTo(other.id, by);
    else see(next);
  };
  const goOn = (place: Range, own: readonly Range[]) => {
    coming.current = null;
    const next = own.find((each) => each.compareBoundaryPoints(Range.START_TO_START, place) >= 0);
    const other = next ? undefined : ahead(1).find(({ isFolded }) => !isFolded);
    if (other) goTo(other.id, 1, own);
    else see(next);
  };
  const goToFirst = () => {
    const open = ahead(1).filter(({ isFolded }) => !isFolded);
    // The selected item's texts may still be loading.
    if (open.at(-1)?.id === item) coming.current = 1;
    else if (open[0]) goTo(open[0].id);
  };

  useEffect(() => {
    paintHits(onScreen, hit);
  }, [onScreen, hit]);
  useEffect(() => clearHits, []);
  // A passive effect could run after the next Enter, and take its step back.
  // biome-ignore lint/correctness/useExhaustiveDependencies: the texts of the next item come one after the other
  useLayoutEffect(() => {
    const isNewQuery = shownQuery.current !== query;
    shownQuery.current = query;
    if (isNewQuery) {
      coming.current = null;
      if (hit) see(hit);
      else goToFirst();
    }
    const end = coming.current;
    if (end === null || hits.length === 0) return;
    if (hits.length >= (count().find(({ id }) => id === item)?.count ?? 0)) coming.current = null;
    see(hits.at(end > 0 ? 0 : -1));
  }, [hits]);
  return { at, step, goTo, goOn };
}

/** The hit where the current one was, or the next one after it: the text may have changed. */
function placeOf(current: Range | null, hits: readonly Range[]): number {
  const [first] = hits;
  if (!current || !first) return first ? 0 : -1;
  if (first.startContainer.getRootNode() !== current.startContainer.getRootNode()) return 0;
  const place = hits.findIndex((hit) => hit.compareBoundaryPoints(Range.START_TO_START, current) >= 0);
  return place < 0 ? hits.length - 1 : place;
}
