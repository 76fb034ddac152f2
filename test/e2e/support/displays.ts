// Shows a page as somebody sees it who enlarges it or brings their own colours, and says what is wrong with it then.
import type { CDPSession, Page } from 'playwright-core';
import { layoutProblems, lostInForcedColours } from './screen-layout.ts';

interface Settings {
  readonly viewport?: { readonly width: number; readonly height: number };
  /** The browser's default font size, in pixels. */
  readonly font?: number;
  readonly forcedColors?: 'active';
}

const LAPTOP = { width: 1280, height: 800 };
export const DISPLAYS = {
  /** 1280 by 1024 at 400%. */
  zoom: { viewport: { width: 320, height: 256 } },
  'font-24': { viewport: LAPTOP, font: 24 },
  'font-32': { viewport: LAPTOP, font: 32 },
  'forced-colours': { forcedColors: 'active' },
} as const satisfies Record<string, Settings>;
export type Display = keyof typeof DISPLAYS;

const sessions = new WeakMap<Page, CDPSession>();

export async function showAs(page: Page, { viewport, font = 16, forcedColors }: Settings): Promise<void> {
  const session = sessions.get(page) ?? (await page.context().newCDPSession(page));
  sessions.set(page, session);
  // In this order, the page is never wider in em on the way than at both ends, which would close its drawers.
  if (viewport && font === 16) await page.setViewportSize(viewport);
  await session.send('Page.setFontSizes', { fontSizes: { standard: font } });
  await page.emulateMedia({ forcedColors: forcedColors ?? 'none' });
  if (viewport && font !== 16) await page.setViewportSize(viewport);
  // Media queries are heard in the first frame, React renders for the second, and what measures it for the third.
  await page.evaluate(async () => {
    // Tests with a clock of their own replace `requestAnimationFrame`.
    const frame = () =>
      new Promise((done) =>
        new ResizeObserver((_, observer) => {
          observer.disconnect();
          const { port1, port2 } = new MessageChannel();
          port1.onmessage = done;
          port2.postMessage(null);
        }).observe(document.body),
      );
    for (let count = 0; count < 3; count++) await frame();
    // A menu follows its button, which was in sight when it was pressed.
    const button = [...document.querySelectorAll('button[aria-expanded=true]:not([tabindex="-1"])')].findLast(
      (one) => document.getElementById(one.getAttribute('aria-controls') ?? '')?.closest('[data-trigger]'),
    );
    // So was the caret, which the list of choices follows.
    const anchor = button ?? document.querySelector('.ProseMirror [data-decoration-id]');
    if (!anchor) return;
    anchor.scrollIntoView({ block: 'nearest' });
    dispatchEvent(new Event('resize'));
    await frame();
  });
}

/** Checks the screen on `display`, saves a `picture` of it if one is named, and returns to the display it had. */
export async function problemsUnder(page: Page, display: Display, picture?: string): Promise<string[]> {
  const viewport = page.viewportSize() ?? LAPTOP;
  await showAs(page, DISPLAYS[display]);
  if (picture) await page.screenshot({ path: picture, animations: 'disabled' });
  const problems = await page.evaluate(display === 'forced-colours' ? lostInForcedColours : layoutProblems);
  await showAs(page, { viewport });
  return problems;
}
