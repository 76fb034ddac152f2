import { expect, test } from 'vitest';
import { toRelative } from '../../build/relative-units.ts';

test.each([
  ['0 -8px 2.5px .5px', '0 -0.5rem 0.15625rem .5px'],
  ['calc(100vw - 24px)', 'calc(100vw - 1.5rem)'],
  ['1px solid var(--edge)', '1px solid var(--edge)'],
  ['0px 2px', '0px 2px'],
  ['url(icon-16px.svg) "32px" 32px', 'url(icon-16px.svg) "32px" 2rem'],
])('the value %s is built as %s', (written, built) => {
  expect(toRelative(written, 'rem')).toBe(built);
});
