// Makes the steps of a walk with the real mouse and keyboard, and throws at an error or a dead end.

import type { Page } from 'playwright-core';
import { vi } from 'vitest';
import type { Step } from './choose.ts';
import type { Control, Screen } from './controls.ts';
import type { Person, Room } from './room.ts';

export interface Walker {
  /** Waits until a person's page offers a control, or the `wanted` one. */
  look(who: Person, wanted?: Control): Promise<Screen>;
  /** Returns false if the step's control has gone meanwhile. */
  make(step: Step): Promise<boolean>;
  isOnline(who: Person): boolean;
}

/** `meeting` is the address that people return to. What lasts for `timeout` milliseconds is a dead end. */
export function createWalker({ pages, problems, skip }: Room, meeting: string, timeout = 60_000): Walker {
  const dropped = new Set<Person>();
  const patience = { timeout, interval: 20 };
  let last: Person | undefined;

  async function look(who: Person, wanted?: Control): Promise<Screen> {
    if (last && last !== who) {
      await look(last);
      await pages[last].evaluate(() => walkControls.closeToasts());
    }
    last = who;
    const screen = await vi.waitFor(async () => {
      const shown = await read(pages[who]);
      if (shown.error) problems.unshift(`Error page for ${who}: ${shown.error}`);
      if (problems.length > 0) return shown;
      if (shown.isOpening) throw new Error(`Dead end for ${who}: the page does not open`);
      if (shown.controls.length === 0) throw new Error(`Dead end for ${who}: the page offers no control`);
      if (wanted && !JSON.stringify(shown.controls).includes(JSON.stringify(wanted)))
        throw new Error(`The replay went another way: ${who} has no ${wanted.role} "${wanted.name}"`);
      return shown;
    }, patience);
    if (problems.length > 0) throw new Error(problems.splice(0)[0]);
    return screen;
  }

  async function make(step: Step): Promise<boolean> {
    const page = pages[step.who];
    const go = (hash: string): Promise<void> => page.evaluate((to) => location.assign(to), hash || '#/');
    switch (step.do) {
      case 'press':
      case 'type': {
        const place = await page.evaluate((control) => walkControls.reach(control), step.control);
        if (place === 'gone') return false;
        if (place !== 'focused') await page.mouse.click(place.x, place.y);
        else if (step.do === 'press')
          await page.keyboard.press(step.control.role === 'link' ? 'Enter' : 'Space');
        if (step.do === 'type') await type(page, step.text, step.key);
        break;
      }
      case 'key':
        await page.keyboard.press(step.key);
        break;
      case 'skip':
        await skip(step.minutes);
        break;
      case 'drop':
      case 'reconnect':
        dropped[step.do === 'drop' ? 'add' : 'delete'](step.who);
        await page.evaluate((isOnline) => walkComputer.setOnline(isOnline), step.do === 'reconnect');
        break;
      case 'reload':
        await page.reload();
        break;
      case 'escape':
        await vi.waitFor(async () => {
          await page.keyboard.press('Escape');
          if ((await read(page)).isModal)
            throw new Error(`Dead end for ${step.who}: Escape closes no dialog`);
        }, patience);
        break;
      case 'visit':
        await go(new URL(pages[step.colleague].url()).hash);
        break;
      case 'return':
        // Until here, a timer window has followed the meeting and reported its errors.
        for (const other of page.context().pages()) if (other !== page) await other.close();
        await go(meeting);
    }
    return true;
  }

  return { look, make, isOnline: (who) => !dropped.has(who) };
}

/** Playwright passes one string much faster than many objects. */
async function read(page: Page): Promise<Screen> {
  return JSON.parse(
    await page.evaluate(() => walkComputer.settle().then(() => JSON.stringify(walkControls.read()))),
  );
}

/** Only the last letter is a key press. That is enough for suggestions and input rules, and much cheaper. */
async function type(page: Page, text: string, key: string): Promise<void> {
  const letters = [...text];
  const last = letters.pop() ?? '';
  if (letters.length > 0) await page.keyboard.insertText(letters.join(''));
  await page.keyboard.type(last);
  await page.keyboard.press(key);
}
