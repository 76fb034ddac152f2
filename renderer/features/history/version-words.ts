// A version in words: when, why it is there, who wrote since the one before. Pure.

import { namesOf } from '../../../shared/doc/changes-between.ts';
import type { Writer } from '../../../shared/doc/writers.ts';
import { type Clocks, clientsBetween, readClocks } from '../../../shared/doc/written-since.ts';
import type { TimeFormat } from '../../../shared/domain/calendar/time-format.ts';
import type { CalendarDate, Instant } from '../../../shared/domain/time.ts';
import { shownName } from '../../../shared/i18n/display-names.ts';
import type { MessageKey } from '../../../shared/i18n/message.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { EXPORT_FORMATS, FORMAT_IDS } from '../../../shared/publish/export-formats.ts';
import { nameList } from '../../session/meeting/people/people-words.ts';
import type { Version } from '../../session/meeting/versions.ts';

/** Automatic versions are stored with English names ("version 2", "Web page"), whatever the language. */

export function versionTitle({ why, name }: Pick<Version, 'why' | 'name'>): string {
  if (why === 'named' && name !== '') return name;
  const number = /\d+$/.exec(name)?.[0];
  if (why === 'published' && number) return t('history.publishedAs', { number });
  if (why !== 'saved' || name === '') return t(`history.reason.${why}`);
  const format = FORMAT_IDS.find((id) => EXPORT_FORMATS[id].name === name);
  if (format === 'quorum') return t('history.savedAsBundle');
  return t('history.savedAs', { format: format ? t(`publish.format.${format}`) : name });
}

/** "Meeting started, Wed 11 Mar, 11:04", where it stands alone. */
export function versionLabel(version: Version, times: TimeFormat): string {
  return `${versionTitle(version)}, ${times.dateTime(version.at)}`;
}

/** "Tomo Kimura · named by Ines Maur": who wrote since the version before, and who asked for this one. */
export function versionDetail({ why, by }: Pick<Version, 'why' | 'by'>, writers: string): string {
  if (by === '' || (why !== 'named' && by === writers)) return writers;
  const asked = t(ASKED[why] ?? 'history.by.other', { name: by });
  return writers === '' || writers === by ? asked : `${writers} · ${asked}`;
}

const ASKED: Partial<Record<Version['why'], MessageKey>> = {
  named: 'history.by.named',
  start: 'history.by.start',
  end: 'history.by.end',
  published: 'history.by.published',
  saved: 'history.by.saved',
  restore: 'history.by.restore',
};

/**
 * Who wrote between two states; `before` is `null` for the first. '' where only something was taken out, and where nobody
 * knows who made the first.
 */
export function writersWords(
  before: Clocks | null,
  after: Clocks | null,
  writers: ReadonlyMap<number, Writer>,
): string {
  if (after === null) return '';
  const clients = clientsBetween(before ?? new Map(), after);
  const names = nameList(namesOf(clients, writers).map(shownName));
  return names === '' && before !== null && clients.length > 0 ? t('history.unknownAuthor') : names;
}

export function clocksOfVersion({ vector }: Version): Clocks | null {
  return vector && readClocks(vector);
}

export function sizeWords(bytes: number): string {
  return bytes < 1_000_000 ? `${Math.max(1, Math.round(bytes / 1000))} kB` : `${(bytes / 1e6).toFixed(1)} MB`;
}

export interface VersionDay {
  readonly date: CalendarDate;
  readonly heading: string;
  readonly versions: readonly Version[];
}

/** Latest first, as the list is. */
export function byDay(versions: readonly Version[], times: TimeFormat): readonly VersionDay[] {
  // A heading covers a whole day, so it is foreign wherever the clocks differ.
  const headingAt = (at: Instant): string =>
    times.isForeignAt(at) ? times.labelDate(times.bare.date(at, 'weekday')) : times.date(at, 'weekday');
  const days: { date: CalendarDate; heading: string; versions: Version[] }[] = [];
  for (const version of versions) {
    const date = times.dateOf(version.at);
    const day = days.at(-1);
    if (day?.date === date) day.versions.push(version);
    else days.push({ date, heading: headingAt(version.at), versions: [version] });
  }
  return days;
}
