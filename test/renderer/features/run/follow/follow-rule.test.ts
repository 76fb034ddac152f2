import { expect, test } from 'vitest';
import {
  compareReaders,
  type FollowFacts,
  followStep,
  nextPlace,
} from '../../../../../renderer/features/run/follow/follow-rule.ts';

const READER: FollowFacts = {
  place: 'behind',
  isScrolledAway: false,
  isBusy: false,
  line: null,
  pause: Number.POSITIVE_INFINITY,
  mustCarry: false,
  mightDisclose: false,
};

test.each<[string, Partial<FollowFacts>, string]>([
  ['a reader goes along with Next', {}, 'go'],
  ['a reader of the running item keeps up with its end', { place: 'running' }, 'read-on'],
  [
    'a reader who scrolled away in the running item stays there',
    { place: 'running', isScrolledAway: true },
    'stay',
  ],
  [
    'a reader who scrolled away is not scrolled by Next, but would type in the new item',
    { isScrolledAway: true },
    'select',
  ],
  ['a reader with a selection or an open menu is not moved yet', { isBusy: true }, 'wait'],
  [
    'a reader with a selection in the running item is not scrolled',
    { place: 'running', isBusy: true },
    'stay',
  ],
  ['a writer who has just pressed Enter stays', { line: 'empty', pause: 2_999 }, 'wait'],
  ['a writer follows after three seconds on an empty line', { line: 'empty', pause: 3_000 }, 'go'],
  ['a writer who listens after a sentence stays', { line: 'finished', pause: 19_999 }, 'wait'],
  ['a writer follows twenty seconds after a finished sentence', { line: 'finished', pause: 20_000 }, 'go'],
  [
    'a writer in the middle of a sentence stays through a long pause',
    { line: 'unfinished', pause: 59_999 },
    'wait',
  ],
  [
    'a writer in the running item is not scrolled by a colleague',
    { place: 'running', line: 'finished', pause: 500 },
    'stay',
  ],
  [
    'a writer who rests in the running item reads on',
    { place: 'running', line: 'empty', pause: 3_000 },
    'read-on',
  ],
  ['a writer follows a minute after a line without a full stop', { line: 'unfinished', pause: 60_000 }, 'go'],
  ['a writer who chose another item stays, also at rest', { place: 'chosen', line: 'empty' }, 'stay'],
  ['somebody who chose another item stays after the next Next too', { place: 'chosen-earlier' }, 'stay'],
  [
    'a writer’s next line goes into the confidential item without a pause',
    { line: 'empty', pause: 0, mustCarry: true },
    'carry',
  ],
  [
    'an item that was chosen before a confidential one began gets no next line',
    { place: 'chosen-earlier', mustCarry: true },
    'carry',
  ],
  [
    'a public item that is chosen while a confidential one runs keeps its writer',
    { place: 'chosen', mustCarry: true },
    'stay',
  ],
  [
    'a writer of confidential minutes is never taken into public ones',
    { line: 'empty', mightDisclose: true },
    'wait',
  ],
])('%s', (_, facts, step) => {
  expect(followStep({ ...READER, ...facts })).toBe(step);
});

const at = (position: string) => {
  const [running, selected] = [...position].map((item) => (item === '-' ? null : item));
  return { running: running ?? null, selected: selected ?? null };
};

// Each position is the running item, then the selected one.
test.each([
  ['Next leaves somebody behind', 'running', 'AA', 'BA', 'behind'],
  ['a second Next leaves them behind still', 'behind', 'BA', 'CA', 'behind'],
  ['selecting another item chooses it', 'running', 'AA', 'AC', 'chosen'],
  ['a choice outlasts Next', 'chosen', 'AD', 'BD', 'chosen-earlier'],
  ['a choice ends when the meeting gets there', 'chosen-earlier', 'CD', 'DD', 'running'],
  ['selecting the running item ends a choice', 'chosen', 'AC', 'AA', 'running'],
  ['what was chosen before Start holds nobody back', 'chosen', '-C', 'AC', 'behind'],
] as const)('%s', (_, place, before, now, expected) => {
  expect(nextPlace(place, at(before), at(now))).toBe(expected);
});

test.each([
  ['closed', 'public', 'others'],
  ['closed', 'marked', 'others'],
  ['closed', 'closed too', 'others'],
  ['marked', 'public', 'others'],
  ['closed', 'its slot', 'same'],
  ['marked', 'marked too', 'same'],
  ['public', 'public too', 'same'],
  ['public', 'marked', 'fewer'],
  ['marked', 'closed', 'fewer'],
])('going from a "%s" item to a "%s" one, the readers are: %s', (from, to, readers) => {
  const sessions = { closed: 'closed', 'its slot': 'closed', 'closed too': 'closed too' };
  const closed = new Map(Object.entries(sessions).map(([id, item]) => [id, { item }]));
  const confidential = new Set(['marked', 'marked too', ...closed.keys()]);
  expect(compareReaders(from, to, { confidential, closed })).toBe(readers);
});
