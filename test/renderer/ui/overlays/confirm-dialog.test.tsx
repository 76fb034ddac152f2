// @vitest-environment happy-dom

import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, test } from 'vitest';
import { ConfirmDialog } from '../../../../renderer/ui/overlays/confirm-dialog.tsx';

test('a confirmed act that reports no progress says that it is working, and no longer once it has failed', async () => {
  let fail = (_: Error): void => {};
  const work = new Promise<void>((_, reject) => {
    fail = reject;
  });
  const root = createRoot(document.body.appendChild(document.createElement('div')));
  onTestFinished(() => root.unmount());
  root.render(
    <ConfirmDialog title="Erase?" act="Erase" run={() => work} onClose={() => {}}>
      It can’t be undone.
    </ConfirmDialog>,
  );
  const act = () => [...document.querySelectorAll('button')].find((each) => each.textContent === 'Erase');
  const sign = () => document.querySelector('[role=progressbar]')?.textContent;
  await expect.poll(act).toBeDefined();
  expect(sign()).toBeUndefined();
  act()?.click();
  await expect.poll(sign).toBe('Working…');
  fail(new Error('The disk is full.'));
  await expect.poll(sign).toBeUndefined();
});
