// @vitest-environment happy-dom
// Which link the Share dialog gives out, over a real library.

import type { ReactNode } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, test, vi } from 'vitest';
import { InvitePart } from '../../../../../renderer/features/share/invite/invite-part.tsx';
import { useLinkChoice } from '../../../../../renderer/features/share/invite/use-link-choice.ts';
import { useSeriesChoice } from '../../../../../renderer/features/share/invite/use-series-choice.ts';
import { MeetingProvider } from '../../../../../renderer/session/meeting/meeting-context.tsx';
import { setRepeat } from '../../../../../renderer/session/series/repeat.ts';
import { ServicesProvider } from '../../../../../renderer/session/services.tsx';
import type { Room } from '../../../../../renderer/session/sync-types.ts';
import { writeRecord } from '../../../../../shared/doc/record.ts';
import { parseRecurrence } from '../../../../../shared/domain/series/recurrence.ts';
import { decodeInvite } from '../../../../../shared/invite/find-invite.ts';
import { NEWS, startDesk, weekly } from '../../../session/series/desk.ts';
import { fakeSync } from '../page/fake-sync.ts';

const DATE = '2026-10-27';
const KEYS = { secret: new Uint8Array(32).fill(9), owner: new Uint8Array(32) };
const buttons = () => [...document.querySelectorAll('button')];
const copyButtons = () => buttons().filter((each) => /^Copy/.test(each.textContent) && !each.disabled);
const labels = () => copyButtons().map(({ textContent }) => textContent);

function Part({ room }: { readonly room: Room }): ReactNode {
  const series = useSeriesChoice(room);
  const choice = useLinkChoice(room, series);
  return <InvitePart {...{ room, series, choice }} own={null} onErase={() => {}} />;
}

async function openShare({ repeats }: { readonly repeats: boolean }) {
  const { library, services, open } = await startDesk(DATE);
  const meeting = await open(await library.create((doc) => writeRecord(doc, weekly(DATE))));
  if (repeats) await setRepeat(services, meeting, parseRecurrence(`${DATE}/weekly/1`), new Set([NEWS]));
  const sync = fakeSync(meeting.id, services.now);
  const invite = { ...(await sync.share(['wss://relay.example.org/signal'])), owner: KEYS.owner };
  const room = { invite, self: '00'.repeat(32), joinedAt: services.now(), offline: false };
  sync.inviteFor = async (_, how) => {
    if (!how) sync.asked.push('series');
    return { ...invite, series: KEYS };
  };
  const written = vi.spyOn(navigator.clipboard, 'writeText').mockResolvedValue();
  const root = createRoot(document.body.appendChild(document.createElement('div')));
  onTestFinished(() => root.unmount());
  root.render(
    <ServicesProvider services={services as never}>
      <MeetingProvider open={{ ...meeting, sync }}>
        <Part room={room} />
      </MeetingProvider>
    </ServicesProvider>,
  );
  return (button: HTMLElement | undefined) => {
    button?.click();
    const link = String(written.mock.lastCall?.[0]);
    const read = decodeInvite(link);
    expect(document.querySelector('input')?.value).toBe(link);
    return { hasSeries: read.ok && 'series' in read.value, sharesSeries: sync.asked.includes('series') };
  };
}

test('in a series, Share shows no link or QR code until one of two described buttons is pressed', async () => {
  const copy = await openShare({ repeats: true });
  await expect.poll(labels).toEqual(['Copy team link', 'Copy guest link']);
  expect(document.querySelector('input, details')).toBeNull();
  const [team, guest] = copyButtons();
  expect(
    [team, guest].map(
      (each) => document.getElementById(`${each?.getAttribute('aria-describedby')}`)?.textContent,
    ),
  ).toEqual([
    expect.stringMatching(/^Gives every meeting/),
    expect.stringMatching(/^Gives only this meeting/),
  ]);
  expect(copy(guest)).toEqual({ hasSeries: false, sharesSeries: false });
  expect(copy(team)).toEqual({ hasSeries: true, sharesSeries: true });
});

test('a meeting without a series has one link, and the team’s link on request', async () => {
  const copy = await openShare({ repeats: false });
  const offer = () => buttons().find(({ textContent }) => textContent === 'Also share later meetings…');
  await expect.poll(offer).toBeDefined();
  expect(labels()).toEqual(['Copy link']);
  expect(copy(copyButtons()[0])).toEqual({ hasSeries: false, sharesSeries: false });
  offer()?.click();
  await expect.poll(labels).toContain('Copy team link');
});
