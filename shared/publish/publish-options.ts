import type { Region } from '../domain/calendar/region.ts';
import type { DisclosureTest } from '../domain/files/confidential-quotes.ts';
import type { AttachmentId, DayId, PersonId } from '../domain/ids.ts';
import type { Language } from '../domain/language.ts';
import type { Attachment } from '../domain/meeting.ts';
import type { Instant, TimeZone } from '../domain/time.ts';
import type { SentEvent } from './calendar/cancellations.ts';

/** `pack` is the agenda followed by its attached PDFs. */
export const PUBLISH_WHATS = ['minutes', 'agenda', 'actions', 'decisions', 'pack'] as const;
export type PublishWhat = (typeof PUBLISH_WHATS)[number];

/** One table taken from the minutes. */
export const isExtract = (what: PublishWhat): boolean => what === 'actions' || what === 'decisions';
export const hasMinutes = (what: PublishWhat): boolean => what === 'minutes' || isExtract(what);

/** Characters. */
export const MAX_FOOTER = 200;
/** Bytes. */
export const MAX_LOGO = 5_000_000;

export type Paper = 'A4' | 'Letter';

/** What the sender typed instead of a mail's usual recipients, subject and summary. */
export interface MailEdits {
  readonly to?: string;
  readonly subject?: string;
  readonly text?: string;
}

/** What a published copy contains. A part switched off is left out everywhere: contents, links and bookmarks too. */
export interface PublishOptions {
  readonly what: PublishWhat;
  /** The days to print; `null` is all of them. */
  readonly days: readonly DayId[] | null;
  readonly paper: Paper;
  /** Decisions, action items, open questions, parked topics and cancelled items gathered at the front. */
  readonly summary: boolean;
  readonly preparation: boolean;
  /** Actual times beside the planned ones, from the run of the meeting. */
  readonly actualTimes: boolean;
  /** What each item was to take and took, as a table at the end; goes with the actual times. */
  readonly timesTable: boolean;
  /** Phone numbers, room systems and access details; off for public copies. */
  readonly dialIn: boolean;
  /** Prints under each decision how many people were in the room. */
  readonly roomCounts?: boolean;
  /** Prints the number of a confidential item that is left out: "8 Confidential item". */
  readonly placeholders?: boolean;
  /** Prints why people were absent, came late or left early. */
  readonly absenceReasons?: boolean;
  readonly attachments: boolean;
  readonly proposals: boolean;
  /** What people said about the proposals; off unless asked for, since they were not written for readers of the minutes. */
  readonly comments: boolean;
  /** Items that are marked confidential; off unless asked for, and then nothing of them is left anywhere. */
  readonly confidential: boolean;
  /** Finds public lines that repeat a transcript's confidential talk. They are left out, unless `confidential` is set. */
  readonly discloses?: DisclosureTest | null;
  /** What the copy calls itself, instead of what the record says: "Draft minutes", "Minutes, version 2", "Agenda". */
  readonly status?: string;
  /** For the minutes of a closed session: the numbers that its items have in the open meeting. */
  readonly partOf?: { readonly itemNumbers: Readonly<Record<string, string>> };
  /** With `actions`: only those of this person. */
  readonly person?: PersonId | undefined;
  /** A `data:` address, printed above the title. */
  readonly logo?: string;
  /** The logo of a published version, where `logo` is empty. */
  readonly logoFile?: Attachment | undefined;
  /** A line at the foot of every page. */
  readonly footer?: string;
  /** Lines for the date of approval and for signatures, at the end of the minutes. */
  readonly approval?: boolean;
  /** The PDF carries what it prints as data, so that Quorum can reopen it. */
  readonly embed?: boolean;
  /** `false`: the calendar entry of a repeating meeting covers this date only. */
  readonly recurring?: boolean;
  /** Events of earlier calendar files that no longer exist. */
  readonly cancelled?: readonly SentEvent[];
  readonly mail?: MailEdits;
  /** The link back to Quorum with which the email ends. It holds no key. */
  readonly mailLink?: string | undefined;
  readonly now: Instant;
  /** The images of the texts as `data:` addresses, by file; one that is not here is named in its place. */
  readonly images?: ReadonlyMap<AttachmentId, string>;
  /** The reader's zone: named beside the meeting's where they differ, and used where the meeting has none. */
  readonly ownZone?: TimeZone;
  /** For a meeting whose language is neither chosen nor detectable. English unless given. */
  readonly fallbackLanguage?: Language;
  /** For PDF, Word, web page and mail. 24-hour and day first unless given; only English dates can put the month first. */
  readonly region?: Pick<Region, 'clock' | 'dateOrder'> | undefined;
}

/** The usual copy: minutes without ways to dial in, an agenda with them and without what only minutes have. */
export function defaultPublishOptions(what: PublishWhat, now: Instant): PublishOptions {
  const minutes = hasMinutes(what);
  return {
    what,
    days: null,
    paper: 'A4',
    summary: minutes,
    preparation: true,
    actualTimes: minutes,
    timesTable: false,
    dialIn: !minutes,
    absenceReasons: false,
    attachments: true,
    proposals: minutes,
    comments: false,
    confidential: false,
    placeholders: true,
    now,
  };
}
