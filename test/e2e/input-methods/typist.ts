// A person at a Chromium page of their own, with a simulated input method.
import type { CDPSession, Page } from 'playwright-core';
import type {} from '../../renderer/editor/typists/page/page.ts';
import { fromOutline, toOutline } from '../../shared/text/outline.ts';
import type { BundledPage } from '../support/bundled-page.ts';

export const METHODS = [
  'keys',
  'keys on a beat',
  'dead key',
  'conversion',
  'Android',
  'autocorrection',
  'dictation',
] as const;
export type Method = (typeof METHODS)[number];

type InPage = Omit<Window['typist'], 'editor'>;

const ANDROID = 'Mozilla/5.0 (Linux; Android 14) AppleWebKit/537.36 Chrome/140.0.0.0 Mobile Safari/537.36';

export class Typist {
  readonly page: Page;
  readonly client: CDPSession;
  method: Method = 'keys';
  unconfirmed = '';

  constructor(page: Page, client: CDPSession) {
    this.page = page;
    this.client = client;
  }

  async compose(text: string) {
    this.unconfirmed = text;
    await this.#imeKey();
    await this.client.send('Input.imeSetComposition', {
      text,
      selectionStart: text.length,
      selectionEnd: text.length,
    });
  }

  async commit(text: string) {
    this.unconfirmed = '';
    await this.#imeKey();
    await this.client.send('Input.insertText', { text });
  }

  /** Shows what the method has of `word` after `count` keys. */
  async begin(word: string, count = 1) {
    if (this.method === 'dead key') await this.compose('´');
    if (this.method === 'conversion') await this.compose("x'v ".repeat(count).trim());
    if (this.method === 'Android') await this.compose(word.slice(0, count));
  }

  async finish(word: string) {
    if (this.method.startsWith('keys')) await this.keys(word);
    else if (this.method === 'dead key') {
      await this.commit(word.charAt(0));
      await this.keys(word.slice(1));
    } else if (this.method === 'autocorrection') {
      // The first letter is doubled by mistake, and the keyboard replaces the second one.
      await this.keys(word.charAt(0).repeat(2));
      await this.#call('correct', word.slice(1));
    } else await this.commit(word);
  }

  async enter(text: string) {
    if (this.method === 'dictation') return this.commit(text);
    for (const [part, word] of text.matchAll(/([\p{L}\p{N}]+)|./gsu))
      if (word) {
        await this.begin(word, 2);
        await this.finish(word);
      } else if (this.method === 'Android' && part !== '\n') await this.commit(part);
      else await this.keys(part);
  }

  keys = (text: string) => this.page.keyboard.type(text);
  press = (key: string) => this.page.keyboard.press(key);
  toEnd = (line: number) => this.#call('toEnd', line);
  select = (words: string) => this.#call('select', words);
  /** ProseMirror takes back a press of Home that comes straight after the focus. */
  toStart = () => this.select('');
  toggleList = () => this.#call('toggleList');
  send = () => this.#call('send');
  receive = (updates: number[][]) => this.#call('receive', updates);

  async read() {
    const read = await this.#call('read');
    return { ...read, outline: toOutline(read.stored) };
  }

  /** Calls the page directly, which is cheaper than Playwright's `evaluate`. */
  async #call<Name extends keyof InPage>(name: Name, ...values: Parameters<InPage[Name]>) {
    // The others stand for a press of the pointer, or come at a beat.
    const before = name === 'receive' || name === 'correct' ? '' : "dispatchEvent(new Event('pointerdown'));";
    const expression = `${before}typist.${name}(...${JSON.stringify(values)})`;
    const { result, exceptionDetails } = await this.client.send('Runtime.evaluate', {
      expression,
      returnByValue: true,
    });
    if (exceptionDetails) throw new Error(result.description);
    return result.value as ReturnType<InPage[Name]>;
  }

  #imeKey = () =>
    this.client.send('Input.dispatchKeyEvent', {
      type: 'rawKeyDown',
      key: 'Process',
      code: 'KeyK',
      windowsVirtualKeyCode: 229,
    });
}

/** Returns a function that gives a typist a new text. Their pages are reused, because opening one is slow. */
export function typistsOf({ browser, url }: BundledPage, onError: (error: Error) => void) {
  const known = new Map<string, Typist>();
  return async (seat: number, method: Method, lines: readonly string[], isStock = false) => {
    const key = `${seat} ${method === 'Android'} ${method === 'keys on a beat'}`;
    let typist = known.get(key);
    if (!typist) {
      const page = await browser.newPage({
        viewport: { width: 320, height: 200 },
        ...(method === 'Android' && { userAgent: ANDROID }),
      });
      await page.on('pageerror', onError).goto(url);
      if (method === 'keys on a beat') await page.evaluate(() => window.strain());
      typist = new Typist(page, await page.context().newCDPSession(page));
      known.set(key, typist);
    }
    await typist.page.evaluate(
      ([client, content, stock]) => {
        window.typist?.dispose();
        window.typist = window.openTypist(client, JSON.parse(content), stock);
        window.typist.toEnd(0);
      },
      [1000 + seat, JSON.stringify(fromOutline(lines)), isStock] as const,
    );
    return Object.assign(typist, { method, unconfirmed: '' });
  };
}

export type Seat = ReturnType<typeof typistsOf>;
