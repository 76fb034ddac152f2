// @vitest-environment happy-dom

import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, test, vi } from 'vitest';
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
    dateOf: async () => null,
    restore: async (id: string) => {
      await slow;
      steps.push(`restore ${id}`);
      return { id, lostFiles: 0 };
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
