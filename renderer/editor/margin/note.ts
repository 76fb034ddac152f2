// A note in the margin, and where it goes.

/** Pixels between two notes. */
const GAP = 6;

export interface Note {
  /** Holds its text. */
  readonly frame: HTMLElement;
  /** None where they are gone. */
  readonly words: () => readonly Range[];
  /** While it is drawn. */
  element: HTMLElement | null;
  /** Of its words as last measured, from the top of the page. */
  top?: number;
  bottom?: number;
  /** Of its card. */
  height?: number;
}

export interface Box {
  readonly top: number;
  readonly height: number;
}

/** Its words in the window. Once they are gone it stays where they were, or else at the start of its text. */
export function locate(note: Note, pageTop: number): Box {
  const words = note.words();
  const box = words[0]?.getBoundingClientRect();
  if (box?.height) {
    note.top = box.top - pageTop;
    note.bottom = (words.length > 1 ? (words.at(-1) as Range).getBoundingClientRect() : box).bottom - pageTop;
  }
  const top = note.top === undefined ? note.frame.getBoundingClientRect().top : note.top + pageTop;
  return { top, height: box?.height ?? 0 };
}

/** Moves boxes down until none overlaps. The one at `pinned` stays, and those before it make way upwards. */
export function stack<T extends Box>(boxes: readonly T[], pinned: number): T[] {
  let free = Number.NEGATIVE_INFINITY;
  const stacked = boxes.map((box, i) => {
    const top = i === pinned ? box.top : Math.max(box.top, free);
    free = top + box.height + GAP;
    return { ...box, top };
  });
  for (let i = pinned - 1; i >= 0; i -= 1) {
    const [box, next] = [stacked[i] as T, stacked[i + 1] as T];
    stacked[i] = { ...box, top: Math.min(box.top, next.top - box.height - GAP) };
  }
  return stacked;
}

/** The boxes between `from` and `to` and the one at `pinned`, each with its neighbours, so that Tab always finds the next. */
export function near<T extends Box>(boxes: readonly T[], from: number, to: number, pinned: number): T[] {
  return boxes.filter((_, i) => {
    const [before, after] = [boxes[i - 1], boxes[i + 1]];
    const isBetween = (!after || after.top + after.height > from) && (!before || before.top < to);
    return isBetween || (pinned >= 0 && Math.abs(i - pinned) <= 1);
  });
}
