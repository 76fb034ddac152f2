import { withoutDates } from '../../grammar/dates.ts';
import type { MessageKey } from '../../i18n/message.ts';
import { partText } from '../tree/sections.ts';
import * as words from './doubt-words.ts';
import { fold } from './label-key.ts';
import { namesMeeting } from './outline/find-title.ts';
import type { PlacedPage } from './placed-part.ts';
import { zoneOf } from './vocabulary.ts';

export type Warn = (key: MessageKey, text?: string, line?: number) => void;

/** A longer one may be several lines of a letterhead. */
const LONGEST_TITLE = 100;

/** Certain is a title that names a meeting, the only main heading, one in front matter, and a line that names a body. */
export function doubtTitle({ page, title, titleLine }: PlacedPage, isMinutes: boolean, warn: Warn): void {
  const main = page.parts.filter((part) => part.kind === 'heading' && part.level === 1).map(partText);
  const isDeclared = title === page.title ? page.source !== undefined : words.BODY.test(fold(title));
  // A web page's own title may be that of its site.
  const isHidden =
    title === page.title && !isDeclared && !page.parts.some((part) => partText(part).includes(title));
  const hasRival = page.findings?.some(
    ({ reason, text }) =>
      reason.key === 'import.finding.headerFooter' && namesMeeting(text) && !text.includes(title),
  );
  const isCertain =
    isDeclared ||
    (namesMeeting(title) && !isHidden && !hasRival) ||
    (main.filter((text) => !zoneOf(text)).join('\n') === title &&
      page.parts.filter((part) => part.line < titleLine && !('isMetadata' in part)).length < 2) ||
    page.series;
  if (words.ODD_TITLE.test(title)) warn('import.finding.oddTitle', title);
  // A sheet or a pasted list has no title to find.
  else if (titleLine === 0 && (isMinutes || main.some((text) => !zoneOf(text))))
    warn('import.finding.noTitle');
  else if (!isMinutes) return;
  else if (words.ANY_MINUTES.test(fold(withoutDates(title))))
    warn('import.finding.vagueTitle', title, titleLine);
  else if (!isCertain || title.length > LONGEST_TITLE) warn('import.finding.guessedTitle', title, titleLine);
}
