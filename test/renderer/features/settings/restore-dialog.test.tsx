// @vitest-environment happy-dom

import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, test, vi } from 'vitest';
import { StandaloneRestoreDialog } from '../../../../renderer/features/settings/backups/restore-dialog.tsx';
import type { BackupEntry, Backups } from '../../../../renderer/session/library/backups.ts';
import { joinByInvite } from '../../../../renderer/session/meeting/room/join-meeting.ts';
import type { Invite } from '../../../../shared/invite/invite.ts';
import { ZONE } from '../../session/series/desk.ts';

vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true);

test('a link that is opened during a restore waits for its end, and for the restored identity to be read', async () => {
  const steps: string[] = [];
  let finish = () => {};
  const slow = new Promise<void>((resolve) => {
    finish = resolve;
  });
  const entries = ['a', 'b'].map(
    (meeting): BackupEntry => ({
      ...{ meeting, label: null, names: ['1.backup'], times: [1] },
      ...{ source: 'backups', place: 'missing' },
    }),
  );
  const backups = {
    list: async () => entries,
    describe: async () => null,
    restoreMissing: async (wanted: readonly BackupEntry[]) => {
      await slow;
      steps.push(...wanted.map(({ meeting }) => `restore ${meeting}`));
      return wanted.map((entry) => ({ entry, ok: true, value: { id: entry.meeting, lostFiles: 0 } }));
    },
  } as unknown as Backups;
  const library = {
    settings: { get: async () => ({}) },
    logEnd: async () => 0,
    join: async () => steps.push('join'),
  };
  const root = createRoot(document.body.appendChild(document.createElement('div')));
  const onClose = (restored: boolean) => steps.push(restored ? 'restart' : 'close');
  await act(async () =>
    root.render(<StandaloneRestoreDialog {...{ backups, onClose }} listed={vi.fn()} ownZone={ZONE} />),
  );
  const all = [...document.querySelectorAll('button')].find((each) => /all missing/.test(each.textContent));
  await act(async () => all?.click());
  await act(async () => root.unmount());
  const joined = joinByInvite({ library } as never, { meeting: 'b', relays: [] } as unknown as Invite);
  await act(async () => undefined);
  finish();
  await joined;
  expect(steps).toEqual(['restore a', 'restore b', 'restart', 'join']);
});

test('the dialog tells closed sessions and templates apart, counts incomplete meetings, and shows progress', async () => {
  const label = { title: 'Board', state: '', deleted: false };
  const details: Record<string, object> = {
    board: { isTemplate: false },
    template: { isTemplate: true },
    pay: { closed: { item: 'Pay' } },
    lease: { closed: { item: 'Lease' } },
  };
  const entries = Object.entries(details).map(([meeting, each]) => ({
    ...{ meeting, times: [1], label: { ...label, ...('closed' in each && { kind: 'closed' }) } },
    place: 'closed' in each ? 'incomplete' : 'present',
  }));
  const backups = {
    list: async () => entries,
    describe: async ({ meeting }: BackupEntry) => details[meeting],
    restoreMissing: (_: unknown, onProgress: (done: number) => void) => {
      onProgress(1);
      return new Promise((resolve) => onTestFinished(() => resolve([])));
    },
  } as unknown as Backups;
  const root = createRoot(document.body.appendChild(document.createElement('div')));
  await act(async () =>
    root.render(
      <StandaloneRestoreDialog backups={backups} onClose={vi.fn()} listed={vi.fn()} ownZone={ZONE} />,
    ),
  );
  const rows = [...document.querySelectorAll('li')];
  expect(
    rows.map((row) => [row.getAttribute('aria-label'), row.textContent.includes('Restore a copy')]),
  ).toEqual([
    ['Board', true],
    ['Board (template)', true],
    ['Board (closed session: Pay)', false],
    ['Board (closed session: Lease)', false],
  ]);
  const all = [...document.querySelectorAll('button')].find((each) => /missing \(2\)/.test(each.textContent));
  await act(async () => all?.click());
  expect(document.querySelector('progress')?.parentElement?.textContent).toBe('1 of 2');
  await act(async () => root.unmount());
});
