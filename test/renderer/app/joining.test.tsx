// @vitest-environment happy-dom
// What somebody sees who comes to a shared meeting, over a real library.

import type { ReactNode } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, test } from 'vitest';
import { useOpening } from '../../../renderer/app/meeting/use-opening.ts';
import { RollCall } from '../../../renderer/features/run/people/roll-call.tsx';
import { MeetingProvider } from '../../../renderer/session/meeting/meeting-context.tsx';
import { ServicesProvider } from '../../../renderer/session/services.tsx';
import { addPerson } from '../../../shared/doc/commands/people.ts';
import { writeRecord } from '../../../shared/doc/record.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { startDesk, weekly } from '../session/series/desk.ts';

const [ID, DATE] = ['next' as MeetingId, '2026-10-27'];
const Opening = () => useOpening(ID).opening.kind;
const says = (words: string) => expect.poll(() => document.body.textContent).toBe(words);

async function start() {
  const desk = await startDesk(DATE);
  const root = createRoot(document.body.appendChild(document.createElement('div')));
  onTestFinished(() => root.unmount());
  return {
    ...desk,
    arrive: () => desk.library.create((doc) => writeRecord(doc, weekly(DATE)), { id: ID }),
    show: (view: ReactNode) =>
      root.render(<ServicesProvider services={desk.services as never}>{view}</ServicesProvider>),
  };
}

test('a meeting that was not on this device opens when it arrives', async () => {
  const { show, arrive } = await start();
  show(<Opening />);
  await says('failed');
  await arrive();
  await says('open');
});

test('all who are online include those who were only named, or expected to be absent', async () => {
  const { show, arrive, open, services } = await start();
  await arrive();
  const meeting = await open(ID);
  addPerson(meeting.doc, services.newId, { name: 'Ann', kind: 'named' });
  addPerson(meeting.doc, services.newId, { name: 'Cy', kind: 'absent' });
  const people = ['Ann', 'Cy', 'Vic'].map((name) => ({ name, user: name, liveness: 'live' }));
  meeting.sync.people.setState({ people } as never);
  const taking = { presencesOf: ({ name }: { name: string }) => (name === services.me.name ? [{}] : []) };
  show(
    <MeetingProvider open={meeting}>
      <RollCall taking={taking as never} expected={[]} isFirst start={null} since="now" onSince={() => {}} />
    </MeetingProvider>,
  );
  await says('All 3 online are here');
});
