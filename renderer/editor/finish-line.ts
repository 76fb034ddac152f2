import type { ItemId } from '../../shared/domain/ids.ts';
import { CURRENT_MINUTES, editorIn } from './focus-text.ts';

/**
 * Reads the line that was just typed in the minutes on screen as Enter would, and lets the next word begin a new one.
 * It does nothing if those are the minutes of `goesOnIn`.
 */
export function finishLine(goesOnIn: ItemId | null = null): void {
  const minutes = document.querySelector<HTMLElement>(CURRENT_MINUTES);
  if (minutes?.dataset.minutesOf !== goesOnIn) editorIn(minutes)?.commands.finishLine();
}
