import { expect, test } from 'vitest';
import { optionalTool } from '../../build/scripts/tools.ts';
import { ENGLISH } from '../../shared/i18n/message.ts';
import { SHELL_RUNS_ON } from '../doubles/launch-app.ts';
import { answerQuestions, questionsAsked } from '../doubles/shell-answers.ts';
import { button, chooseInMenu, startDesktop } from './support/desktop.ts';
import { SCREEN, type SeenWindow, startWeston } from './support/weston.ts';

const weston =
  SHELL_RUNS_ON === 'electron' && process.platform === 'linux' ? optionalTool(['weston'], ['weston']) : null;

function isOnScreen({ left, top, right, bottom }: SeenWindow): boolean {
  return left >= 0 && top >= 0 && right <= SCREEN.width && bottom <= SCREEN.height;
}

test.runIf(weston)(
  'on Wayland each window shows within the screen, and the app names its limits',
  async () => {
    const windows = await startWeston(weston ?? '');
    const onScreen = async (): Promise<boolean[]> => (await windows()).map(isOnScreen);
    const { app, page } = await startDesktop();
    await expect.poll(onScreen).toEqual([true]);

    await button(page, 'library.openSample').click();
    await answerQuestions(app, 0);
    await chooseInMenu(app, 'mini-timer');
    await expect.poll(() => questionsAsked(app)).toEqual([ENGLISH.format('desktop.ask.miniTimer.title')]);
    expect(await app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows().length, null)).toBe(1);

    // From a maximised window, whose size the compositor gives back only after a round trip.
    const width = (): Promise<number> => page.evaluate(() => innerWidth);
    await app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.maximize(), null);
    await expect.poll(width).toBe(SCREEN.width);
    await chooseInMenu(app, 'narrow-window');
    await expect.poll(width).toBe(455);
    await page.locator('[data-toasts]').getByText(ENGLISH.format('desktop.wayland.narrow')).waitFor();
    await chooseInMenu(app, 'narrow-window');
    await expect.poll(width).toBe(SCREEN.width);

    await chooseInMenu(app, 'timer');
    await expect.poll(onScreen).toEqual([true, true]);
    await answerQuestions(app, 1);
    await chooseInMenu(app, 'mini-timer');
    await expect.poll(onScreen).toEqual([true, true, true]);
  },
);
