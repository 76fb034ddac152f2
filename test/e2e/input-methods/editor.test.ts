// The minutes are the same however the text was entered. The browser owns a composition, so this needs a real one.
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { type BundledPage, bundlePage } from '../support/bundled-page.ts';
import { play } from './play.ts';
import { METHODS, type Method, type Seat, type Typist, typistsOf } from './typist.ts';

let bundled: BundledPage;
let seat: Seat;
const errors: Error[] = [];

beforeAll(async () => {
  bundled = await bundlePage('test/renderer/editor/typists/page');
  seat = typistsOf(bundled, (error) => errors.push(error));
});
afterAll(() => bundled?.close());
afterEach(() => expect(errors.splice(0)).toEqual([]));

const pair = async (method: Method, ...lines: string[]) =>
  [await seat(0, method, lines), await seat(1, 'keys', lines)] as const;

/** Exchanges what both have written, and returns the minutes that they agree on. */
async function sync(one: Typist, other: Typist) {
  const [sent, answered] = [await one.send(), await other.send()];
  await one.receive(answered);
  await other.receive(sent);
  const { outline, conflicts } = await one.read();
  expect({ outline, conflicts }).toEqual({ outline: (await other.read()).outline, conflicts: 0 });
  return outline;
}

describe.each([
  ['dead key', 'é', 'é '],
  ['conversion', 'か', 'か'],
  ['Android', 'today', 'today '],
] as const)('a word by %s', (method, word, spaced) => {
  test.each([
    ['keeps what a colleague types at the same caret', 'Notes: ', [`Notes: ${spaced}Roof leaks`]],
    ['gets its own line when a colleague begins in the same empty one', '', ['Roof leaks', word]],
  ])('%s', async (_, line, minutes) => {
    const [ana, ben] = await pair(method, line);
    await ana.begin(word);
    await sync(ana, ben);
    await ben.keys('Roof leaks');
    await sync(ana, ben);
    await ana.finish(word);
    expect(await sync(ana, ben)).toEqual(minutes);
  });

  test('begins its own line after an arrival in a line that a colleague then writes in', async () => {
    const [ana, ben] = await pair(method, '');
    await ana.page.evaluate(() => void window.typist.editor.commands.arrive());
    await ben.keys('Roof leaks');
    await sync(ana, ben);
    await ana.begin(word);
    await ana.begin(word, 2);
    await ana.finish(word);
    expect(await sync(ana, ben)).toEqual(['Roof leaks', word]);
  });

  test('does not hold up a colleague who makes its line a list', async () => {
    const [ana, ben] = await pair(method, 'Notes: ');
    await ana.begin(word);
    await ben.toggleList();
    await ben.keys('\nRoof');
    await sync(ana, ben);
    expect(await ana.page.locator('li').allTextContents()).toEqual([`Notes: ${ana.unconfirmed}`, 'Roof']);
    await ana.finish(word);
    await ana.enter('\nDoor');
    expect(await sync(ana, ben)).toEqual([`- Notes: ${word}`, '- Door', '- Roof']);
  });

  test('outlasts its line', async () => {
    const [ana, ben] = await pair(method, 'Notes: ');
    await ana.begin(word);
    await ben.press('ControlOrMeta+a');
    await ben.press('Backspace');
    await sync(ana, ben);
    await ana.finish(word);
    expect(await sync(ana, ben)).toEqual([word]);
  });

  test('does not join the line above when a colleague removes its own', async () => {
    const [ana, ben] = await pair(method, 'Notes: ');
    await ana.press('Enter');
    await sync(ana, ben);
    await ana.begin(word);
    await ben.press('Delete');
    await sync(ana, ben);
    await ana.finish(word);
    expect(await sync(ana, ben)).toEqual(['Notes: ', word]);
  });

  test('takes the formatting that is switched on, and is undone together with what it replaced', async () => {
    const ana = await seat(0, method, ['Pay 40 ']);
    await ana.press('ControlOrMeta+b');
    await ana.enter(word);
    await ana.select('40');
    await ana.enter('50');
    expect((await ana.read()).outline).toEqual([`Pay 50 ${word}`]);
    await ana.press('ControlOrMeta+z');
    expect((await ana.read()).stored.content).toMatchObject([
      { content: [{ text: 'Pay 40 ' }, { text: word, marks: [{ type: 'bold' }] }] },
    ]);
  });
});

test('a word composed over several lines is undone in one step', async () => {
  const ana = await seat(0, 'conversion', ['Roof', 'Door']);
  await ana.page.evaluate(() => window.typist.editor.commands.setTextSelection({ from: 3, to: 9 }));
  await ana.enter('か');
  expect((await ana.read()).outline).toEqual(['Roかor']);
  await ana.press('ControlOrMeta+z');
  expect((await ana.read()).outline).toEqual(['Roof', 'Door']);
});

test('a word composed over several cells leaves none of its stages', async () => {
  const ana = await seat(0, 'conversion', ['']);
  await ana.page.evaluate(() => {
    const { editor } = window.typist;
    editor.commands.setContent('<table><tr><td><p>aa</p></td><td><p>bb</p></td></tr></table>');
    editor.commands.setTextSelection({ from: 6, to: 12 });
  });
  await ana.enter('火');
  expect((await ana.read()).outline[0]).toBe('|火||');
});

test('a figure typed behind a word without spaces stays apart from a colleague’s', async () => {
  const [ana, ben] = await pair('conversion', 'Notes: ');
  await ana.enter('か');
  await ben.keys('400');
  await sync(ana, ben);
  await ana.enter(' 50');
  expect(await sync(ana, ben)).toEqual(['Notes: か 50 400']);
});

test('a clause stands once when two compose at its ends', async () => {
  const [ana, ben] = await pair('conversion', '');
  await ana.enter('会议');
  await sync(ana, ben);
  await ben.press('End');
  await ben.enter('记录');
  await sync(ana, ben);
  await ana.select('会议记录');
  await ana.press('Backspace');
  await ana.enter('今天讨论项目');
  await sync(ana, ben);
  await ben.toStart();
  for (let keys = 1; keys <= 5; keys += 1) {
    await ana.compose('jindu'.slice(0, keys));
    await ben.compose('women'.slice(0, keys));
    if (keys % 2 === 0) expect(await sync(ana, ben)).toEqual(['今天讨论项目']);
  }
  await ana.commit('进度');
  await ben.commit('我们');
  expect(await sync(ana, ben)).toEqual(['我们今天讨论项目进度']);
});

test.each([false, true])('a cancelled conversion leaves nothing (line redrawn: %s)', async (isRedrawn) => {
  const [ana, ben] = await pair('conversion', 'Notes');
  await ana.compose('にほ');
  if (isRedrawn) await ben.toggleList();
  await sync(ana, ben);
  await ana.compose('');
  expect(await ana.send()).toEqual([]);
  await ana.keys('\nRoof');
  expect(await sync(ana, ben)).toEqual(isRedrawn ? ['- Notes', '- Roof'] : ['Notes', 'Roof']);
});

test.each(METHODS)('typed triggers work by %s', async (method) => {
  const ana = await seat(0, method, ['']);
  await ana.enter('a: @Sam book it by Friday\nRoof *now*\nd： 同意\n- Door');
  const { stored, outline } = await ana.read();
  expect(outline).toEqual(['@ book it', 'Roof now', '! 同意', '- Door']);
  expect(stored.content[0]).toMatchObject({ attrs: { assignees: ['p0'], due: '2026-12-18' } });
});

test.each(['请@', 'お願い＠'])('%s offers people', async (text) => {
  const ana = await seat(0, 'conversion', ['']);
  await ana.enter(text);
  expect(await ana.page.getByRole('option').allTextContents()).toEqual(['Sam Lee', '张伟']);
  await ana.enter('张伟，');
  expect((await ana.read()).outline).toEqual([`${text.slice(0, -1)}张伟，`]);
});

describe('on Android', () => {
  test('a person can be tapped while the name is being composed and a colleague writes', async () => {
    const [ana, ben] = await pair('Android', 'Ask ');
    await ana.enter('@');
    await ana.compose('S');
    await ben.toStart();
    await ben.keys('So ');
    await sync(ana, ben);
    await ana.compose('Sa');
    await ana.page.getByRole('option', { name: 'Sam Lee' }).click();
    await ana.enter('now');
    expect(await sync(ana, ben)).toEqual(['So Ask Sam Lee now']);
  });

  test('the keyboard can take up a word again while a colleague writes behind it', async () => {
    const [ana, ben] = await pair('Android', 'Fix teh');
    await ana.client.send('Input.imeSetComposition', {
      text: 'teh',
      selectionStart: 3,
      selectionEnd: 3,
      replacementStart: 4,
      replacementEnd: 7,
    });
    await ben.keys(' roof');
    await sync(ana, ben);
    await ana.compose('te');
    await ana.commit('the');
    expect(await sync(ana, ben)).toEqual(['Fix the roof']);
  });

  test('a word that the keyboard only took up stays replaced by a colleague', async () => {
    const [ana, ben] = await pair('Android', 'The cost');
    await ana.client.send('Input.imeSetComposition', {
      text: 'cost',
      selectionStart: 4,
      selectionEnd: 4,
      replacementStart: 4,
      replacementEnd: 8,
    });
    await ben.select('cost');
    await ben.keys('price');
    await sync(ana, ben);
    await ana.commit('cost');
    expect(await sync(ana, ben)).toEqual(['The price']);
  });

  test('a word that is left unconfirmed reaches colleagues, and can be continued', async () => {
    const [ana, ben] = await pair('Android', 'Fix ');
    await ana.compose('roo');
    await ana.page.evaluate(() => window.rest());
    expect(await sync(ana, ben)).toEqual(['Fix roo']);
    await ana.compose('roof');
    await ana.commit('roofs');
    expect(await sync(ana, ben)).toEqual(['Fix roofs']);
  });

  test('Enter ends a word that is still being composed', async () => {
    const ana = await seat(0, 'Android', ['']);
    await ana.enter('a: book it by ');
    await ana.compose('Friday');
    await ana.enter('\nRoof');
    expect((await ana.read()).outline).toEqual(['@ book it', 'Roof']);
  });
});

test.each([
  ['a blur', () => window.typist.editor.view.dom.blur()],
  ['its editor', () => window.typist.dispose()],
])('an unconfirmed word survives %s', async (_, leave) => {
  const [ana, ben] = await pair('conversion', 'Notes: ');
  await ana.compose('にほ');
  await ana.page.evaluate(leave);
  expect(await sync(ana, ben)).toEqual(['Notes: にほ']);
});

const MERGES = Number(process.env.QUORUM_MERGES ?? 150);

test('D69: a random script gives the same minutes by every method', {
  timeout: 120_000 + MERGES * 500,
}, async () => {
  let [merges, meetings, stockFaults] = [0, 0, 0];
  for (let seed = Number(process.env.QUORUM_SEED ?? 1); merges < MERGES; seed += 1, meetings += 1) {
    let wanted: string[] | undefined;
    for (const method of METHODS) {
      const { minutes, fault, deliveries, log } = await play(seat, seed, method);
      wanted ??= minutes[0];
      merges += deliveries;
      expect.soft(fault).toBe('');
      expect
        .soft(minutes, [`Seed ${seed} by ${method}`, ...log].join('\n'))
        .toEqual(minutes.map(() => wanted));
    }
    if (process.env.QUORUM_MERGES && (await play(seat, seed, 'conversion', true)).fault) stockFaults += 1;
  }
  if (process.env.QUORUM_MERGES)
    console.log(`${merges} merges in ${meetings} meetings. Stock y-tiptap breaks the rule in ${stockFaults}`);
});
