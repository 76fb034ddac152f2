// Between the beats of a strained page, only the browser has a word's letters. Typing gives the same minutes all the same.
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { picker } from '../../renderer/editor/at-random/hands.ts';
import { type BundledPage, bundlePage } from '../support/bundled-page.ts';
import { type Seat, type Typist, typistsOf } from './typist.ts';

let bundled: BundledPage;
let seat: Seat;
const errors: Error[] = [];

beforeAll(async () => {
  bundled = await bundlePage('test/renderer/editor/typists/page');
  seat = typistsOf(bundled, (error) => errors.push(error));
});
afterAll(() => bundled?.close());
afterEach(() => expect(errors.splice(0)).toEqual([]));

/** What the editor has read, and what the page shows, without having either brought up to date. */
const peek = ({ page }: Typist) =>
  page.evaluate(() => [
    window.typist.editor.state.doc.textContent,
    window.typist.editor.view.dom.textContent,
  ]);

/** Ana has typed "roof" at the end of the first line, and its last three letters are unread. */
async function inWord(...lines: string[]) {
  const [ana, ben] = [await seat(0, 'keys on a beat', lines), await seat(1, 'keys', lines)];
  await ana.keys('roof');
  const [read, shown] = await peek(ana);
  expect(shown?.replace('roof', 'r')).toBe(read);
  await ben.receive(await ana.page.evaluate(() => window.typist.send()));
  return [ana, ben] as const;
}

async function agreed(ana: Typist, ben: Typist) {
  await ben.receive(await ana.send());
  const [hers, his] = [await ana.read(), await ben.read()];
  expect(hers).toEqual(his);
  return hers.outline;
}

test.each([
  ['the beat', () => window.rest()],
  ['a blur', () => window.typist.editor.view.dom.blur()],
  ['the closing of the page', () => window.saveDrafts()],
  ['the end of the editor', () => window.typist.dispose()],
  ['a plugin that is removed', () => window.typist.editor.unregisterPlugin('delimiters')],
  ['a change of the view', () => window.typist.editor.view.setProps({})],
])('unread letters are stored once at %s', async (_, act) => {
  const [ana, ben] = await inWord('Notes: ');
  await ana.page.evaluate(`void (${act})()`);
  await ben.receive(await ana.page.evaluate(() => window.typist.send()));
  expect((await ben.read()).outline).toEqual(['Notes: roof']);
});

test.each([
  [
    'writes before them',
    (ben: Typist) => ben.toStart().then(() => ben.keys('Old ')),
    ['Old Notes: roofs', 'End'],
  ],
  [
    'writes in another line',
    (ben: Typist) => ben.toEnd(1).then(() => ben.keys('ing')),
    ['Notes: roofs', 'Ending'],
  ],
  ['makes their line a list', (ben: Typist) => ben.toggleList(), ['- Notes: roofs', 'End']],
  [
    'adds a line above',
    (ben: Typist) => ben.toStart().then(() => ben.keys('Top\n')),
    ['Top', 'Notes: roofs', 'End'],
  ],
  [
    'removes all lines',
    (ben: Typist) => ben.press('ControlOrMeta+a').then(() => ben.press('Backspace')),
    ['oofs'],
  ],
])('unread letters stay in their word when a colleague %s', async (_, act, minutes) => {
  const [ana, ben] = await inWord('Notes: ', 'End');
  await act(ben);
  await ana.receive(await ben.send());
  await ana.keys('s');
  expect(await agreed(ana, ben)).toEqual(minutes);
});

test('a correction without a key replaces the last unread letter', async () => {
  const [ana, ben] = await inWord('Notes: ');
  await ana.page.evaluate(() => getSelection()?.modify('extend', 'backward', 'character'));
  await ana.client.send('Input.insertText', { text: 'm' });
  expect(await agreed(ana, ben)).toEqual(['Notes: room']);
});

test.each([
  ['a command', () => window.typist.select('End')],
  ['a screen reader', () => getSelection()?.selectAllChildren(document.querySelectorAll('p')[1] as Node)],
])('unread letters stay where they were typed when %s selects other words', async (_, select) => {
  const [ana, ben] = await inWord('Notes: ', 'End');
  await ana.page.evaluate(select);
  await ana.keys('Door');
  expect(await agreed(ana, ben)).toEqual(['Notes: roof', 'Door']);
});

test('a click elsewhere leaves unread letters where they were typed', async () => {
  const [ana, ben] = await inWord('Notes: ', 'End');
  await ana.page.getByText('End').click();
  await ana.keys('ing');
  expect(await agreed(ana, ben)).toEqual(['Notes: roof', 'Ending']);
});

const TEXTS = [
  ...'roof Anna été naïve aaa x 400 leaks. Door, @Sam @me @Zoe s/roof/door/ www.example.org/page'.split(' '),
  ...'*now* **very** `code` *in*side ~~old~~ a_b_c'.split(' '),
  ...[
    '\n',
    '\n- ',
    '\n1. ',
    '\n# ',
    '\na: ',
    '\nDecision: ',
    '\nAction: @Sam call by Friday',
    '\n/dec\n',
    'by tomorrow',
  ],
];
const KEYS =
  'Backspace Backspace ArrowLeft Tab Escape ControlOrMeta+b ControlOrMeta+z ControlOrMeta+Shift+z'.split(' ');

/** Types by the seed, and then takes everything back. Returns the minutes at the end, and after each undo. */
async function typeAtRandom(typist: Typist, seed: number) {
  const pick = picker(seed);
  const log: string[] = [];
  for (let acts = 0; acts < 14; acts += 1) {
    const [kind, text, key] = [pick(10), TEXTS[pick(TEXTS.length)] ?? '', KEYS[pick(KEYS.length)] ?? ''];
    log.push(kind < 6 ? text : kind < 9 ? key : 'composed');
    if (kind < 6) await typist.keys(pick(3) > 0 ? ` ${text}` : text);
    else if (kind < 9) await typist.press(key);
    else await typist.compose('にほ').then(() => typist.commit('日本'));
    if (pick(5) === 0) await typist.page.evaluate(() => window.rest());
  }
  const states = [await typist.read()];
  for (let steps = 0; steps < 6; steps += 1) {
    await typist.press('ControlOrMeta+z');
    states.push(await typist.read());
  }
  return { log, states };
}

test('random keys, typed triggers, compositions and undo give the same minutes with and without the beat', async () => {
  const first = Number(process.env.QUORUM_SEED ?? 1);
  for (let seed = first; seed < first + Number(process.env.QUORUM_SEEDS ?? 6); seed += 1) {
    const plain = await typeAtRandom(await seat(0, 'keys', ['Notes']), seed);
    const strained = await typeAtRandom(await seat(0, 'keys on a beat', ['Notes']), seed);
    expect(strained.states, `Seed ${seed}: ${JSON.stringify(plain.log)}`).toEqual(plain.states);
  }
}, 300_000);
