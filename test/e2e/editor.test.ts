// The editor in a real Chromium under the app's own content policy, with the test as the other peer.
import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { type BundledPage, bundlePage } from './support/bundled-page.ts';

let bundled: BundledPage;
let page: Page;
let problems: string[];

beforeAll(async () => {
  bundled = await bundlePage('test/renderer/editor/page');
  // Loading a page again is much cheaper than starting a process for a new one.
  page = await bundled.browser.newPage({ viewport: { width: 1280, height: 800 } });
  page.on('pageerror', (error) => problems.push(String(error)));
  page.on('console', (message) => {
    if (['error', 'warning'].includes(message.type())) problems.push(message.text());
  });
});
afterAll(async () => {
  await bundled?.close();
});
beforeEach(async () => {
  problems = [];
  await page.mouse.move(0, 0);
  await page.goto(bundled.url);
  await field().click();
});
afterEach(() => {
  expect(problems).toEqual([]);
});

const field = () => page.getByRole('textbox', { name: 'Minutes' });
/** What the document holds, as XML. */
const stored = () => page.evaluate(() => window.peer.toXml(window.peer.text));
/** The state of the document as bytes, to compare with. */
const bytes = () =>
  page.evaluate(() => Array.from(window.peer.Y.encodeStateAsUpdate(window.peer.doc)).join());
const press = async (...keys: readonly string[]) => {
  for (const key of keys) await page.keyboard.press(key);
};
const type = (text: string) => page.keyboard.type(text);

/** The browser tells of a moved caret a little after the key. */
const nextFrame = () =>
  page.evaluate(() => new Promise((done) => requestAnimationFrame(() => setTimeout(done))));

/** Another computer with the same meeting makes a change, which then arrives here. */
function remotely(change: (text: import('yjs').XmlFragment, Y: typeof import('yjs')) => void): Promise<void> {
  return page.evaluate(`(() => {
    const { doc, Y } = window.peer;
    const other = new Y.Doc();
    Y.applyUpdate(other, Y.encodeStateAsUpdate(doc));
    const before = Y.encodeStateVector(other);
    other.transact(() => (${change.toString()})(other.getXmlFragment('minutes'), Y));
    Y.applyUpdate(doc, Y.encodeStateAsUpdate(other, before), 'remote');
  })()`);
}

describe('writing', () => {
  test('nested lists by Tab and Shift Tab, to any depth', async () => {
    await type('- one');
    await press('Enter', 'Tab');
    await type('two');
    await press('Enter', 'Tab');
    await type('three');
    await press('Enter', 'Shift+Tab', 'Shift+Tab');
    await type('four');
    await expect
      .poll(stored)
      .toBe(
        '<bulletlist><listitem><paragraph>one</paragraph><bulletlist><listitem><paragraph>two</paragraph><bulletlist><listitem><paragraph>three</paragraph></listitem></bulletlist></listitem></bulletlist></listitem><listitem><paragraph>four</paragraph></listitem></bulletlist>',
      );
  });

  test.each(['key', 'dictation', 'composition'])(
    'an action item outlasts Delete above it, and a %s over a selection that ends inside it',
    async (method) => {
      await type('one\na: call them by Friday\n');
      const [head] = /<actionitem [^>]*due=[^>]*>/.exec(await stored()) ?? [];
      await press('ControlOrMeta+Home', 'End', 'Delete', 'ArrowLeft');
      await press(...Array.from({ length: 7 }, () => 'Shift+ArrowRight'));
      await nextFrame();
      if (method === 'composition') {
        const client = await page.context().newCDPSession(page);
        await client.send('Input.imeSetComposition', { text: 'か', selectionStart: 1, selectionEnd: 1 });
      }
      await (method === 'key' ? type('xy') : page.keyboard.insertText('xy'));
      await expect.poll(stored).toContain(`<paragraph>onxy</paragraph>${head}<paragraph>them</paragraph>`);
    },
  );

  test('Markdown habits', async () => {
    await type('# Head');
    await press('Enter');
    await type('a **bold** b *slanted* c ~~gone~~ d `code` e');
    await press('Enter');
    await type('1. first');
    await press('Enter', 'Enter');
    await type('> said');
    const xml = await stored();
    expect(xml).toContain('<heading level="1">Head</heading>');
    expect(xml).toContain(
      'a <bold>bold</bold> b <italic>slanted</italic> c <strike>gone</strike> d <code>code</code> e',
    );
    expect(xml).toContain(
      '<orderedlist start="1"><listitem><paragraph>first</paragraph></listitem></orderedlist>',
    );
    expect(xml).toContain('<blockquote><paragraph>said</paragraph></blockquote>');
    await expect(field().locator('h4').textContent()).resolves.toBe('Head');
  });

  test('undo from a menu of the browser takes back the same as by its keys', async () => {
    await type('one');
    await press('Enter');
    await type('two');
    const client = await page.context().newCDPSession(page);
    await client.send('Input.dispatchKeyEvent', { type: 'keyDown', key: 'Undo', commands: ['undo'] });
    await expect.poll(stored).not.toContain('two');
    await expect.poll(stored).toContain('<paragraph>one</paragraph>');
    await press('ControlOrMeta+y');
    await expect.poll(stored).toContain('<paragraph>one</paragraph><paragraph>two</paragraph>');
  });

  test('undo in another field, where nothing was typed, takes nothing from the text', async () => {
    await type('one');
    await page.evaluate(() => {
      const other = document.body.appendChild(document.createElement('input'));
      other.focus();
    });
    await press('ControlOrMeta+z');
    await page.keyboard.type('two');
    await press('ControlOrMeta+z');
    await expect.poll(() => page.locator('body > input').inputValue()).toBe('');
    await expect.poll(stored).toContain('<paragraph>one</paragraph>');
    await page.locator('body > input').evaluate((input) => input.remove());
  });

  test('after an undo the caret is where the edit was, whatever line others add', async () => {
    await type('one');
    await press('Enter');
    await type('two');
    await press('ControlOrMeta+Home');
    await nextFrame();
    await press('Alt+Shift+ArrowDown', 'ControlOrMeta+End');
    await nextFrame();
    await press('ControlOrMeta+z');
    await remotely((text, Y) => text.push([new Y.XmlElement('paragraph')]));
    await type('x');
    await expect.poll(stored).toContain('<paragraph>xone</paragraph><paragraph>two</paragraph>');
  });

  test('what others emptied stays as they left it, also for somebody who has all selected', async () => {
    await type('one');
    await press('Enter');
    await type('q: ');
    await press('ControlOrMeta+Shift+Home');
    await nextFrame();
    await remotely((text) => text.delete(0, 1));
    await expect(page.getByRole('group', { name: /^Question/ }).count()).resolves.toBe(1);
  });

  test('decision and action by typing, Enter goes on as plain text', async () => {
    await type('d: Keep it');
    await press('Enter');
    await type('[ ] Book it');
    await press('Enter');
    await type('next');
    await expect
      .poll(stored)
      .toMatch(
        /^<decision id="id\d">Keep it<\/decision><actionitem assignees="" helpers="" id="id\d" status="open"><paragraph>Book it<\/paragraph><\/actionitem><paragraph>next<\/paragraph>$/,
      );
  });

  test('a question by typing, answered by keyboard and by mouse, and a parked topic from the menu', async () => {
    await type('q: Who pays?');
    await press('Tab', 'Space');
    const question = page.getByRole('group', { name: 'Question, answered' });
    await question.waitFor();
    await expect
      .poll(stored)
      .toMatch(/^<remark id="id\d" kind="question" settled="true">Who pays\?<\/remark>$/);
    await question.getByRole('checkbox', { name: 'Answered' }).click();
    await expect.poll(stored).toContain('settled="false"');
    await press('Escape');
    await type(' /ans');
    await press('Enter');
    await expect.poll(stored).toContain('settled="true">Who pays? </remark>');
    await page.getByRole('button', { name: 'Insert' }).click();
    await page.getByRole('menuitem', { name: 'Parked topic' }).click();
    await type('Disks');
    await expect.poll(stored).toMatch(/<remark id="id\d" kind="topic" settled="false">Disks<\/remark>$/);
  });

  test('decision and action by keys', async () => {
    await press('ControlOrMeta+Shift+D');
    await type('Keep it');
    await press('ControlOrMeta+Shift+A');
    await type('Book it');
    await expect.poll(stored).toMatch(/^<decision[^>]*>Keep it<\/decision><actionitem.*Book it/);
  });

  test('a table: made by typing, walked by Tab, changed by the menu, emptied without losing a cell', async () => {
    await type('- /table');
    await press('Enter');
    await type('Site');
    await press('Tab');
    await type('Racks');
    for (let i = 0; i < 7; i++) await press('Tab');
    await type('last');
    await press('Tab', 'Tab', 'Tab');
    const cells = () =>
      page.evaluate(() => window.peer.toXml(window.peer.text).match(/<tablecell>/g)?.length);
    await expect.poll(cells).toBe(12);
    await page.getByRole('button', { name: 'Insert' }).click();
    await page.getByRole('menuitem', { name: 'Delete column' }).click();
    await expect.poll(cells).toBe(8);
    await field().getByText('Racks').click();
    await nextFrame();
    await press('Home', 'Shift+ArrowDown', 'Delete');
    await expect.poll(cells).toBe(8);
    await expect.poll(stored).toMatch(/^<table header="true">(?!.*Racks).*Site/);
    await press('ControlOrMeta+a', 'Delete');
    await expect.poll(stored).toBe('<paragraph></paragraph>');
  });

  test('undo takes back own words only, also after another item was looked at', async () => {
    await type('mine');
    await remotely((text, Y) => {
      const line = new Y.XmlElement('paragraph');
      line.insert(0, [new Y.XmlText('theirs')]);
      text.insert(1, [line]);
    });
    await expect.poll(stored).toBe('<paragraph>mine</paragraph><paragraph>theirs</paragraph>');
    await page.evaluate(() => window.peer.show('other'));
    await page.evaluate(() => window.peer.show('minutes'));
    await field().click();
    await press('ControlOrMeta+z');
    await expect.poll(stored).toBe('<paragraph>theirs</paragraph>');
    await press('ControlOrMeta+Shift+z');
    await expect.poll(stored).toBe('<paragraph>mine</paragraph><paragraph>theirs</paragraph>');
  });

  test('editors that were left are let go, undo or not', async () => {
    const client = await page.context().newCDPSession(page);
    const nodesAfter = async (visits: number) => {
      for (let visit = 0; visit < visits; visit += 1) {
        for (const which of ['other', 'minutes'] as const) {
          await page.evaluate((shown) => window.peer.show(shown), which);
          await nextFrame();
        }
      }
      await client.send('HeapProfiler.collectGarbage');
      return (await client.send('Memory.getDOMCounters')).nodes;
    };
    await type('mine');
    const few = await nodesAfter(5);
    expect(await nodesAfter(40)).toBeLessThan(few + 100);
  });

  test('the caret stays with its word when somebody writes above it', async () => {
    await type('after');
    await press('Home');
    await nextFrame();
    await remotely((text, Y) => {
      const line = new Y.XmlElement('paragraph');
      line.insert(0, [new Y.XmlText('above')]);
      text.insert(0, [line]);
    });
    await type('here ');
    await expect.poll(stored).toBe('<paragraph>above</paragraph><paragraph>here after</paragraph>');
  });

  test('letters of others come behind one’s own caret, and leave alone what was chosen for the next letter', async () => {
    await type('mine');
    await press('ControlOrMeta+b');
    await remotely((text) => {
      (text.get(0) as import('yjs').Text).insert(4, ' theirs', { italic: {} });
    });
    await type('!');
    await expect.poll(stored).toBe('<paragraph>mine<bold>!</bold><italic> theirs</italic></paragraph>');
    await expect.poll(() => field().locator('em').textContent()).toBe(' theirs');
  });

  test('letters of others arrive at any place of a line', async () => {
    await type('first');
    await press('Enter');
    await type('second');
    await press('Shift+Enter');
    await type('third');
    await remotely((text) => {
      const line = text.get(1) as import('yjs').Text;
      line.insert(7, 'the ');
      line.insert(6, ' two');
      line.delete(0, 1);
    });
    await remotely((text) => {
      (text.get(1) as import('yjs').Text).insert(0, 'S');
    });
    await expect.poll(() => field().locator('p').nth(1).textContent()).toBe('Second twothe third');
    await type('!');
    await expect.poll(stored).toContain('the third!');
  });

  test('a composition survives what arrives meanwhile', async () => {
    await type('日');
    const client = await page.context().newCDPSession(page);
    await client.send('Input.imeSetComposition', { text: 'ほん', selectionStart: 2, selectionEnd: 2 });
    await remotely((text, Y) => {
      const line = new Y.XmlElement('paragraph');
      line.insert(0, [new Y.XmlText('theirs')]);
      text.insert(1, [line]);
    });
    await client.send('Input.imeSetComposition', { text: '本', selectionStart: 1, selectionEnd: 1 });
    await client.send('Input.insertText', { text: '本' });
    await expect.poll(stored).toBe('<paragraph>日本</paragraph><paragraph>theirs</paragraph>');
  });
});

describe('one undo', () => {
  const undone = async () => {
    await press('ControlOrMeta+z');
    return (await stored()).replace(/<\/?paragraph>/g, '|').replace(/\|+/g, '|');
  };

  test('takes back a line, and of a long one the last words', async () => {
    await type('First.');
    await press('Enter');
    await type('Second.');
    await press('Enter');
    await type('The third is one of many words.');
    expect(await undone()).toBe('|First.|Second.|The third is one of |');
    expect(await undone()).toBe('|First.|Second.|');
    expect(await undone()).toBe('|First.|');
  });

  test('takes back what was deleted, and not what was typed before; then what was typed elsewhere', async () => {
    await type('one two');
    await press('Backspace', 'Backspace', 'Backspace');
    expect(await undone()).toBe('|one two|');
    await press('Home');
    await nextFrame();
    await type('x');
    expect(await undone()).toBe('|one two|');
  });

  test.each(['ControlOrMeta+Shift+A', 'ControlOrMeta+Shift+D', 'ControlOrMeta+Shift+8'])(
    'takes back %s, and neither the words before nor those after',
    async (keys) => {
      await type('Said so');
      await press('Shift+Home');
      await nextFrame();
      await press(keys, 'End');
      const made = await stored();
      await type('!');
      await press('ControlOrMeta+z');
      await expect.poll(stored).toBe(made);
      expect(await undone()).toBe('|Said so|');
    },
  );

  test('takes back what a sign at the start of a line made of it', async () => {
    await type('d: Keep it');
    await press('ControlOrMeta+z');
    await expect.poll(stored).toMatch(/^<decision id="id\d"><\/decision>$/);
    expect(await undone()).toBe('|d: |');
  });

  test('is not what redo does when there is nothing to redo', async () => {
    await type('words');
    // With Caps Lock, and on some Macs, the letter is small.
    await field().evaluate((element) => {
      const key = { key: 'z', keyCode: 90, ctrlKey: true, shiftKey: true, bubbles: true, cancelable: true };
      element.dispatchEvent(new KeyboardEvent('keydown', key));
    });
    await expect.poll(stored).toBe('<paragraph>words</paragraph>');
  });
});

describe('action items', () => {
  beforeEach(async () => {
    await type('a: Book it');
  });

  test('the tick is reached by Shift Tab and toggled by Space', async () => {
    await press('Shift+Tab');
    const tick = page.getByRole('checkbox', { name: 'Done' });
    await expect.poll(() => tick.evaluate((element) => element === document.activeElement)).toBe(true);
    await press('Space');
    await expect.poll(() => tick.getAttribute('aria-checked')).toBe('true');
    await expect.poll(stored).toContain('status="done"');
    await press('Space');
    await expect.poll(stored).toContain('status="open"');
  });

  test('have a name that says who, when and state', async () => {
    await press('Tab');
    await press('Enter');
    await page.getByRole('combobox', { name: 'Assigned to', expanded: true }).waitFor();
    await type('Jonas');
    await press('ArrowDown', 'Enter');
    await page.getByLabel('Due').fill('2026-03-16');
    await press('Escape');
    await page.getByRole('group', { name: 'Action item, Jonas Lindqvist, due Mon 16 Mar, open' }).waitFor();
    await expect.poll(stored).toContain('due="2026-03-16"');
  });

  test('take a name that is typed and entered, also a new one', async () => {
    await press('Tab', 'Enter');
    for (const name of ['Jonas', 'Zoe Park']) {
      await page.getByRole('combobox', { name: 'Assigned to' }).and(page.locator(':focus')).waitFor();
      await type(name);
      await press('Enter');
      await page.locator(`button[aria-label^="Remove ${name}"]`).waitFor();
    }
  });
});

describe('a caret that the browser puts beside the controls of a line', () => {
  test.each(['a', 'q'])('is in the words: nothing that is typed is lost (%s:)', async (sign) => {
    await type(`${sign}: first`);
    await press('Enter');
    await type('mid');
    await press('Enter');
    await type(`${sign}: last`);
    await press('Home');
    await nextFrame();
    await press('ArrowLeft');
    await nextFrame();
    await type(' two');
    await press('ControlOrMeta+Home');
    await nextFrame();
    await type('XYZ ');
    await expect.poll(stored).toMatch(/XYZ first<.*>mid two<.*>last</);
  });
});

describe('arrows', () => {
  beforeEach(async () => {
    for (const line of ['plain one', 'q: question', '[] first', 'd: decided', 'i: information']) {
      await type(line);
      await press('Enter');
    }
    await type('plain two');
  });

  /** The words with the caret, after each press. */
  const linesBy = async (key: string) => {
    const lines: string[] = [];
    for (let times = 0; times < 5; times += 1) {
      await press(key);
      await nextFrame();
      lines.push(await page.evaluate(() => getSelection()?.focusNode?.textContent ?? ''));
    }
    return lines;
  };

  test('lead up and down through lines that have a tick or a sign', async () => {
    const all = ['plain one', 'question', 'first', 'decided', 'information', 'plain two'];
    await expect.poll(() => linesBy('ArrowUp')).toEqual(all.toReversed().slice(1));
    await expect.poll(() => linesBy('ArrowDown')).toEqual(all.slice(1));
  });

  test('with Shift take one line after the other, and one letter after the other', async () => {
    await press('Home', 'Shift+ArrowUp', 'Shift+ArrowUp');
    expect(await page.evaluate(() => String(getSelection()))).not.toContain('first');
    await press('ControlOrMeta+Home', 'ArrowDown', 'ArrowDown', 'Home', 'Shift+ArrowLeft', 'Shift+ArrowLeft');
    expect(await page.evaluate(() => String(getSelection()).trim())).toBe('n');
  });
});

describe('keys that follow each other at once', () => {
  test('Ctrl End goes behind the last action item, and selects up to it', async () => {
    await type('one');
    await press('Enter');
    await type('a: last');
    await press('ControlOrMeta+Home', 'ControlOrMeta+End');
    await type('!');
    await expect.poll(stored).toContain('>last!<');
    await press('ControlOrMeta+Home', 'ControlOrMeta+Shift+End');
    expect(await page.evaluate(() => String(getSelection()))).toMatch(/^one\s[\s\S]*last!/);
  });

  test('Enter acts where the key before it went, also before the browser has told of it', async () => {
    await type('Ann');
    await press('Home');
    await nextFrame();
    // Both within one task: nothing is told between them.
    await field().evaluate((element) => {
      getSelection()?.modify('move', 'forward', 'lineboundary');
      element.dispatchEvent(
        new KeyboardEvent('keydown', { key: 'Enter', keyCode: 13, bubbles: true, cancelable: true }),
      );
    });
    await type('new');
    await expect.poll(stored).toBe('<paragraph>Ann</paragraph><paragraph>new</paragraph>');
  });
});

describe('typed in a line', () => {
  const options = (name: string) => page.getByRole('listbox', { name }).getByRole('option');

  test('an action item gets who and when from the keyboard alone', async () => {
    await type('a: @jonas book the test /16 mar');
    await page.getByRole('option', { name: 'Due Tue 16 Mar' }).waitFor();
    await press('Enter');
    await type('next');
    const xml = await stored();
    expect(xml).toContain('assignees="p2"');
    expect(xml).toContain('due="2027-03-16"');
    expect(xml).toMatch(/<paragraph>book the test <\/paragraph><\/actionitem><paragraph>next/);
    expect(await page.getByRole('listbox').count()).toBe(0);
  });

  test('names are found by any part of them, chosen by arrows, and written out in plain text', async () => {
    await type('thank @jonas lindqvist, @mara okafor and @jonas for it; ');
    await expect.poll(stored).toContain('thank Jonas Lindqvist, Mara Okafor and Jonas Lindqvist for it; ');
    await press('ControlOrMeta+a', 'Delete');
    await type('thanks to @');
    await options('People').nth(1).waitFor();
    await expect.poll(() => options('People').allTextContents()).toEqual(['Mara Okafor', 'Jonas Lindqvist']);
    const chosen = () =>
      field().evaluate((element) => {
        const id = element.getAttribute('aria-activedescendant');
        return id && document.getElementById(id)?.textContent;
      });
    await expect.poll(chosen).toBe('Mara Okafor');
    await press('ArrowDown');
    await expect.poll(chosen).toBe('Jonas Lindqvist');
    await press('Enter');
    await type('and @oka');
    await press('Tab');
    await expect.poll(stored).toBe('<paragraph>thanks to Jonas Lindqvist and Mara Okafor </paragraph>');
  });

  test('a label, a name and a deadline become fields, and Backspace undoes the last conversion', async () => {
    await type('d: ');
    await expect.poll(() => field().ariaSnapshot()).toMatch(/"Decision/);
    await press('Backspace');
    await type('plain\na: @jonas fix the chart by Friday\n');
    const name = () =>
      field()
        .getByRole('group', { name: /^Action item/ })
        .getAttribute('aria-label');
    await expect.poll(name).toMatch(/Jonas Lindqvist, due Fri/);
    await press('Backspace');
    await type('!');
    await expect
      .poll(() => field().locator('p').allTextContents())
      .toEqual(['d: plain', 'fix the chart by Friday!']);
    expect(await name()).not.toContain('due');
  });

  test('a first name is enough before a letter of two keys', async () => {
    await type('a: @jonas ');
    const client = await page.context().newCDPSession(page);
    await client.send('Input.imeSetComposition', { text: '´', selectionStart: 1, selectionEnd: 1 });
    await client.send('Input.insertText', { text: 'é' });
    await type('crit');
    await expect.poll(stored).toMatch(/assignees="p2".*<paragraph>écrit</);
  });

  test('a first name is written out, also before a word like the surname', async () => {
    await type('@mara orders four. @jonas: no');
    await press('Enter');
    await type('@jonas: lists');
    await expect
      .poll(stored)
      .toBe(
        '<paragraph>Mara Okafor orders four. Jonas Lindqvist: no</paragraph><paragraph>Jonas Lindqvist: lists</paragraph>',
      );
  });

  test('Enter after a whole name or date ends the line as well; where nothing is said yet one goes on', async () => {
    await type('- ask @jonas');
    await press('Enter');
    await type('and @jonas lindqvist');
    await press('Enter');
    await type('@mara');
    await press('Enter');
    await type(': yes');
    await press('Enter');
    await type('a: @jonas');
    await press('Enter');
    await type('send it /fri');
    await press('Enter');
    await type('next');
    const xml = await stored();
    expect(xml).toMatch(
      /ask Jonas Lindqvist and Jonas Lindqvist<.*>Mara Okafor: yes<.*due="2026-12-18".*>send it <.*>next</,
    );
  });

  test('somebody new is added only when one goes there', async () => {
    await type('a: @Lauren');
    await page.getByRole('option', { name: 'Add Lauren' }).waitFor();
    await press('ArrowDown', 'Enter');
    await page.getByRole('group', { name: /^Action item, Lauren/ }).waitFor();
    await type('write it up');
    await press('Enter');
    await type('ask @everyone');
    await press('Enter');
    await type('on');
    await expect.poll(stored).toContain('<paragraph>ask @everyone</paragraph><paragraph>on</paragraph>');
  });

  test('slash makes the line what it is to be; Esc leaves what was typed', async () => {
    await type('/dec');
    await page.getByRole('option', { name: /^Decision/ }).waitFor();
    await press('Enter');
    await type('Keep it');
    await press('Enter');
    await type('either /');
    await options('Insert').first().waitFor();
    await press('Escape');
    await type('or, 5 km/h, /home/mara');
    await press('Enter');
    const xml = await stored();
    expect(xml).toMatch(/^<decision id="id\d">Keep it<\/decision>/);
    expect(xml).toContain('either /or, 5 km/h, /home/mara');
  });

  test('s/wrong/right/ corrects the line above, and no other', async () => {
    await type('The fall review is on Monday, on the first floor');
    await press('Enter');
    await type('s/on/in/');
    await press('Enter', 'ControlOrMeta+z');
    await expect.poll(stored).toContain('on the first floor</paragraph>');
    await press('ControlOrMeta+Shift+z');
    await type('s/Tuesday/Friday/');
    await press('Enter');
    await type('- next');
    await expect
      .poll(stored)
      .toBe(
        '<paragraph>The fall review is on Monday, in the first floor</paragraph><paragraph>s/Tuesday/Friday/</paragraph><bulletlist><listitem><paragraph>next</paragraph></listitem></bulletlist>',
      );
  });

  test('what somebody else types opens nothing here', async () => {
    await type('one');
    await remotely((text, Y) => {
      (text.get(0) as import('yjs').Text).insert(0, '@');
      void Y;
    });
    await nextFrame();
    expect(await page.getByRole('option').count()).toBe(0);
  });
});

describe('links', () => {
  test('Ctrl click opens, a click does not', async () => {
    await type('see https://example.org/a now');
    const link = field().getByRole('link');
    await expect.poll(() => link.getAttribute('rel')).toBe('noopener noreferrer');
    await link.click();
    await link.click({ modifiers: ['ControlOrMeta'] });
    expect(await page.evaluate(() => window.peer.opened)).toEqual(['https://example.org/a']);
    expect(page.url()).toBe(bundled.url);
  });

  test('a link is called as its page is called, when one asks and the page says it', async () => {
    await type('see https://example.org/plan and https://example.org/private now');
    const card = page.getByRole('region', { name: 'Link to example.org' });
    const button = card.getByRole('button', { name: 'Use page title' });
    await field().getByRole('link').first().click();
    await button.click();
    await card.waitFor({ state: 'detached' });
    await expect
      .poll(stored)
      .toContain('see <link href="https://example.org/plan">The page plan</link> and ');
    await field().getByRole('link').nth(1).click();
    await button.click();
    await expect.poll(() => card.getByRole('alert').textContent()).toContain('It wants a sign-in.');
    await expect.poll(stored).toContain('>https://example.org/private</link>');
    await field().click();
    await press('ControlOrMeta+z');
    await expect.poll(stored).toContain('>https://example.org/plan</link>');
  });

  test('Ctrl Shift K links the selection', async () => {
    await type('word');
    await press('Shift+Home', 'ControlOrMeta+Shift+K');
    await page.getByRole('textbox', { name: 'Address' }).fill('example.org/x');
    await press('Enter');
    await expect.poll(stored).toBe('<paragraph><link href="https://example.org/x">word</link></paragraph>');
  });

  test('the field for the address stands below the caret, however long the text is', async () => {
    await page.evaluate(() => {
      const root = document.getElementById('root');
      if (root) Object.assign(root.style, { height: '100vh', overflow: 'auto' });
    });
    for (let line = 0; line < 40; line++) {
      await type(String(line));
      await press('Enter');
    }
    await type('word');
    await press('Shift+Home', 'ControlOrMeta+Shift+K');
    const address = await page.getByRole('textbox', { name: 'Address' }).boundingBox();
    const word = await field().getByText('word').boundingBox();
    expect(Math.abs((address?.y ?? 0) - (word?.y ?? 0))).toBeLessThan(100);
    expect(address?.y).toBeLessThan(800);
  });
});

describe('what the editor does not know', () => {
  const unknown = (text: import('yjs').XmlFragment, Y: typeof import('yjs')) => {
    const poll = new Y.XmlElement('poll');
    poll.setAttribute('question', 'when');
    const line = new Y.XmlElement('paragraph');
    line.insert(0, [new Y.XmlText('in the poll')]);
    poll.insert(0, [line]);
    text.push([poll]);
  };
  const unknownMark = (text: import('yjs').XmlFragment) => {
    (text.get(0) as import('yjs').Text).format(0, 2, { blink: { colour: 'red' } });
  };

  test.each([
    ['an element', unknown, '<poll question="when"><paragraph>in the poll</paragraph></poll>'],
    ['a mark', unknownMark, '"blink":{"colour":"red"}'],
  ])('%s that arrives while one writes is left as it is, byte for byte', async (_, change, kept) => {
    await type('words');
    await remotely(change);
    await page.getByRole('note').waitFor();
    const after = await bytes();
    const raw = () =>
      window.peer.text
        .toArray()
        .map((part) => ('toDelta' in part ? JSON.stringify(part.toDelta()) : part))
        .join();
    expect(await page.evaluate(raw)).toContain(kept);
    expect(await field().count()).toBe(0);
    await page.evaluate(() => window.peer.show('nothing'));
    await page.evaluate(() => window.peer.show('minutes'));
    await page.getByRole('note').waitFor();
    expect(await bytes()).toBe(after);
  });

  test('the text can be written again once it is gone', async () => {
    await remotely(unknown);
    await page.getByRole('note').waitFor();
    await remotely((text) => text.delete(0, 1));
    await field().click();
    await type('on');
    await expect.poll(stored).toBe('<paragraph>on</paragraph>');
  });

  test('mounting changes nothing', async () => {
    await page.evaluate(() => window.peer.show('nothing'));
    await remotely((text, Y) => {
      const line = (words: string) => {
        const made = new Y.XmlElement('paragraph');
        made.insert(0, [new Y.XmlText(words)]);
        return made;
      };
      const decision = new Y.XmlElement('decision');
      decision.setAttribute('id', 'd1');
      text.insert(0, [line('see https://example.org '), decision]);
      text.insert(text.length, [line('  spaces  ')]);
    });
    const before = await bytes();
    await page.evaluate(() => window.peer.show('minutes'));
    await field().click();
    expect(await bytes()).toBe(before);
  });

  test('two halves of a list that were deleted apart do not stop the writing', async () => {
    await type('- one');
    await press('Enter');
    await type('two');
    await remotely((text) => {
      text.delete(0, 2);
    });
    await field().click();
    await type('on');
    await expect.poll(stored).toContain('on</paragraph>');
  });

  test('a text that may only be read has no editor', async () => {
    await type('words');
    await page.evaluate(() => window.peer.show('read-only'));
    await page.getByText('words').waitFor();
    await expect.poll(() => page.locator('[contenteditable]').count()).toBe(0);
  });
});

describe('the toolbar', () => {
  test('is one stop, arrows go on in it', async () => {
    const tools = page.getByRole('toolbar').getByRole('button');
    expect(await tools.evaluateAll((all) => all.filter((tool) => tool.tabIndex === 0).length)).toBe(1);
    await tools.first().focus();
    await press('ArrowRight', 'ArrowRight');
    await expect
      .poll(() => page.evaluate(() => document.activeElement?.getAttribute('aria-label')))
      .toBe('Strikethrough');
  });

  test('marks the selection and says so', async () => {
    await type('word');
    await press('Shift+Home');
    const bold = page.getByRole('button', { name: 'Bold' });
    await bold.click();
    await type('more');
    await expect.poll(stored).toBe('<paragraph><bold>more</bold></paragraph>');
    await expect.poll(() => bold.getAttribute('aria-pressed')).toBe('true');
  });
});
