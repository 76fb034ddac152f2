// The addresses of the app, all after the `#`: what the routes take and what links point to.

import type { CommentLine } from '../../../shared/domain/comments/notifications.ts';
import type { ItemId, MeetingId } from '../../../shared/domain/ids.ts';
import type { OpeningView } from '../../../shared/domain/run/opening-view.ts';

export const MEETING_VIEWS = ['plan', 'run', 'actions', 'publish'] as const;
/** The four that the top bar has, and what lies over them. */
export type MeetingView = (typeof MEETING_VIEWS)[number] | 'history';

export const HOME = '/';
export const MEETINGS = '/meetings';
export const TEMPLATES = '/templates';
export const DELETED = '/deleted';
export const REPORT = '/actions';
export const IMPORT = '/import';
export const SETTINGS = '/settings';
export const CALENDAR_SETTINGS = '/calendar';
export const DEVICES = '/devices';
export const JOIN = '/join';
export const SEARCH = '/search';

/** By its id or its name. */
export function seriesPath(key: string): string {
  return `/series/${encodeURIComponent(key)}`;
}

/** The invite that an address carries, `null` for all other places. It is read once and goes from the address at once. */
export function readJoinPath(path: string): string | null {
  return /^\/join\/(.+)$/s.exec(path)?.[1] ?? null;
}

/** The action item that All action items is to show, or '' for none; `null` for all other places. */
export function readReportPath(path: string): string | null {
  return path === REPORT ? '' : (/^\/actions\/(.+)$/.exec(path)?.[1] ?? null);
}

/** What the search page is asked, as it reads it; `null` for all other places. */
export function readSearchPath(path: string): string | null {
  return path === SEARCH ? '' : (/^\/search\/(.*)$/s.exec(path)?.[1] ?? null);
}

/** Behind a slash: what follows a `?` would be moved out of the `#`, and be sent to a server with the next load. */
export function searchPath(asked: string): string {
  return asked === '' ? SEARCH : `${SEARCH}/${asked}`;
}

/** The series an address names, `null` for all other places. */
export function readSeriesPath(path: string): string | null {
  const [, name] = /^\/series\/(.+)$/.exec(path) ?? [];
  return name ? decoded(name) : null;
}

/** As it stands where somebody wrote a `%` by hand. */
function decoded(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

/** Where the day of the meeting asks for, which is known once it is open. */
export function dayPath(id: MeetingId): string {
  return `/m/${id}`;
}

/** The address of a place that a link names by hashes, which are resolved once the meeting is open. `null` if it is no place. */
export function linkedPath(id: MeetingId, place: string): string | null {
  const path = `/m/${id}/link/${place}`;
  return LINKED_PATH.test(path) ? path : null;
}

/** Pages of Run, whose names stand in place of an item's id. */
export const RUN_PAGES: readonly string[] = ['times', 'notes'];

export function meetingPath(id: MeetingId, view: MeetingView, item?: ItemId): string {
  return item ? `/m/${id}/${view}/${item}` : `/m/${id}/${view}`;
}

export function openingPath(id: MeetingId, view: OpeningView): string {
  return view === 'notes' ? `/m/${id}/run/notes` : meetingPath(id, view);
}

/** Whether Publish opens its Send dialog: by `/send`, or by the query `send=1`, which the router moves into `search`. */
export function asksToSend({ item }: MeetingPlace, search: string): boolean {
  return item === 'send' || new URLSearchParams(search).get('send') === '1';
}

/** `shown` is what history is to show (features/history/selection.ts). */
export function historyPath(id: MeetingId, shown = ''): string {
  return shown === '' ? `/m/${id}/history` : `/m/${id}/history/${shown}`;
}

/** What a link to a line of the minutes points to: an action item, a decision. */
export function lineHref(meeting: MeetingId, item: ItemId, line: string): string {
  return `#${meetingPath(meeting, 'run', item)}/${line}`;
}

/** A thread on an item's text is named as a line is, and opens when the address ends with its id. */
export function commentHref(meeting: MeetingId, { on, thread }: CommentLine): string {
  return 'item' in on
    ? lineHref(meeting, on.item, thread)
    : `#${meetingPath(meeting, 'plan')}/${on.proposal}`;
}

/** A line in the texts of an item, by its words: they find it again when it was moved or changed a little. */
export function wordsPath(id: MeetingId, item: ItemId, line: string): string {
  // Half a sign cannot be written in an address.
  const words = line.slice(0, LONGEST_WORDS).replace(/\p{Surrogate}/gu, '');
  const path = meetingPath(id, 'run', item);
  return words === '' ? path : `${path}/at/${encodeURIComponent(words)}`;
}

export interface MeetingPlace {
  readonly id: MeetingId;
  readonly view: MeetingView;
  /** Where the address leads is known only once the meeting is open. */
  readonly ofDay?: true;
  /** A copied link names an item in `view`, and a line in it, by these hashes. */
  readonly hashes?: readonly string[];
  readonly item: ItemId | null;
  /** Words of a line in the item's texts. */
  readonly words?: string;
  /** Of history only. */
  readonly shown?: string;
  /** The id of a line in the item's texts. */
  readonly line?: string;
}

const LONGEST_WORDS = 160;
const MEETING_PATH =
  /^\/m\/([A-Za-z0-9_-]{1,64})(?:\/(plan|run|actions|publish|history)(?:\/([A-Za-z0-9_-]{1,64})(?:\/at\/(.+)|\/([A-Za-z0-9_-]{1,128}))?)?)?$/;
const LINKED_PATH = /^\/m\/([\w-]{1,64})\/link\/(plan|run|actions|publish|history)((?:\/[0-9a-f]{16}){0,2})$/;

/** The meeting an address names, `null` for all other places. */
export function readMeetingPath(path: string): MeetingPlace | null {
  const [, linked, linkedView, hashes = ''] = LINKED_PATH.exec(path) ?? [];
  if (linked) {
    const place = { id: linked as MeetingId, view: linkedView as MeetingView, item: null };
    return { ...place, ofDay: true, hashes: hashes.split('/').slice(1) };
  }
  const [, id, view, item, words, line] =
    MEETING_PATH.exec(path.replace(/\/publish\?send=1$/, '/publish/send')) ?? [];
  if (!id) return null;
  if (!view) return { id: id as MeetingId, view: 'plan', item: null, ofDay: true };
  if (view === 'history') return { id: id as MeetingId, view, item: null, shown: item ?? '' };
  return {
    id: id as MeetingId,
    view: view as MeetingView,
    item: item ? (item as ItemId) : null,
    ...(words && { words: decoded(words) }),
    ...(line && { line }),
  };
}
