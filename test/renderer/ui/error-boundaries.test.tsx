// @vitest-environment happy-dom

import { type ReactNode, useState } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Button } from '../../../renderer/ui/controls/button.tsx';
import { OverlayBoundary, PanelBoundary } from '../../../renderer/ui/error-boundaries.tsx';
import { LazyDialog } from '../../../renderer/ui/lazy-dialog.tsx';
import { lazyCode } from '../../../renderer/ui/lazy-view.tsx';
import { Dialog } from '../../../renderer/ui/overlays/dialog.tsx';
import { Popover } from '../../../renderer/ui/overlays/popover.tsx';
import { ToastProvider } from '../../../renderer/ui/overlays/toast.tsx';

type Around = (isOpen: boolean, onClose: () => void) => ReactNode;

let isBroken = true;

function Part(_: { readonly onClose?: () => void }): ReactNode {
  if (isBroken) throw new RangeError('Broken');
  return 'It works';
}
const LAZY = lazyCode<{ readonly onClose: () => void }>(async () => Part);

function Page({ around }: { readonly around: Around }): ReactNode {
  const [isOpen, setOpen] = useState(false);
  return (
    <ToastProvider>
      <textarea />
      <Button onPress={() => setOpen(true)}>Open</Button>
      {around(isOpen, () => setOpen(false))}
    </ToastProvider>
  );
}

const press = (name: string): void =>
  [...document.querySelectorAll('button')].find(({ textContent }) => textContent === name)?.click();
const says = (words: string): Promise<void> => expect.poll(() => document.body.textContent).toContain(words);

test.each<[string, string, Around]>([
  ['a side panel', 'Try again', (isOpen) => <PanelBoundary>{isOpen && <Part />}</PanelBoundary>],
  [
    'a dialog’s content',
    'Try again',
    (isOpen, onClose) => (
      <Dialog title="Ask" isOpen={isOpen} onClose={onClose}>
        <Part />
      </Dialog>
    ),
  ],
  [
    'a popover’s content',
    'Try again',
    (isOpen) => (
      <Popover label="Ask" isOpen={isOpen} trigger={<Button>Ask</Button>}>
        <Part />
      </Popover>
    ),
  ],
  ['a lazy dialog', 'Open', (isOpen, onClose) => isOpen && <LazyDialog code={LAZY} props={{ onClose }} />],
  [
    'a whole dialog',
    'Open',
    (isOpen, onClose) => (
      <OverlayBoundary resetKey={isOpen} onClose={onClose}>
        {isOpen && <Part />}
      </OverlayBoundary>
    ),
  ],
])('when %s throws, the text beside it stays, and %s brings it back', async (_, retry, around) => {
  const log = vi.spyOn(console, 'error').mockImplementation(() => {});
  const root = createRoot(document.body.appendChild(document.createElement('div')));
  onTestFinished(() => {
    root.unmount();
    log.mockRestore();
    document.body.replaceChildren();
  });
  isBroken = true;
  root.render(<Page around={around} />);
  const minutes = await vi.waitUntil(() => document.querySelector('textarea'));
  press('Open');
  await says('stopped working');
  isBroken = false;
  press(retry);
  await says('It works');
  expect(minutes.isConnected).toBe(true);
});
