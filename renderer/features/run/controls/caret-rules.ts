// Decides whether Run puts the caret into the minutes after an event, such as a press on a control. use-typing-focus.ts collects
// the facts.

import type { Reason } from '../../../editor/open-minutes.ts';

export type Grant = 'anybody' | 'note-taker' | 'nobody';

/** These keys begin no sentence, and a reader has other uses for them, such as scrolling. */
// i18n-ignore: values of KeyboardEvent.key
export const READING_KEYS: readonly string[] = [' ', '?', 'Enter', 'Backspace'];

export interface CaretFacts {
  /** The device that was used last, and whether the user went to the focus by Tab, an arrow or a screen reader. */
  readonly input: string;
  readonly isNavigating: boolean;
  /** `field` includes an overlay, and a field that is still to come. */
  readonly focus: 'field' | 'control' | 'link' | 'page';
  readonly lastFocus: 'text' | 'closed-overlay' | 'other';
  readonly isPending: boolean;
  /** The focus is in the item on screen, or on its way to that item's preparation notes. */
  readonly isInItem: boolean;
  readonly hasTyped: 'here' | 'elsewhere' | 'nowhere';
  /** The minutes on screen had the caret when the user left Run. */
  readonly isBack: boolean;
  readonly hasEnded: boolean;
}

/** Whose caret goes to the minutes. A note-taker has the timer's controls, or has typed during this visit. */
export function grantCaret(reason: Reason, facts: CaretFacts): Grant {
  const { input, isNavigating, focus, lastFocus, isPending, hasTyped } = facts;
  // A field keeps its keys, and so does a control that the user went to.
  const ifFree =
    focus !== 'field' && (isPending || !isNavigating || focus === 'page') ? 'note-taker' : 'nobody';
  if (reason === 'sent') return 'anybody';
  // A reading key would press a clicked button or box again.
  if (reason === 'reading-key')
    return isPending || hasTyped === 'here' || focus === 'control' ? ifFree : 'nobody';
  // No control has a use for letters. After the meeting, a stray one is more likely than a note.
  if (reason === 'writing') return facts.hasEnded || focus === 'field' ? ifFree : 'anybody';
  // On a phone the on-screen keyboard would cover the meeting.
  if (input === 'touch') return 'nobody';
  if (reason === 'press') return input === 'keyboard' ? 'nobody' : 'note-taker';
  if (reason === 'change') return input === 'keyboard' ? 'anybody' : 'note-taker';
  if (facts.isInItem) return 'nobody';
  if (lastFocus === 'text') return 'anybody';
  // A dialog that led here would return the focus to the old item's minutes, which the page still shows.
  if (isPending || lastFocus === 'closed-overlay') return ifFree;
  return hasTyped !== 'nowhere' && (input === 'mouse' || facts.isBack) && !isNavigating ? ifFree : 'nobody';
}
