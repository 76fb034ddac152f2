// @vitest-environment happy-dom
import { describe } from 'vitest';
import { PAIRS, testAtEveryPlace } from './phrases.ts';

describe.each([
  [1, 2],
  [2, 1],
])('phrases that clients %i and %i type at one place stay whole', (...clients) =>
  testAtEveryPlace(clients, PAIRS),
);
