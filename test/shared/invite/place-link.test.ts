import { expect, test } from 'vitest';
import { readPlaceLink } from '../../../shared/invite/place-link.ts';

test.each([
  ['http://127.0.0.1:4717/#/m/abc/run/item/line', '/m/abc/run/item/line'],
  [' app://quorum/index.html#/m/abc/timer\n', '/m/abc/timer'],
  ['https://meet.example.org/q/#/series/Board%20A', '/series/Board%20A'],
  ['quorum://open/0123456789abcdef/run/0123456789abcdef', '/open/0123456789abcdef/run/0123456789abcdef'],
  ['quorum://open/0123456789abcdef/../../settings', null],
  ['https://meet.example.org/#/join/v2.abc', null],
  ['https://meet.example.org/#/settings', null],
  ['https://meet.example.org/#/m/abc?token=x', null],
  ['Notes, see https://meet.example.org/#/m/abc/plan', null],
])('%j leads to %s', (text, route) => {
  expect(readPlaceLink(text)).toBe(route);
});
