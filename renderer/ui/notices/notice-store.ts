// What notices and toasts know of each other, so that they can take turns during a meeting.

import { createStore, type StoreApi } from 'zustand';
import { type NoticeKind, type Turn, whoseTurn } from './notice-order.ts';

export interface Notices {
  readonly pending: readonly NoticeKind[];
  /** Those of `pending` that were there when the latest toast came; `null` without a toast. */
  readonly beforeToast: readonly NoticeKind[] | null;
  readonly area: HTMLElement | null;
  readonly isInMeeting: boolean;
  /** The pixels that a notice takes at the bottom of the window. */
  readonly height: number;
}

export const notices: StoreApi<Notices> = createStore<Notices>(() => ({
  pending: [],
  beforeToast: null,
  area: null,
  isInMeeting: false,
  height: 0,
}));

export function currentTurn({ pending, beforeToast, isInMeeting }: Notices): Turn {
  return isInMeeting ? whoseTurn(pending, beforeToast) : 'both';
}
