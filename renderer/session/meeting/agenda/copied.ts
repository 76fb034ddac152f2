// What an entry field hands to the paste dialog. The dialog's code, which reads it, loads only then.

import { type Context, createContext } from 'react';
import type { Place } from '../../../../shared/doc/commands/item-places.ts';
import type { DayId, ItemId } from '../../../../shared/domain/ids.ts';

export interface Copied {
  readonly text: string;
  readonly html: string;
}

export const NOTHING_COPIED: Copied = { text: '', html: '' };

export interface AgendaPaste {
  /** The day that it goes into; `null` if the meeting has none yet. */
  readonly day: DayId | null;
  readonly copied: Copied;
  /** Where a list without sections goes, instead of the day's end. */
  readonly place?: Place | undefined;
  readonly onAdded?: (items: readonly ItemId[]) => void;
}

/** Opens the paste dialog. */
export const PasteAgendaContext: Context<(paste: AgendaPaste) => void> = createContext(
  (_: AgendaPaste) => {},
);

/** The clipboard can be read only during its event. */
export function readCopied(data: DataTransfer | null): Copied {
  return { text: data?.getData('text/plain') ?? '', html: data?.getData('text/html') ?? '' };
}

/** What a clipboard's plain text gets wrong: it lacks the marks and fonts that change a meaning, and may have comments and deletions. */
export const CHANGES_MEANING: RegExp =
  /<(?:s|del|strike|su[pb]|math)[\s>]|line-through|vertical-align:\s*su|mso-?(?:com|del)|TrackChange|data-timestamp|(?:font-family:|face=)(?:[\s"']|&quot;)*(?:Symbol|Wingdings)|(?<!-)color:\s*transparent/i;

/** Takes over a paste that a one-line field would damage: several lines, or a whole title with a link or marks. */
export function takeAgenda(
  event: Pick<ClipboardEvent, 'clipboardData' | 'target' | 'preventDefault'>,
): Copied | null {
  const copied = readCopied(event.clipboardData);
  const text = copied.text.trim();
  const isWhole = event.target instanceof HTMLInputElement && event.target.value === '';
  const hasMarkup =
    /\]\(http|\shttps?:\/\/|\*\*\p{L}/u.test(text) || (/<a\s/i.test(copied.html) && !/^http/.test(text));
  if (!/[\r\n]/.test(text) && !(isWhole && (hasMarkup || CHANGES_MEANING.test(copied.html)))) return null;
  event.preventDefault();
  return copied;
}
