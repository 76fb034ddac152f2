import { expect, test } from 'vitest';
import { repairFragment, repairRequest } from '../../../shared/invite/encoded-link.ts';

test.each([
  '/%23/join/v2.a-b_c',
  '/%23%2Fjoin%2fv2%2Ea%2Db%5Fc',
  '/%252523%25252Fjoin/v2.a-b_c',
  '/index.html%23/join/v2.a-b_c',
  '/?from=mail%23/join/v2.a-b_c',
  '/%23/join/v2.a-b_c?from=a/b',
  '/join/v2.a-b_c',
  '//join/v2.a-b_c',
  '/%23/join/v2.a-%0D%0Ab_c',
])('a request for %s leads to the Join page, also where the app is in a folder', (url) => {
  for (const base of ['https://relay.test', 'https://relay.test/tools/quorum'])
    expect(new URL(repairRequest(url) ?? '', base + url).href).toBe(`${base}/#/join/exposed/v2.a-b_c`);
});

test('other links of the app are repaired too, and ordinary requests are left alone', () => {
  expect(repairRequest('/%23/devices/q2.abc')).toBe('./../../#/devices/q2.abc');
  for (const url of ['/', '/assets/join-view.js', '/?build=assets/index-a.js', '/%'])
    expect(repairRequest(url)).toBeNull();
});

test('a fragment is decoded only if that makes it an invite', () => {
  expect(repairFragment('#%2Fjoin%252Fv2.abc')).toBe('#/join/v2.abc');
  expect(repairFragment('#/series/a%2Fb')).toBeNull();
});
