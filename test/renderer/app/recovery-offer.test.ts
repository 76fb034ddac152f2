import { expect, test } from 'vitest';
import { recoveryOffer } from '../../../renderer/app/notices/recovery-offer.ts';

const room = (self: string, series?: object) => ({ self, invite: { owner: Uint8Array.of(1), series } });

test.each([
  ['a meeting of one’s own in a browser', undefined, room('01'), true, 'offerInBrowser'],
  ['a meeting of one’s own in the desktop app', undefined, room('01'), false, null],
  ['a series of one’s own', undefined, room('01', {}), false, 'offer'],
  ['somebody else’s series', undefined, room('02', {}), true, null],
  ['a closed session that one began in somebody else’s meeting', 'closed', room('01'), true, null],
])('the offer of a recovery code for %s', (_, kind, room, isBrowser, offer) => {
  expect(recoveryOffer([{ id: 'meeting', kind }] as never, () => ({ room }) as never, isBrowser)).toBe(offer);
});
