// @vitest-environment happy-dom
// The review of a second week, drawn over a real library.

import type { ReactNode } from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, test, vi } from 'vitest';
import * as Y from 'yjs';
import { ReviewTasks } from '../../../../renderer/features/actions/lists/review-tasks.tsx';
import { SeriesTasks } from '../../../../renderer/features/actions/lists/series-tasks.tsx';
import { MeetingProvider } from '../../../../renderer/session/meeting/meeting-context.tsx';
import { homeOfUpdates } from '../../../../renderer/session/series/follow-up.ts';
import { setRepeat } from '../../../../renderer/session/series/repeat.ts';
import { ServicesProvider } from '../../../../renderer/session/services.tsx';
import { ToastProvider } from '../../../../renderer/ui/overlays/toast.tsx';
import { editAction } from '../../../../shared/doc/commands/actions.ts';
import { editItem } from '../../../../shared/doc/commands/items.ts';
import { addPerson } from '../../../../shared/doc/commands/people.ts';
import { readReview } from '../../../../shared/doc/follow-up/review.ts';
import { readUpdates, writeUpdates } from '../../../../shared/doc/follow-up/updates.ts';
import { writeRecord } from '../../../../shared/doc/record.ts';
import type { ActionId, MeetingId } from '../../../../shared/domain/ids.ts';
import { agendaItems } from '../../../../shared/domain/plan/find-item.ts';
import { occurrenceId } from '../../../../shared/domain/series/next-id.ts';
import { parseRecurrence } from '../../../../shared/domain/series/recurrence.ts';
import { reviewItemOf } from '../../../../shared/domain/series/standing.ts';
import { readSetting } from '../../../../shared/settings/settings.ts';
import { present } from '../../../shared/doc/peers.ts';
import { action, instant } from '../../../shared/publish/sample-record.ts';
import { date, NEWS, startDesk, weekly } from '../../session/series/desk.ts';

const FIRST = 'first' as MeetingId;
const PAY = action('pay', 'Pay the rent', { due: date('2026-10-30') });
const SOON = { interval: 10 };

const named = (name: string) => document.querySelector<HTMLInputElement>(`[aria-label="${name}"]`);
const find = (name: string) => vi.waitUntil(() => named(name), SOON);
const shown = () => expect.poll(() => document.querySelector('section')?.textContent, SOON);

/** `others` come first in the minutes, and are ticked in a list between the two meetings. */
async function secondWeek(others: readonly string[] = []) {
  const desk = await startDesk('2026-10-27');
  const lines = [...others.map((text) => action(text, text)), PAY];
  await desk.library.create((doc) => writeRecord(doc, weekly('2026-10-27', {}, lines)), { id: FIRST });
  const first = await desk.open(FIRST);
  const series = await setRepeat(
    desk.services,
    first,
    parseRecurrence('2026-10-27/weekly/1'),
    new Set([NEWS]),
  );
  await first.dispose();
  const tickInList = async (task: string) =>
    desk.edit(await homeOfUpdates(desk.services, FIRST), (doc) =>
      writeUpdates(doc, {
        add: [
          {
            ...{ id: `tick-${task}`, task: task as ActionId, meeting: FIRST, by: 'Marco', replaces: [] },
            ...{ date: date('2026-10-29'), at: instant('2026-10-29T12:00Z'), field: 'status', to: 'done' },
          },
        ],
      }),
    );
  for (const task of others) await tickInList(task);
  desk.clock.today = '2026-11-03';
  const open = await desk.open(occurrenceId(series, date('2026-11-03')));
  const root = createRoot(document.body.appendChild(document.createElement('div')));
  onTestFinished(() => root.unmount());
  const show = (view: ReactNode) =>
    root.render(
      <ServicesProvider
        services={{
          ...desk.services,
          suggests: false,
          zoneChoice: 'own',
          chooseZone: () => {},
          chooseName: () => {},
        }}
      >
        <ToastProvider>
          <MeetingProvider open={open}>{view}</MeetingProvider>
        </ToastProvider>
      </ServicesProvider>,
    );
  show(<ReviewTasks renderSharing={() => null} lineHref={(...parts) => `#${parts.join('/')}`} />);
  return { desk, open, root, series, show, tickInList, tick: await find('Done: Pay the rent') };
}

test('a tick and a new assignee are written to the reviewing meeting only', async () => {
  const { desk, open, tick } = await secondWeek();
  const before = await desk.library.logEnd(FIRST);
  addPerson(open.doc, () => 'sam', { name: 'Sam Lee' });
  tick.click();
  expect(readUpdates(open.doc)).toMatchObject([{ task: 'pay', to: 'done', by: desk.services.me.name }]);
  expect(readReview(open.doc)).toEqual({ pay: { meeting: FIRST, status: 'open' } });
  await expect.poll(() => tick.checked, SOON).toBe(true);

  present(
    [...document.querySelectorAll('button')].find(({ textContent }) => textContent.startsWith('Unassigned')),
  ).click();
  (await find('Assignee: Sam Lee')).click();
  await shown().toContain('Sam Lee');
  await open.dispose();
  expect(await desk.tasks()).toMatchObject([{ status: 'done', assignees: ['sam'], progress: [] }]);
  expect(await desk.library.logEnd(FIRST)).toBe(before);
});

test('in a long list of people, typing a name and Enter assigns that person', async () => {
  const { open } = await secondWeek();
  for (const name of [...'ABCDEFGHIJKL', 'Sam Lee']) addPerson(open.doc, () => name.slice(0, 3), { name });
  const cell = () =>
    [...document.querySelectorAll('button')].find(({ textContent }) => textContent.startsWith('Unassigned'));
  // Under happy-dom, React Aria then moves the focus on to the dialog.
  const focused = new Promise((resolve) =>
    document.addEventListener('focusin', ({ target }) => resolve(target), { once: true }),
  );
  present(cell()).click();
  const field = await find('Find a person');
  expect((await focused) === field).toBe(true);
  Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value')?.set?.call(field, 'sam');
  flushSync(() => field.dispatchEvent(new Event('input', { bubbles: true })));
  field.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true }));
  await expect.poll(() => readUpdates(open.doc), SOON).toMatchObject([{ person: 'Sam', to: 'assignees' }]);
});

test('a tick is the meeting’s next step to undo and redo, even before it is stored', async () => {
  const { open, tick } = await secondWeek();
  addPerson(open.doc, () => 'sam', { name: 'Sam Lee' });
  const earlier = open.undo.last();
  tick.click();
  open.undo.undo();
  expect(open.undo.last()).toBe(earlier);
  open.undo.redo();
  await expect.poll(() => tick.checked, SOON).toBe(true);
  open.undo.undo();
  await expect.poll(() => tick.checked, SOON).toBe(false);
  expect(readUpdates(open.doc)).toEqual([]);
  expect(open.undo.last()).toBe(earlier);
});

const rows = () =>
  expect.poll(
    () =>
      [...document.querySelectorAll<HTMLElement>('li[data-id]')].map(
        (row) => `${row.dataset.id}${row.querySelector('input')?.checked ? ' ✓' : ''}`,
      ),
    SOON,
  );
const fold = () => present(document.querySelector<HTMLElement>('[data-folds-text]'));

test('what was finished before the meeting is folded below the open ones, and a tick moves no row', async () => {
  const { tick } = await secondWeek(['call', 'hire']);
  await rows().toEqual(['pay']);
  expect(fold().textContent).toBe('2 done');
  tick.click();
  await rows().toEqual(['pay ✓']);
  fold().click();
  (await find('Done: hire')).click();
  await rows().toEqual(['pay ✓', 'call ✓', 'hire']);
  expect(fold().textContent).toBe('1 done');
  fold().click();
  await rows().toEqual(['pay ✓', 'hire']);
});

test('a row stays in sight when somebody ticks it in a list during the review', async () => {
  const { tickInList } = await secondWeek(['call']);
  await tickInList('pay');
  await rows().toEqual(['pay ✓']);
  expect(fold().textContent).toBe('1 done');
});

test('a confidential review takes notes, and says what stays public', async () => {
  const { open } = await secondWeek();
  editItem(open.doc, present(reviewItemOf(agendaItems(open.meeting.getState().days))).id, {
    confidential: true,
  });
  await shown().toContain('without a lock stay public');
  expect(named('Note on Pay the rent')).not.toBeNull();
});

test('a note on a confidential action item is not stored in the reviewing meeting, and outlasts its field', async () => {
  const { desk, open, root } = await secondWeek();
  await desk.edit(FIRST, (doc) => editItem(doc, NEWS, { confidential: true }));
  const field = await vi.waitUntil(
    () => document.querySelector<HTMLInputElement>('input[placeholder]'),
    SOON,
  );
  const type = (text: string): void =>
    flushSync(() => {
      Reflect.set(HTMLInputElement.prototype, 'value', text, field);
      field.dispatchEvent(new Event('input', { bubbles: true }));
    });
  type('ZZfirst');
  field.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true }));
  await shown().toContain('ZZfirst');
  type('ZZunfinished');
  root.render(null);
  await expect.poll(async () => JSON.stringify(await desk.tasks()), SOON).toContain('ZZunfinished');
  expect(new TextDecoder().decode(Y.encodeStateAsUpdate(open.doc))).not.toMatch(/ZZ(first|unfinished)/);
});

test('a meeting that is over shows a later tick, a late confidential mark, and what is missing', async () => {
  const { desk, open } = await secondWeek();
  desk.start(open);
  desk.end(open);
  await desk.edit(
    FIRST,
    (doc) =>
      editItem(doc, NEWS, { confidential: true }) && editAction(doc, NEWS, PAY.attrs.id, { status: 'done' }),
  );
  await shown().toContain('Done after this meeting');
  expect(named('Done: Pay the rent')?.checked).toBe(true);
  expect(document.querySelector('li')?.textContent).not.toMatch(/Open|Overdue/);
  expect(named('Confidential')).not.toBeNull();
  await desk.library.remove(FIRST);
  await shown().toBe(
    'Open action items1 action item can’t be shown: it was deleted, or its meeting hasn’t arrived or isn’t shared with you.',
  );
});

test('a task of a view-only meeting says so, and is still overdue to a screen reader', async () => {
  const { desk, tick } = await secondWeek();
  const key = new Uint8Array(32).fill(7);
  const invite = {
    meeting: FIRST,
    title: '',
    relays: [],
    secret: key,
    writeKey: key,
    owner: key,
  };
  await desk.library.settings.put(
    `room:${FIRST}`,
    readSetting('room:', { room: { invite, joinedAt: 0, offline: true } }),
  );
  await shown().toContain('View only');
  expect(tick.disabled).toBe(true);
  expect(document.querySelector('li .visually-hidden')?.textContent).toBe('Overdue, ');
  await desk.library.settings.put(`room:${FIRST}`, readSetting('room:', {}));
  await desk.edit(FIRST, (doc) => editAction(doc, NEWS, PAY.attrs.id, { status: 'done' }));
  await shown().toBe('Open action itemsNo open action items.');
});

test.each([
  [false, 'No open action items.'],
  [
    true,
    'Some meetings of this series haven’t arrived or aren’t shared with you, so their action items aren’t shown.',
  ],
])(
  'the page of a series claims that nothing is open only if it has every meeting (lacks some: %s)',
  async (isPartial, words) => {
    const { desk, series, show } = await secondWeek();
    await desk.edit(FIRST, (doc) => editAction(doc, NEWS, PAY.attrs.id, { status: 'done' }));
    flushSync(() => show(<SeriesTasks seriesId={series} lineHref={() => '#'} isPartial={isPartial} />));
    const hints = () => [...document.querySelectorAll('section > p')].map(({ textContent }) => textContent);
    await expect.poll(hints, SOON).toEqual([words]);
  },
);
