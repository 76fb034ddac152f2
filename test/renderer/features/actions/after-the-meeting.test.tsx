// @vitest-environment happy-dom
// Follow-up from the real lists, over a real library: earlier minutes keep what they said.

import type { ReactNode } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, test, vi } from 'vitest';
import { ReviewList } from '../../../../renderer/features/actions/lists/review-tasks.tsx';
import { type ActionEntry, entryOf } from '../../../../renderer/features/actions/model/action-entry.ts';
import { type Edit, useEditing } from '../../../../renderer/features/actions/use-editing.ts';
import { readRegisters } from '../../../../renderer/session/library/read-library.ts';
import { MeetingProvider } from '../../../../renderer/session/meeting/meeting-context.tsx';
import type { OpenMeeting } from '../../../../renderer/session/meeting/open-meeting.ts';
import { useReview } from '../../../../renderer/session/meeting/use-review.ts';
import { ServicesProvider } from '../../../../renderer/session/services.tsx';
import { ToastProvider } from '../../../../renderer/ui/overlays/toast.tsx';
import { editPerson, removePerson } from '../../../../shared/doc/commands/people.ts';
import { writeRecord } from '../../../../shared/doc/record.ts';
import type { ActionChange } from '../../../../shared/domain/follow-up/route-change.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { occurrenceId } from '../../../../shared/domain/series/next-id.ts';
import { seriesOfMeeting } from '../../../../shared/domain/series/series-registers.ts';
import { withSeries } from '../../../../shared/domain/series/with-series.ts';
import { defaultPublishOptions } from '../../../../shared/publish/publish-options.ts';
import { renderMarkdown } from '../../../../shared/publish/render-markdown.ts';
import { present } from '../../../shared/doc/peers.ts';
import { action, NOW } from '../../../shared/publish/sample-record.ts';
import { date, weekly } from '../../session/series/desk.ts';
import { assign, DANA, type Device, device, FIRST, MARCO, team } from '../../session/series/team.ts';

const SOON = { interval: 10 };
const LATER = date('2026-12-01');

function show({ services }: Device, view: ReactNode, open?: OpenMeeting): void {
  const root = createRoot(document.body.appendChild(document.createElement('div')));
  onTestFinished(() => root.unmount());
  const rest = { suggests: false, zoneChoice: 'own', chooseZone: () => {}, chooseName: () => {} } as const;
  root.render(
    <ServicesProvider services={{ ...services, ...rest }}>
      <ToastProvider>{open ? <MeetingProvider open={open}>{view}</MeetingProvider> : view}</ToastProvider>
    </ServicesProvider>,
  );
}

interface ListProps {
  readonly entries: readonly ActionEntry[];
  readonly onEdit: (edit: Edit) => void;
}

function List({ entries, onEdit }: ListProps): null {
  onEdit(useEditing(entries).edit);
  return null;
}

/** Changes the only action item as a list does: on Home, or in the page of `open`. */
async function change(desk: Device, wanted: Omit<ActionChange, 'entry'>, open?: OpenMeeting): Promise<void> {
  const entries = (await desk.tasks()).map(entryOf);
  const onEdit = vi.fn<ListProps['onEdit']>();
  show(desk, <List {...{ entries, onEdit }} />, open);
  const words = `Changed ${desk.services.newId()}`;
  const edit = await vi.waitUntil(() => onEdit.mock.lastCall?.[0], SOON);
  edit([{ entry: present(entries[0]), ...wanted }], words);
  await expect.poll(() => document.body.textContent, SOON).toContain(words);
  await open?.dispose();
}

async function printed({ library, clock }: Device, id: MeetingId): Promise<string> {
  const [record, all] = await Promise.all([library.read(id), readRegisters(library)]);
  const own = present(all.registers.find(({ meeting }) => meeting === id));
  const whole = withSeries(record, own, seriesOfMeeting(all, id, own.seriesId), date(clock.today));
  return renderMarkdown(whole, defaultPublishOptions('minutes', NOW));
}

async function hold(desk: Device, id: MeetingId, today: string): Promise<void> {
  desk.clock.today = today;
  const open = await desk.open(id);
  desk.start(open);
  desk.end(open);
  await open.dispose();
}

async function singleMeeting(): Promise<Device> {
  const dana = await device('u-dana', 'Dana', 'host');
  const record = weekly('2026-10-27', {}, [action('pay', 'Pay the rent', { assignees: [MARCO] })]);
  await dana.library.create((doc) => writeRecord(doc, record), { id: FIRST });
  await hold(dana, FIRST, '2026-10-27');
  return dana;
}

test('a tick, date, assignee or note on Home leaves the minutes of a meeting outside a series', async () => {
  const dana = await singleMeeting();
  const before = await printed(dana, FIRST);
  for (const patch of [{ due: LATER }, { assignees: [DANA] }, { status: 'done' as const }])
    await change(dana, { patch });
  await change(dana, { note: { date: null, by: null, text: 'Paid' } });
  expect(await dana.tasks()).toMatchObject([
    { due: LATER, assignees: [DANA], status: 'done', progress: [{ text: 'Paid' }] },
  ]);
  expect(await printed(dana, FIRST)).toBe(before);
});

test('a tick, date or assignee after the meeting leaves the minutes of a closed session', async () => {
  const dana = await device('u-dana', 'Dana', 'host');
  await dana.library.create((doc) => writeRecord(doc, weekly('2026-10-27')), { id: FIRST });
  await hold(dana, FIRST, '2026-10-27');
  const record = weekly('2026-10-27', { kind: 'closed', closedIn: FIRST }, [
    action('pay', 'Pay the rent', { assignees: [MARCO] }),
  ]);
  const id = await dana.library.create((doc) => writeRecord(doc, record));
  const options = { ...defaultPublishOptions('minutes', NOW), confidential: true };
  const minutes = async () => [renderMarkdown(await dana.library.read(id), options), await printed(dana, id)];
  const before = await minutes();
  expect(before[0]).toContain('Pay the rent');
  for (const patch of [{ due: LATER }, { assignees: [DANA] }, { status: 'done' as const }])
    await change(dana, { patch });
  expect(await dana.tasks()).toMatchObject([{ due: LATER, assignees: [DANA], status: 'done' }]);
  expect(await minutes()).toEqual(before);
});

test('in an ended meeting’s own page, a date completes its minutes and a tick does not', async () => {
  const dana = await singleMeeting();
  await change(dana, { patch: { due: LATER } }, await dana.open(FIRST));
  const completed = await printed(dana, FIRST);
  expect(completed).toContain(LATER);
  await change(dana, { patch: { status: 'done' } }, await dana.open(FIRST));
  expect(await dana.tasks()).toMatchObject([{ status: 'done' }]);
  expect(await printed(dana, FIRST)).toBe(completed);
});

async function threeWeeks() {
  const { dana, series, second, third } = await team();
  await dana.edit(FIRST, (doc) => assign(doc, 'Pay the rent', DANA));
  await hold(dana, FIRST, '2026-10-27');
  await hold(dana, second, '2026-11-03');
  await hold(dana, third, '2026-11-10');
  const minutes = () => Promise.all([FIRST, second, third].map((id) => printed(dana, id)));
  return { dana, series, second, third, minutes, fourth: occurrenceId(series, date('2026-11-17')) };
}

function Review({ standsAlone }: { readonly standsAlone: boolean }): ReactNode {
  const review = useReview();
  return review && <ReviewList {...{ review, standsAlone }} title="Review" lineHref={() => ''} />;
}

test.each([
  ['Actions tab', true],
  ['minutes', false],
])('a tick in a past meeting’s %s is printed only by the next review', async (_, standsAlone) => {
  const { dana, second, minutes, fourth } = await threeWeeks();
  const before = await minutes();
  dana.clock.today = '2026-11-12';
  const open = await dana.open(second);
  show(dana, <Review standsAlone={standsAlone} />, open);
  const tick = () => document.querySelector<HTMLInputElement>('input[type="checkbox"]');
  (await vi.waitUntil(tick, SOON)).click();
  await expect.poll(() => document.body.textContent, SOON).toContain('Done: Pay the rent');
  expect(tick()?.checked).toBe(true);
  expect(document.body.textContent.includes('Done after this meeting')).toBe(!standsAlone);
  await open.dispose();
  expect(await minutes()).toEqual(before);
  await hold(dana, fourth, '2026-11-17');
  expect(await printed(dana, fourth)).toMatch(/\[x\].*Pay the rent/);
});

test('once it was reviewed, a date in an action item’s own page changes no minutes', async () => {
  const { dana, minutes } = await threeWeeks();
  const before = await minutes();
  await change(dana, { patch: { due: LATER } }, await dana.open(FIRST));
  expect(await dana.tasks()).toMatchObject([{ due: LATER }]);
  expect(await minutes()).toEqual(before);
});

test('a new name is printed in no earlier review', async () => {
  const { dana, minutes } = await threeWeeks();
  const before = await minutes();
  await dana.rename('Dana Kovac');
  expect(await minutes()).toEqual(before);
});

test('a review names somebody whom it does not list as the latest meeting before it did', async () => {
  const { dana, series, third, fourth } = await threeWeeks();
  await dana.edit(third, (doc) => editPerson(doc, DANA, { name: 'Dana Kovac' }));
  await dana.edit(series, (doc) => removePerson(doc, DANA));
  await hold(dana, fourth, '2026-11-17');
  await dana.edit(FIRST, (doc) => editPerson(doc, DANA, { name: 'Dee' }));
  expect(await printed(dana, fourth)).toMatch(/Dana Kovac.*Pay the rent/);
});

test('an assignee who is removed from the people keeps their name in the minutes', async () => {
  const dana = await singleMeeting();
  await dana.edit(FIRST, (doc) => removePerson(doc, MARCO));
  expect(await dana.attendees(FIRST)).toEqual(['Dana']);
  expect(await printed(dana, FIRST)).toMatch(/Marco.*Pay the rent/);
});
