// Keeps time for a hidden page (unthrottled-timer.ts). Browsers throttle the timers of a page, but not those of its workers.

export interface TimerRequest {
  readonly id: number;
  readonly ms: number;
}

self.onmessage = ({ data: { id, ms } }: MessageEvent<TimerRequest>) => {
  setTimeout(() => self.postMessage(id), ms);
};
