import { expect, test } from 'vitest';
import { inviteRoute } from '../../../electron/services/invite-links.ts';
import { readServerCode, serverLink } from '../../../shared/invite/server-link.ts';

test.each(['quorum:#/join/v1.a-B_c', 'quorum://join/v1.a-B_c/', 'QUORUM:v1.a-B_c'])(
  '%s opens Join',
  (link) => {
    expect(inviteRoute(['--flag', link])).toBe('/join/v1.a-B_c');
  },
);

test.each([
  'quorum:#/settings',
  'quorum://server/a/../b',
  'quorum://join/v1.a/../../settings',
  'v1.quorum',
  '',
])('"%s" is ignored', (link) => {
  expect(inviteRoute([link])).toBeUndefined();
});

test('a server link takes a relay to Settings, and nothing else', () => {
  const codeOf = (relay: string): string => inviteRoute([serverLink(relay)])?.replace('/settings/', '') ?? '';
  const longest = 'wss://a.example/signal?token=%2B'.padEnd(200, 'x');
  expect(readServerCode(codeOf(longest))).toBe(longest);
  for (const odd of ['https://a.example/', 'wss://a.example@b.example/signal'])
    expect(readServerCode(codeOf(odd))).toBeNull();
});

test('a copied link opens its place in the app', () => {
  expect(inviteRoute(['--flag', 'quorum://open/0123456789abcdef/plan/'])).toBe('/open/0123456789abcdef/plan');
});
