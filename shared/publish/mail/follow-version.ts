// An edited email outlasts the version that it was written for. This makes its words name the version that is attached now.

import type { MeetingRecord } from '../../domain/meeting.ts';
import { versionsOf } from '../../domain/versions/versions.ts';
import { TRANSLATIONS } from '../labels/translations.ts';
import type { Copy } from '../redact.ts';

/** What an email's attachment is. */
export interface Attached {
  /** "Draft minutes", "Minutes, version 2". */
  readonly status: string;
  /** The name of the version that it is, or is a draft from; '' before the first. */
  readonly version: string;
  readonly isDraft: boolean;
}

export function attachedOf({ publications, asVersion }: MeetingRecord, { status }: Copy): Attached {
  return { status, version: versionsOf(publications).at(-1)?.name ?? '', isDraft: !asVersion };
}

/** "Draft" at the end of a phrase, as in "Minutes (draft)". In "draft budget" it is about something else. */
const DRAFT = new RegExp(String.raw`(?<!\p{L})(?:${TRANSLATIONS.fileDraft.join('|')})(?! ?[\p{L}\d])`, 'giu');
const VERSION_WORD = String.raw`(?<![\p{L}\d])(?:versi[oó]n|fassung|rev(?:ision)?|v)\.? ?`;

/** Replaces the status that Quorum wrote, wherever the user has moved it. */
export function followStatus(text: string, before: Attached, now: Attached): string {
  return text.replace(before.status, () => now.status);
}

/** The new version also replaces the user's own "v1" or "(draft)", but not inside the meeting's title. */
export function followVersion(subject: string, before: Attached, now: Attached, { record, t }: Copy): string {
  if (before.status === now.status) return subject;
  const own = new RegExp(String.raw`(${VERSION_WORD})${before.version}(?![\p{L}\d]|\.\d)`, 'giu');
  const rename = (words: string): string => {
    const renamed = before.version
      ? words.replace(own, (_, word: string) => (now.isDraft ? t('fileDraft') : word + now.version))
      : words;
    return before.isDraft && !now.isDraft ? renamed.replace(DRAFT, `v${now.version}`) : renamed;
  };
  const title = record.meta.title.trim();
  return subject
    .split(new RegExp(before.status.replace(/[^\p{L}\d ,·’-]/gu, '.'), 'iu'))
    .map((part) => (title ? part.split(title) : [part]).map(rename).join(title))
    .join(now.status);
}
