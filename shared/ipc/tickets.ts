// The channels for fetching the titles of tickets. No answer holds a token.
import * as v from 'valibot';

/** In one request. */
export const MAX_FETCHED = 25;

const text = (most: number) => v.pipe(v.string(), v.maxLength(most));
/** As in `meta.tracker`. */
const tracker = text(1_200);

export const TICKET_CHECKS = {
  'tickets:connections': v.null(),
  /** Allows requests to the tracker. An empty token keeps the stored one, if there is one. */
  'tickets:connect': v.strictObject({ tracker, email: text(254), token: text(1_024) }),
  /** By its `root`. */
  'tickets:disconnect': text(400),
  'tickets:fetch': v.strictObject({ tracker, tickets: v.pipe(v.array(text(500)), v.maxLength(MAX_FETCHED)) }),
};

export interface TrackerConnection {
  /** Of the API. */
  readonly root: string;
  readonly hasToken: boolean;
}

export type FetchProblem =
  | 'disconnected'
  | 'locked'
  | 'unauthorized'
  | 'limited'
  | 'redirected'
  | 'unreachable'
  | 'unexpected';

/** Tickets that are in neither list were not reached. */
export interface Fetched {
  readonly found: readonly { readonly href: string; readonly title: string; readonly status: string }[];
  /** They do not exist, or the user may not see them. */
  readonly missing: readonly string[];
  readonly problem: FetchProblem | null;
  /** With `limited`: when the tracker takes requests again. */
  readonly retryAt?: number;
}

export interface TicketAnswers {
  'tickets:connections': readonly TrackerConnection[];
  'tickets:fetch': Fetched;
}

export type TicketChannel = keyof typeof TICKET_CHECKS;

/** All reject with words for the user. */
export interface Trackers {
  connections(): Promise<readonly TrackerConnection[]>;
  connect(login: v.InferOutput<(typeof TICKET_CHECKS)['tickets:connect']>): Promise<null>;
  disconnect(root: string): Promise<null>;
  fetch(request: v.InferOutput<(typeof TICKET_CHECKS)['tickets:fetch']>): Promise<Fetched>;
}
