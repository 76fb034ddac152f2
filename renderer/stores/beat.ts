// The beat of a page that cannot keep up with its typist. A browser runs keys and their frames before every other task, so such
// a page would read no message and save nothing. Between beats, it therefore only lets the browser show letters. At a beat,
// inside a key's own task, it reads them, sends them and merges what has arrived, so that all of this shares one frame.
//
// A key queues an ordinary task, and its wait is the gauge. The longer that wait, the longer the beat, which shortens the wait
// in turn: a page settles on no more delay than it needs, and one that keeps up has no beat.

import { throttle } from '../../shared/base/debounce.ts';
import type { Dispose } from '../../shared/base/disposer.ts';

/** The smoothed waits at which the beat begins, and at which it is longest. */
const WAIT_MS = { none: 60, most: 140 } as const;
const LONGEST_BEAT_MS = 500;
/** A longer wait counts as this, so that one long task does not strain a page. */
const LONGEST_WAIT_MS = 200;
/** How long a beat that is due waits for a key to carry it. */
const KEY_GAP_MS = 150;

let usualWait = 0;
/** When the key was pressed whose task has not run yet. */
let waitingSince: number | null = null;
let beatAt = Number.NEGATIVE_INFINITY;
let isBetween = false;
const waiting = { letters: new Set<() => void>(), messages: new Set<() => void>() };
const beatLater = throttle(beat);

/** Whether the page failed to keep up with its last keys. */
export const isStrained = (): boolean => usualWait > WAIT_MS.none;

/** Whether work is to wait for `atBeat`. That lasts from a key on a strained page until the next beat. */
export const isBetweenBeats = (): boolean => isBetween;

/** Runs `work` once at the next beat, however often it is asked for. Letters go before messages. */
export function atBeat(work: () => void, kind: keyof typeof waiting = 'messages'): Dispose {
  waiting[kind].add(work);
  return () => void waiting[kind].delete(work);
}

/** Whether a key types a letter by itself, without an input method. */
export function isLetterKey({ key, keyCode, isComposing, ctrlKey, altKey, metaKey }: KeyboardEvent): boolean {
  return !(isComposing || keyCode === 229 || ctrlKey || altKey || metaKey) && /^\p{L}$/u.test(key);
}

/** For the window's capture phase, before all other listeners: shortcuts and buttons must find the text complete. */
export const BEAT_LISTENERS = {
  keydown: (event: KeyboardEvent): void => {
    if (event.key !== 'Shift' && !isLetterKey(event)) readLetters();
    gauge(event.timeStamp);
    if (!isStrained()) return;
    isBetween = true;
    beatLater.after(Math.max(0, untilBeat()) + KEY_GAP_MS);
  },
  input: beatIfDue,
  keyup: beatIfDue,
  pointerdown: readLetters,
  paste: readLetters,
} as const;

function beatIfDue(): void {
  if (isBetween && untilBeat() <= 0) beat();
}

function readLetters(): void {
  for (const read of waiting.letters) if (waiting.letters.delete(read)) read();
}

function untilBeat(): number {
  const strain = Math.min(1, (usualWait - WAIT_MS.none) / (WAIT_MS.most - WAIT_MS.none));
  return beatAt + strain * LONGEST_BEAT_MS - performance.now();
}

function beat(): void {
  beatLater.cancel();
  [beatAt, isBetween] = [performance.now(), false];
  // In microtasks, after the one in which the editor reads a key. One that fails does not keep the others from their turn.
  for (const works of [waiting.letters, waiting.messages])
    for (const work of works) queueMicrotask(() => works.delete(work) && work());
}

function gauge(pressedAt: number): void {
  // Where the task never gets its turn, the keys that overtake it tell of its wait.
  if (waitingSince !== null) noteWait();
  else {
    // A key's own way to the page counts only if it was long: a short delay is the computer's, and no beat cures it.
    waitingSince = Math.min(performance.now(), pressedAt + LONGEST_BEAT_MS);
    setTimeout(() => {
      noteWait();
      waitingSince = null;
    });
  }
}

function noteWait(): void {
  const now = performance.now();
  usualWait += (Math.min(LONGEST_WAIT_MS, now - (waitingSince ?? now)) - usualWait) / 4;
}
