// Which published version a copy of the minutes is made from.

import type { MeetingRecord } from '../../shared/domain/meeting.ts';
import { versionsOf } from '../../shared/domain/versions/versions.ts';
import { inEnglish, message } from '../../shared/i18n/message.ts';
import {
  type OpenVersion,
  openVersion,
  standingVersion,
} from '../../shared/publish/versions/open-version.ts';
import { CommandError } from './command-error.ts';
import type { OutputArguments } from './output-arguments.ts';

/** `null` for the meeting as it is. */
export function chosenVersion(
  today: MeetingRecord,
  { what, minutesVersion: wanted }: OutputArguments,
): OpenVersion | null {
  if (what !== 'minutes' || wanted === 'working') return null;
  const all = versionsOf(today.publications);
  const version = wanted === undefined ? standingVersion(today) : all.find(({ name }) => name === wanted);
  if (version === null) return null;
  if (!version) {
    const names = [...all.map(({ name }) => name), 'working'].join(', ');
    throw new CommandError(`--minutes-version: there is no version '${wanted}'. It takes ${names}.`);
  }
  const opened = openVersion(today, version);
  if (!opened.ok) throw new CommandError(inEnglish(opened.error));
  return opened.value;
}

export function warnOfOldLines(lines: readonly string[], warn: (message: string) => void): void {
  const list = lines.map((line) => JSON.stringify(line)).join(', ');
  if (list) warn(`${inEnglish(message('publish.oldLines.printed'))} ${list}`);
}
