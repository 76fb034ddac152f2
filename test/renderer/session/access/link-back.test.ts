import fc from 'fast-check';
import { expect, test } from 'vitest';
import { copiedLink, linkBack } from '../../../../renderer/session/access/link-back.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import type { MeetingRegister } from '../../../../shared/domain/registers/register-lines.ts';
import type { Invite } from '../../../../shared/invite/invite.ts';
import { emailLink, findLinked, readPlaceLink } from '../../../../shared/invite/place-link.ts';

const [SERIES, MEETING] = ['the-series', 'the-meeting'] as [MeetingId, MeetingId];
const series = { id: SERIES, all: [{ meeting: SERIES } as MeetingRegister] };
const SERVER = 'wss://meet.example.org/q/signal?token=ZZtoken';
const secret = new Uint8Array(32).fill(7);

type Room = ReturnType<Parameters<typeof linkBack>[2]>['room'];

function room(relay: string, more: Partial<Invite> = {}): NonNullable<Room> {
  return { invite: { secret, meeting: MEETING, title: 'ZZtitle', relays: [relay], ...more } };
}

const linkWith = (rooms: Readonly<Record<string, Room>>): string | undefined =>
  linkBack(MEETING, series, (id) => ({ room: rooms[id] ?? null }), null);

const opened = (link: string | undefined, ...ids: readonly MeetingId[]): MeetingId | undefined =>
  findLinked(
    readPlaceLink(link ?? '') ?? '',
    ids.map((id) => ({ id })),
  )?.id;

test('the link opens the series for a member, the meeting for its guest, and nothing for a stranger', () => {
  const link = linkWith({ [SERIES]: room(SERVER, { series: { secret } }), [MEETING]: room(SERVER) });
  expect(opened(link, MEETING, SERIES)).toBe(SERIES);
  expect(opened(link, MEETING)).toBe(MEETING);
  expect(opened(link, 'another' as MeetingId)).toBeUndefined();
  // It has no room for a key, a token, an id or a title, and the server is sent nothing after the `#`.
  expect(link).toMatch(/^https:\/\/meet\.example\.org\/q\/#\/open\/[0-9a-f]{16}-[0-9a-f]{16}$/);
});

test('a meeting that is shared without its series leads to itself, and an unshared one to its shared series', () => {
  expect(opened(linkWith({ [MEETING]: room(SERVER) }), MEETING)).toBe(MEETING);
  expect(opened(linkWith({ [SERIES]: room(SERVER, { series: { secret } }) }), SERIES)).toBe(SERIES);
});

test.each([
  ['is not shared', null],
  ['is shared only on this computer', room('ws://127.0.0.1:4717/signal')],
  ['syncs through a server without pages', room('wss://relay.example.org/ws')],
  ['is no longer open to the sender', { ...room(SERVER), ended: 'removed' } as Room],
])('there is no link where the meeting %s', (_, own) => {
  expect(linkWith({ [MEETING]: own })).toBeUndefined();
});

test('a link finds the document that it was made for, and shows no part of its id', () =>
  fc.assert(
    fc.property(fc.uniqueArray(fc.stringMatching(/^[0-9a-f]{32}$/), { minLength: 1 }), (names) => {
      const ids = names as MeetingId[];
      const link = emailLink('https://meet.example.org/', ids.slice(0, 1));
      expect(opened(link, ...ids.toReversed())).toBe(ids[0]);
      expect(ids[0]).not.toContain(link.slice(-16));
    }),
    { seed: 1, numRuns: 30 },
  ));

test('the link under the minutes opens their meeting, also for a member of the series', () => {
  const link = linkBack(MEETING, series, () => ({ room: room(SERVER) }), null, 'meeting');
  expect(opened(link, SERIES, MEETING)).toBe(MEETING);
  expect(opened(link, SERIES)).toBe(SERIES);
});

test.each([
  ['on a server, in the desktop app', room(SERVER), null, 'https://meet.example.org/q/#/open/', 'browser'],
  [
    'on a server, in a local browser',
    room(SERVER),
    'http://127.0.0.1/',
    'https://meet.example.org/q/#/open/',
    'browser',
  ],
  ['on a server without pages', room('wss://relay.example.org/ws'), null, 'quorum://open/', 'desktop'],
  [
    'on this computer only',
    room('ws://127.0.0.1/signal'),
    'http://127.0.0.1/',
    'http://127.0.0.1/#/open/',
    'device',
  ],
  ['nowhere, in the desktop app', null, null, 'quorum://open/', 'device'],
])('Copy link says where its link opens for a meeting that is shared %s', (_, shared, here, start, reach) => {
  const copied = copiedLink([MEETING, SERIES], `/m/${MEETING}/plan`, shared, { own: null, here });
  expect(copied).toEqual({ link: expect.stringContaining(start), reach });
  expect(opened(copied.link, SERIES, MEETING)).toBe(MEETING);
});
