import { expect, test } from 'vitest';
import { grantCaret } from '../../../../../renderer/features/run/controls/caret-rules.ts';

/** Somebody who has clicked a button, and has not typed yet. */
const USUAL = {
  input: 'mouse',
  isNavigating: false,
  focus: 'control',
  lastFocus: 'other',
  isPending: false,
  isInItem: false,
  hasTyped: 'nowhere',
  isBack: false,
  hasEnded: false,
} as const;
const KEYS = { input: 'keyboard' } as const;
const TABBED = { input: 'keyboard', isNavigating: true } as const;
const TOUCH = { input: 'touch' } as const;
const ENDED = { hasEnded: true } as const;
const WROTE = { hasTyped: 'elsewhere' } as const;

// biome-ignore format: a table
test.for([
  ['Any editor’s letter after a click on a button goes to the minutes', 'writing', KEYS, 'anybody'],
  ['A letter on a link that was reached by Tab goes to the minutes', 'writing', { ...TABBED, focus: 'link' }, 'anybody'],
  ['After the meeting, only a note-taker’s letter goes to the minutes', 'writing', { ...KEYS, ...ENDED }, 'note-taker'],
  ['A field or an overlay keeps its keys', 'writing', { focus: 'field', isPending: true }, 'nobody'],
  ['After the meeting, a control that was reached by Tab keeps its keys', 'writing', { ...TABBED, ...ENDED }, 'nobody'],
  ['That control gives them up once it has asked for the caret', 'writing', { ...TABBED, ...ENDED, isPending: true }, 'note-taker'],
  ['The blank page keeps no letters', 'writing', { ...TABBED, ...ENDED, focus: 'page' }, 'note-taker'],

  ['Space scrolls for a reader', 'reading-key', { ...WROTE, focus: 'page' }, 'nobody'],
  ['Enter on a clicked link is left to the link', 'reading-key', { focus: 'link' }, 'nobody'],
  ['Space does not press a clicked button again', 'reading-key', KEYS, 'note-taker'],
  ['Space presses a button that was reached by Tab', 'reading-key', { ...TABBED, hasTyped: 'here' }, 'nobody'],
  ['Space goes on with the sentence in this item', 'reading-key', { focus: 'page', hasTyped: 'here' }, 'note-taker'],
  ['Space follows the caret that was asked for', 'reading-key', { focus: 'page', isPending: true }, 'note-taker'],

  ['A click on Pause gives the caret back', 'press', {}, 'note-taker'],
  ['Pause by keyboard leaves the focus on its button', 'press', TABBED, 'nobody'],
  ['A tap on Pause opens no on-screen keyboard', 'press', TOUCH, 'nobody'],
  ['A click on Next leads into the next minutes', 'change', {}, 'note-taker'],
  ['Next by keyboard leads there too, for anybody', 'change', TABBED, 'anybody'],
  ['A tap on Next opens no on-screen keyboard', 'change', TOUCH, 'nobody'],
  ['Start now leads into the minutes, also on a phone', 'sent', TOUCH, 'anybody'],
  ['The caret follows a line that is moved to another item', 'sent', { focus: 'field' }, 'anybody'],

  ['Somebody who has not typed only reads the item that they chose', 'shown', {}, 'nobody'],
  ['Somebody who has typed writes in the item that they click', 'shown', WROTE, 'note-taker'],
  ['Going through the agenda by keyboard leaves the focus there', 'shown', { ...WROTE, ...TABBED }, 'nobody'],
  ['A screen reader keeps its place on the page', 'shown', { ...WROTE, ...TABBED, focus: 'page', isBack: true }, 'nobody'],
  ['A colleague’s Next does not fetch the caret from a control', 'shown', { ...WROTE, ...KEYS }, 'nobody'],
  ['Nor from a field', 'shown', { ...WROTE, focus: 'field' }, 'nobody'],
  ['The caret is back after a look at Plan', 'shown', { ...KEYS, hasTyped: 'here', isBack: true }, 'note-taker'],
  ['A caret in the minutes goes along to the next item', 'shown', { ...KEYS, focus: 'field', lastFocus: 'text' }, 'anybody'],
  ['On a phone it does not', 'shown', { ...TOUCH, lastFocus: 'text' }, 'nobody'],
  ['A dialog that leads to an item leads into its minutes', 'shown', { ...KEYS, lastFocus: 'closed-overlay' }, 'note-taker'],
  ['So does a control that has asked for the caret', 'shown', { ...TABBED, isPending: true }, 'note-taker'],
  ['The focus stays where it chose the item', 'shown', { isInItem: true, lastFocus: 'text' }, 'nobody'],
] as const)('%s', ([, reason, facts, grant]) => {
  expect(grantCaret(reason, { ...USUAL, ...facts })).toBe(grant);
});
