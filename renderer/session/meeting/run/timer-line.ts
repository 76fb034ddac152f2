// Between the window in which a meeting is open and the timers of the same computer. Only that window is in the room and
// writes, so the timers ask it: what time it is there, and to move on. It answers by how much the room's time is ahead of
// this computer's clock, which is the same for both however long the answer takes. Without timers it costs nothing.

import { createStore, type StoreApi } from 'zustand/vanilla';
import { debounce } from '../../../../shared/base/debounce.ts';
import type { Dispose } from '../../../../shared/base/disposer.ts';
import type { ItemId, MeetingId } from '../../../../shared/domain/ids.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { clockMemory } from './timer-memory.ts';

const ASK_EVERY = 2_000;
/** Without an answer for so long there is no such window. */
const SILENT_AFTER = 5_000;

/** To the window with the meeting; its answer to `time` is a number of milliseconds. */
type Wish = { readonly wish: 'time' } | { readonly wish: 'next'; readonly from: ItemId | null };

const lineOf = (id: MeetingId) => new BroadcastChannel(`quorum:timer:${id}`);

export interface TimerAnswers {
  /** Milliseconds by which the room's time is ahead of this computer's clock. */
  readonly offsetMs: () => number;
  /** *Next* was pressed while `from` was live. */
  readonly onNext: (from: ItemId | null) => void;
}

/** Answers the timers of this computer until it is disposed. */
export function answerTimers(id: MeetingId, answers: TimerAnswers): Dispose {
  const line = lineOf(id);
  line.onmessage = ({ data }: MessageEvent<Wish | number>) => {
    if (typeof data === 'number') return;
    if (data.wish === 'time') line.postMessage(answers.offsetMs());
    else answers.onNext(data.from);
  };
  // To timers that were here before.
  line.postMessage(answers.offsetMs());
  return () => line.close();
}

export interface TimerLine {
  /** The room's time; this computer's while nothing was heard. */
  now(): Instant;
  /** Whether the meeting is open in another window; `null` until that is known. */
  readonly heard: StoreApi<{ readonly heard: boolean | null }>;
  next(from: ItemId | null): void;
  dispose: Dispose;
}

export function openTimerLine(id: MeetingId, wall: () => Instant): TimerLine {
  const line = lineOf(id);
  const heard = createStore<{ readonly heard: boolean | null }>(() => ({ heard: null }));
  const wish = (what: Wish) => line.postMessage(what);
  let offset = clockMemory(id).read()?.offset ?? 0;
  const listen = debounce(() => heard.setState({ heard: false }), SILENT_AFTER);
  line.onmessage = ({ data }: MessageEvent<Wish | number>) => {
    if (typeof data !== 'number') return;
    offset = data;
    heard.setState({ heard: true });
    listen();
  };
  const timer = setInterval(() => wish({ wish: 'time' }), ASK_EVERY);
  wish({ wish: 'time' });
  listen();
  return {
    now: () => Math.round(wall() + offset) as Instant,
    heard,
    next: (from) => wish({ wish: 'next', from }),
    dispose: () => {
      clearInterval(timer);
      listen.cancel();
      line.close();
    },
  };
}
