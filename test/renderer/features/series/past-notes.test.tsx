// @vitest-environment happy-dom

import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, test, vi } from 'vitest';
import { PastNotes } from '../../../../renderer/features/series/past-notes.tsx';
import { SeriesContext } from '../../../../renderer/features/series/series-context.ts';
import { registersOf } from '../../../../renderer/features/series/series-outline.ts';
import { listMeetings, readRegisters } from '../../../../renderer/session/library/read-library.ts';
import { editDocument } from '../../../../renderer/session/series/series-services.ts';
import { ServicesProvider } from '../../../../renderer/session/services.tsx';
import { writeUpdates } from '../../../../shared/doc/follow-up/updates.ts';
import { writeRecord } from '../../../../shared/doc/record.ts';
import type { ActionId } from '../../../../shared/domain/ids.ts';
import { present } from '../../../shared/doc/peers.ts';
import { action } from '../../../shared/publish/sample-record.ts';
import { date, startDesk, weekly } from '../../session/series/desk.ts';

vi.mock('../../../../renderer/ui/use-in-view.ts', () => ({ useInView: () => [true, () => {}] }));

test('past notes show an action item that was ticked after its meeting as done', async () => {
  const today = date('2026-11-03');
  const { library, services } = await startDesk(today);
  const lines = [action('gate', 'Fix the gate'), action('oars', 'Count the oars')];
  await library.create((doc) => writeRecord(doc, weekly('2026-10-27', { series: 'Board' }, lines)));
  const meetings = await listMeetings(library);
  const meeting = present(meetings[0]).id;
  const done = { task: 'gate' as ActionId, meeting, field: 'status', to: 'done' } as const;
  const add = [{ ...done, id: services.newId(), by: 'Dana', date: today, at: services.now(), replaces: [] }];
  await editDocument(services, meeting, (doc) => writeUpdates(doc, { add }));
  const series = registersOf(await readRegisters(library), 'Board');
  const root = createRoot(document.body.appendChild(document.createElement('div')));
  onTestFinished(() => root.unmount());
  root.render(
    <ServicesProvider services={services as never}>
      <SeriesContext value={{ id: meeting, today, meetingHref: () => '#' } as never}>
        <PastNotes series={series} meetings={meetings} missing={0} sharing={null} />
      </SeriesContext>
    </ServicesProvider>,
  );
  const shown = () => [...document.querySelectorAll('[role="group"]')].map(({ textContent }) => textContent);
  await expect.poll(shown).toEqual(['Fix the gateDone', 'Count the oarsOpen']);
});
