// Leads to the line that the address names, by its id or by its words: waits until its text is on screen, scrolls there and
// marks it for a moment. Whoever presses, types or scrolls meanwhile has other plans, and is left in peace.

import { useEffect } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import { announce } from '../../ui/overlays/live-region.tsx';
import type { MeetingPlace } from '../routes/paths.ts';
import { findLine } from './find-line.ts';

/** How long the text may take to come. A text is shown as it is first, and anew when its editor is there. */
const PATIENCE = 5_000;
/** After this the line is looked for in what is folded away. */
const UNFOLD = 700;
const FADE = 3_500;
const OTHER_PLANS = ['wheel', 'pointerdown', 'keydown'] as const;

export function useScrollToLine({ item, line, words }: MeetingPlace): void {
  // biome-ignore lint/correctness/useExhaustiveDependencies: the same words in another item are another line
  useEffect(() => {
    if (line === undefined && words === undefined) return;
    let shown: Element | null = null;
    const look = () => {
      if (shown?.isConnected) return;
      const texts = document.querySelector('main [data-selected]');
      const found =
        line === undefined
          ? texts && findLine(texts, words ?? '')
          : document.querySelector(`main [data-id="${CSS.escape(line)}"]`);
      if (!found) return;
      if (!shown) announce(t('app.lineFound', { text: words ?? found.textContent }));
      shown = found;
      mark(found);
    };
    const observer = new MutationObserver(look);
    const end = () => {
      observer.disconnect();
      clearTimeout(unfolding);
      clearTimeout(ending);
      for (const event of OTHER_PLANS) removeEventListener(event, settle, true);
    };
    const { href } = location;
    // The words may be confidential, and a browser prints the address in the margin.
    const settle = () => {
      end();
      if (words !== undefined && location.href === href)
        history.replaceState(history.state, '', href.replace(/\/at\/[^/]*$/, ''));
    };
    const unfolding = setTimeout(() => {
      if (!shown)
        document
          .querySelector<HTMLElement>('main [data-selected] [data-folds-text][aria-expanded="false"]')
          ?.click();
    }, UNFOLD);
    const ending = setTimeout(settle, PATIENCE);
    for (const event of OTHER_PLANS) addEventListener(event, settle, true);
    observer.observe(document.body, { childList: true, subtree: true });
    look();
    return end;
  }, [line, words, item]);
}

/** By an animation: the editor would take a changed attribute for a change of its text. */
function mark(line: Element): void {
  line.scrollIntoView({ block: 'center' });
  const colour = getComputedStyle(line).getPropertyValue('--mark-new');
  line.animate(
    [
      { backgroundColor: colour, boxShadow: `0 0 0 4px ${colour}`, borderRadius: '2px' },
      { backgroundColor: colour, boxShadow: `0 0 0 4px ${colour}`, borderRadius: '2px', offset: 0.7 },
      { borderRadius: '2px' },
    ],
    {
      duration: FADE,
      easing: matchMedia('(prefers-reduced-motion: reduce)').matches ? 'step-end' : 'ease-out',
    },
  );
}
