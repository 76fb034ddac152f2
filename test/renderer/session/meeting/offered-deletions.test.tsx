// @vitest-environment happy-dom
import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, test } from 'vitest';
import { updateMemory } from '../../../../renderer/session/library/rooms/shared-meetings.ts';
import { MeetingProvider } from '../../../../renderer/session/meeting/meeting-context.tsx';
import { useLargeDeletions } from '../../../../renderer/session/meeting/text/use-large-deletions.ts';
import { ServicesProvider } from '../../../../renderer/session/services.tsx';
import { removeItem } from '../../../../shared/doc/commands/items.ts';
import { writeRecord } from '../../../../shared/doc/record.ts';
import { largeDeletionsOf } from '../../../../shared/doc/schema.ts';
import { para } from '../../../shared/publish/sample-record.ts';
import { NEWS, startDesk, weekly } from '../series/desk.ts';

const Offered = () => `${useLargeDeletions().length} offered`;

test('History and the notice leave out a deletion whose text this device never had', async () => {
  const { library, services, open } = await startDesk('2026-10-27');
  const record = weekly('2026-10-27', {}, [para('Salaries '.repeat(30))]);
  const meeting = await open(await library.create((doc) => writeRecord(doc, record)));
  removeItem(meeting.doc, NEWS);
  const root = createRoot(document.body.appendChild(document.createElement('div')));
  onTestFinished(() => root.unmount());
  root.render(
    <ServicesProvider services={services as never}>
      <MeetingProvider open={meeting}>
        <Offered />
      </MeetingProvider>
    </ServicesProvider>,
  );
  await expect.poll(() => document.body.textContent).toBe('1 offered');
  await updateMemory(library, meeting.id, () => ({
    unseenDeletions: [...largeDeletionsOf(meeting.doc).keys()],
  }));
  await expect.poll(() => document.body.textContent).toBe('0 offered');
});
