import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { readRelaySetting } from '../../../renderer/platform/relay-setting.ts';
import { secured, serverOf, splitToken } from '../../../renderer/platform/relay-token.ts';

const relay = (text: string) => {
  const read = readRelaySetting(text);
  return read.ok ? read.relay : null;
};

describe('the address of a relay, as people write it', () => {
  test('may be a name, a page or the socket itself', () => {
    for (const text of [
      'relay.example.org',
      'https://relay.example.org/',
      ' wss://relay.example.org/signal ',
    ])
      expect(relay(text)).toBe('wss://relay.example.org/signal');
    expect(relay('http://192.168.1.20:4718')).toBe('ws://192.168.1.20:4718/signal');
    expect(relay('relay.example.org:8443')).toBe('wss://relay.example.org:8443/signal');
    expect(relay('wss://relay.example.org/other')).toBe('wss://relay.example.org/other');
  });

  test('takes a token beside it or in it, also one in base64', () => {
    const [address, token] = ['wss://a.example/team/signal', 'ab+c/d&e#f=='];
    const expected = { ok: true, relay: `${address}?token=ab%2Bc%2Fd%26e%23f%3D%3D` };
    expect(readRelaySetting('https://a.example/team/#/settings', ` ${token}\n`)).toEqual(expected);
    expect(readRelaySetting(`${address}?token=old`, token)).toEqual(expected);
    expect(splitToken(expected.relay)).toEqual({ address, token });
    expect(splitToken(`${address}?token=a+b/c=`).token).toBe('a+b/c=');
    expect(relay('https://a.example/?token=a/')).toBe('wss://a.example/signal?token=a/');
    expect(readRelaySetting(address, 'x'.repeat(200)).ok).toBe(false);
  });

  test.each([
    'a.example/team',
    'https://a.example/team#/join/x',
    'a.example/team/index.html',
    'a.example/team/signal',
    'wss://a.example/team/',
  ])('may be the sub-path %s', (text) => expect(relay(text)).toBe('wss://a.example/team/signal'));

  test('may be none', () => {
    expect(relay('  ')).toBe('');
  });

  test('is refused with an example where it can be none', () => {
    for (const text of [
      'wss://',
      'ftp://relay.example.org',
      'wss://user:word@relay.example.org',
      'a b',
      'wss://999.1.1.1',
    ])
      expect(relay(text)).toBeNull();
  });
});

test('a server is its scheme, host, port and path', () => {
  expect(serverOf('wss://A.example:443/signal?token=x')).toBe('wss://a.example/signal');
  const others = ['ws://a.example/signal', 'wss://a.example:8/signal', 'wss://a.example/b/signal'];
  expect(others.map(serverOf)).toEqual(others);
});

test('an HTTPS page dials its own server securely, and changes no other address', () => {
  vi.stubGlobal('location', new URL('https://a.example/team/?offline'));
  onTestFinished(() => void vi.unstubAllGlobals());
  expect(secured('ws://a.example/team/signal?token=x')).toBe('wss://a.example/team/signal?token=x');
  const others = ['ws://a.example/signal', 'ws://a.example:4718/team/signal', 'ws://b.example/team/signal'];
  expect(others.map(secured)).toEqual(others);
});
