import { expect, test } from 'vitest';
import { hostingRole, linkReach } from '../../../../../renderer/features/share/invite/link-reach.ts';
import type { MeetingId } from '../../../../../shared/domain/ids.ts';
import { formatPeerAddress } from '../../../../../shared/invite/peer-address.ts';
import { STAND_IN_MARK } from '../../../../../shared/invite/stand-in.ts';
import type { LanState } from '../../../../../shared/ipc/contract.ts';

const LOCAL = 'ws://127.0.0.1:4717/signal';
const LAN = 'ws://192.168.1.20:4718/signal';
const NAMED = 'ws://anna.local:4718/signal';
const SERVER = 'wss://relay.example.org/signal';
const PEER = formatPeerAddress({ key: 'a'.repeat(64), token: 'b'.repeat(32) });
const HOSTING: LanState = {
  running: true,
  addresses: [LAN, NAMED].map((relay) => ({ relay, page: '' })),
  peer: { gateway: '', address: PEER },
};

function reach(relays: readonly string[], hosted: LanState | null = null): readonly string[] {
  const invite = { secret: new Uint8Array(32), meeting: 'm' as MeetingId, title: '', relays };
  return linkReach(invite, null, hosted);
}
const line = (words: RegExp): unknown => expect.stringMatching(words);

test('a link names this device only while nothing else reaches the meeting', () => {
  expect(reach([LOCAL])).toEqual([line(/only works on this device/)]);
  expect(reach([LOCAL, SERVER])).toEqual([line(/^Works anywhere that relay.example.org .* a browser/)]);
});

test('a link names the computer that must stay on', () => {
  expect(reach([LAN, NAMED], HOSTING)).toEqual([line(/^Works on this Wi-Fi.* this computer.* a browser/)]);
  expect(reach([LAN, NAMED])).toEqual([line(/same network as 192.168.1.20:4718.* that computer/)]);
  expect(reach([PEER], HOSTING)).toEqual([line(/internet.* this computer.* into the desktop app/)]);
  expect(reach([PEER])).toEqual([line(/internet, while an editor’s/)]);
});

test('a browser is promised only where the link opens a page', () => {
  expect(reach([PEER, LAN], HOSTING)).toEqual([line(/Wi-Fi.* a browser/), line(/internet.* desktop app/)]);
  expect(reach([LAN, SERVER])).toEqual([line(/network.* a browser/), line(/anywhere.* desktop app/)]);
  expect(reach([LOCAL, PEER], HOSTING)).toEqual([line(/internet.* desktop app/)]);
  expect(reach(['wss://relay.example.org/other'])).toEqual([line(/anywhere.* desktop app/)]);
});

test.each([
  ['10.0.0.5', true],
  ['172.31.0.5:80', true],
  ['172.32.0.5', false],
  ['100.64.0.1', true],
  ['[fd12:3456::1]:4718', true],
  ['[2001:db8::1]', false],
  ['office', true],
  ['10.0.0.5.example.org', false],
])('%s is on a local network: %s', (host, isLocal) => {
  expect(reach([`ws://${host}/signal`])).toEqual([line(isLocal ? /same network/ : /anywhere/)]);
});

test('Leave warns a host and a stand-in, but no viewer, browser or team with a server', () => {
  const standIn = formatPeerAddress({ key: 'c'.repeat(64), token: STAND_IN_MARK.padEnd(32, 'd') });
  const editor: LanState = { running: false, addresses: [], peer: { gateway: '', address: null, standIn } };
  const key = new Uint8Array(32);
  const role = (relays: readonly string[], hosted: LanState | null, more: object = {}): string | null =>
    hostingRole({ secret: key, owner: key, meeting: 'm' as MeetingId, title: '', relays, ...more }, hosted);
  expect([role([LOCAL, LAN], HOSTING), role([PEER], HOSTING)]).toEqual(['host', 'host']);
  expect([role([PEER], editor), role([PEER, standIn], editor)]).toEqual(['standIn', 'standIn']);
  expect(role([PEER], editor, { writeKey: key })).toBeNull();
  expect(role([LAN], editor)).toBeNull();
  expect(role([LOCAL, PEER], null)).toBeNull();
  expect(role([PEER, SERVER], HOSTING)).toBeNull();
});
