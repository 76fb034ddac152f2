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

/** To the window with the meeting. */
type Wish = { readonly wish: 'time' } | { readonly wish: 'next'; readonly from: ItemId | null };

interface Answer {
  readonly offsetMs: number;
  readonly canControl: boolean;
}

const lineOf = (id: MeetingId) => new BroadcastChannel(`quorum:timer:${id}`);

export interface TimerAnswers {
  /** Milliseconds by which the room's time is ahead of this computer's clock. */
  readonly offsetMs: () => number;
  /** Whether this person runs the meeting. */
  readonly canControl: () => boolean;
  /** *Next* was pressed while `from` was live. */
  readonly onNext: (from: ItemId | null) => void;
}

/** Answers the timers of this computer until it is disposed. */
export function answerTimers(id: MeetingId, answers: TimerAnswers): Dispose {
  const line = lineOf(id);
  const answer = (): void =>
    line.postMessage({ offsetMs: answers.offsetMs(), canControl: answers.canControl() } satisfies Answer);
  line.onmessage = ({ data }: MessageEvent<Wish | Answer>) => {
    if (!('wish' in data)) return;
    if (data.wish === 'time') answer();
    else answers.onNext(data.from);
  };
  // To timers that were here before.
  answer();
  return () => line.close();
}

export interface TimerLine {
  /** The room's time; this computer's while nothing was heard. */
  now(): Instant;
  /** Whether the meeting is open in another window; `null` until that is known. */
  readonly heard: StoreApi<{ readonly heard: boolean | null; readonly canControl: boolean }>;
  next(from: ItemId | null): void;
  dispose: Dispose;
}

export function openTimerLine(id: MeetingId, wall: () => Instant): TimerLine {
  const line = lineOf(id);
  const heard = createStore<{ readonly heard: boolean | null; readonly canControl: boolean }>(() => ({
    heard: null,
    canControl: true,
  }));
  const wish = (what: Wish) => line.postMessage(what);
  let offset = clockMemory(id).read()?.offset ?? 0;
  const listen = debounce(() => heard.setState({ heard: false }), SILENT_AFTER);
  line.onmessage = ({ data }: MessageEvent<Wish | Answer>) => {
    if ('wish' in data) return;
    offset = data.offsetMs;
    heard.setState({ heard: true, canControl: data.canControl });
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
