// @vitest-environment happy-dom
// The proposals of a meeting in a series, over a real library.

import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, test, vi } from 'vitest';
import { PlanProvider } from '../../../../renderer/features/plan/plan-context.tsx';
import { ProposalsColumn } from '../../../../renderer/features/plan/proposals/proposals-column.tsx';
import { MeetingProvider } from '../../../../renderer/session/meeting/meeting-context.tsx';
import { defaultChoices } from '../../../../renderer/session/series/next-defaults.ts';
import { planNext } from '../../../../renderer/session/series/plan-next.ts';
import { ServicesProvider } from '../../../../renderer/session/services.tsx';
import { ToastProvider } from '../../../../renderer/ui/overlays/toast.tsx';
import { readRecord, writeRecord } from '../../../../shared/doc/record.ts';
import { planDay } from '../../../../shared/domain/plan/plan-times.ts';
import { at, day, doc, item, para } from '../../../shared/publish/sample-record.ts';
import { date, startDesk, weekly } from '../../session/series/desk.ts';

const SOON = { interval: 10 };
const TODAY = date('2026-10-28');
const nameOf = (each: Element) => each.getAttribute('aria-label') ?? each.textContent;
const press = async (name: string) =>
  (
    await vi.waitUntil(
      () => [...document.querySelectorAll('button')].findLast((each) => nameOf(each) === name),
      SOON,
    )
  ).click();
const headings = () => [...document.querySelectorAll('aside h3, aside h4')].map((each) => each.textContent);
const fields = () => [...document.querySelectorAll<HTMLInputElement>('form input')];

function fill(field: HTMLInputElement | undefined, text: string): void {
  Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value')?.set?.call(field, text);
  field?.dispatchEvent(new Event('input', { bubbles: true }));
}

/** The first meeting has minutes up to its last item but one, and was never timed. The next one has only its structure. */
async function nextMeeting() {
  const { services, library, ...desk } = await startDesk(TODAY);
  const record = weekly('2026-10-26', {}, [para('The lamp is new.')]);
  const second = day('e', '2026-10-27', [
    item('talk', { start: at(10), minutes: doc(para('It went well.')) }),
    item('roof'),
  ]);
  const first = await desk.open(
    await library.create((made) => writeRecord(made, { ...record, days: [...record.days, second] })),
  );
  const choices = defaultChoices(readRecord(first.doc), null, [], TODAY);
  const id = await planNext(services, first, { ...choices, agenda: 'frame' });
  await first.dispose();
  const open = await desk.open(id);
  const root = createRoot(document.body.appendChild(document.createElement('div')));
  onTestFinished(() => root.unmount());
  const more = { suggests: false, zoneChoice: 'own', chooseZone: () => {}, chooseName: () => {} } as const;
  root.render(
    <ServicesProvider services={{ ...services, ...more }}>
      <ToastProvider>
        <MeetingProvider open={open}>
          <PlanProvider>
            <ProposalsColumn day={null} goal={null} onDay={() => {}} onClose={() => {}} />
          </PlanProvider>
        </MeetingProvider>
      </ToastProvider>
    </ServicesProvider>,
  );
  return { read: () => readRecord(open.doc), me: services.me };
}

async function propose(title: string, who?: string): Promise<void> {
  await press('Propose');
  await vi.waitUntil(() => fields().length === 3, SOON);
  fill(fields()[0], title);
  await expect
    .poll(() => document.querySelector('form button[type=submit]:not([disabled])'), SOON)
    .not.toBeNull();
  if (who !== undefined) fill(fields()[2], who);
  await press('Propose');
  await expect.poll(headings, SOON).toContain(title);
}

test('a proposal is requested by its writer, unless that name is replaced or deleted', async () => {
  const { read, me } = await nextMeeting();
  await propose('Mine');
  await propose('Hers', 'Dana');
  await propose('Nobody’s', '');
  await propose('Mine too');
  const record = read();
  const nameOfId = (id: string) => record.people.find((person) => person.id === id)?.name;
  expect(me.name).not.toBe('');
  expect(record.proposals.map(({ requestedBy }) => requestedBy.map(nameOfId))).toEqual([
    [me.name],
    ['Dana'],
    [],
    [me.name],
  ]);
  expect(record.people.filter(({ name }) => name === me.name)).toHaveLength(1);
});

test('the inbox stands below the proposals, and its topics can be dismissed and brought back', async () => {
  await nextMeeting();
  await propose('Mine');
  await expect.poll(headings, SOON).toEqual(['Mine', 'Topic inbox', 'roof']);
  expect(document.body.textContent).toContain('No minutes on');
  await press('Dismiss roof');
  await expect.poll(headings, SOON).toEqual(['Mine']);
  await press('Undo');
  await expect.poll(headings, SOON).toContain('roof');
});

test('a meeting that is planned with its structure only begins each day when the last one did', async () => {
  const { read } = await nextMeeting();
  expect(read().days.map((each) => planDay(each, null).start)).toEqual([at(9), at(10)]);
});
