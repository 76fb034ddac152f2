// @vitest-environment happy-dom
import { act, type ReactNode } from 'react';
import { createRoot } from 'react-dom/client';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { usePageTitle } from '../../../../renderer/app/routes/use-page-title.ts';
import { Dialog } from '../../../../renderer/ui/overlays/dialog.tsx';
import { announce, LiveRegion } from '../../../../renderer/ui/overlays/live-region.tsx';
import { ToastProvider, type Toasts, useToasts } from '../../../../renderer/ui/overlays/toast.tsx';

/** As the library of key bindings decides it. */
const IS_MAC = navigator.platform.includes('Mac');

let toasts: Toasts;
let render: (children: ReactNode) => void;

function ReadToasts(): null {
  toasts = useToasts();
  return null;
}

function Place({ name }: { readonly name: string }): null {
  usePageTitle(name);
  return null;
}

beforeEach(() => {
  vi.useFakeTimers().stubGlobal('IS_REACT_ACT_ENVIRONMENT', true);
  const root = createRoot(document.body.appendChild(document.createElement('div')));
  render = (children) =>
    act(() =>
      root.render(
        <ToastProvider>
          <LiveRegion />
          <ReadToasts />
          <input />
          {children}
        </ToastProvider>,
      ),
    );
  render(null);
  onTestFinished(() => {
    act(() => root.unmount());
    vi.useRealTimers().unstubAllGlobals();
  });
});

const messages = () => [...document.querySelectorAll('[aria-live]')].map((each) => each.textContent);

/** What a screen reader is told within `ms`; `null` if the live regions are hidden from it. */
function heard(ms = 200): string | null {
  const before = messages();
  act(() => void vi.advanceTimersByTime(ms));
  if (document.querySelector('[aria-live]')?.closest('[inert], [aria-hidden="true"]')) return null;
  return messages()
    .filter((text, index) => text !== before[index])
    .join('');
}

function pressUndo(): void {
  const event = new KeyboardEvent('keydown', { key: 'z', ctrlKey: !IS_MAC, metaKey: IS_MAC, bubbles: true });
  // happy-dom does not take modifier states from the event's flags.
  event.getModifierState = (name) => name === (IS_MAC ? 'Meta' : 'Control');
  act(() => void document.activeElement?.dispatchEvent(event));
}

test('an announcement is heard while a dialog is open, and does not stay on the page', () => {
  render(
    <Dialog title="Share" onClose={() => {}}>
      Link
    </Dialog>,
  );
  expect(document.querySelector('input')?.closest('[inert], [aria-hidden="true"]')).not.toBeNull();
  act(() => announce('Copied.'));
  expect(heard()).toBe('Copied.');
  heard(10_000);
  expect(messages().join('')).toBe('');
});

test('a dialog hides the content of the app’s root, and not the root itself', () => {
  render(
    <Dialog title="Share" onClose={() => {}}>
      Link
    </Dialog>,
  );
  const field = document.querySelector('input');
  expect(field?.matches('[inert], [aria-hidden="true"]')).toBe(true);
  expect(field?.parentElement?.matches('[inert], [aria-hidden="true"]')).toBe(false);
});

test('an announcement does not replace the one before, which a busy screen reader may not have read', () => {
  for (const text of ['Current item: Budget.', 'Decision.']) {
    act(() => announce(text));
    expect(heard(3_000)).toBe(text);
  }
  expect(messages().filter(Boolean)).toEqual(['Current item: Budget.', 'Decision.']);
});

test('what is still unsaid on a subject is replaced, or withdrawn', () => {
  for (const text of ['Showing News.', 'Showing Budget.']) act(() => announce(text, 'item'));
  expect(heard()).toBe('Showing Budget.');
  act(() => announce('Showing News.', 'item'));
  act(() => announce('', 'item'));
  act(() => announce('Decision.'));
  expect(heard()).toBe('Decision.');
});

test('a repeated announcement is heard every time, and differs from its predecessor', () => {
  for (let count = 0; count < 20; count++) {
    act(() => announce('2 online.'));
    expect(heard()).toBe(count % 2 === 0 ? '2 online.' : '2 online.\u00a0');
  }
});

test('news waits for a pause in the writing, and for a new page to settle', () => {
  render(<div contentEditable />);
  act(() => announce('Decision.'));
  for (let key = 0; key < 20; key++) {
    document.querySelector('[contenteditable]')?.dispatchEvent(new KeyboardEvent('keydown', { key: 'a' }));
    expect(heard()).toBe('');
  }
  expect(heard(500)).toBe('Decision.');
  act(() => announce('Current item: Budget.'));
  window.dispatchEvent(new Event('hashchange'));
  expect([heard(900), heard(300)]).toEqual(['', 'Current item: Budget.']);
});

test('a title that is a question gets no full stop', () => {
  act(() => announce('Current item: What next?. Timer paused.'));
  expect(heard()).toBe('Current item: What next? Timer paused.');
});

test('of the places that are passed on the way, only the last is said', () => {
  render(<Place key="join" name="Join" />);
  expect(heard()).toBe('');
  render(<Place key="waiting" name="Weekly" />);
  render(<Place key="meeting" name="Weekly, Run" />);
  expect(heard()).toBe('Weekly, Run.');
});

test('a silent toast is shown and not announced', () => {
  act(() => toasts.show({ text: 'Moved on', isSilent: true }));
  expect([heard(), document.querySelector('[data-toasts]')?.textContent]).toEqual(['', 'Moved on']);
});

test('outside a meeting, Ctrl Z presses each Undo once, the newest first', () => {
  const undone: string[] = [];
  for (const text of ['First', 'Second']) {
    act(() => toasts.show({ text, undo: () => undone.push(text) }));
    expect(heard(1_000)).toMatch(new RegExp(`^${text}\\. Press \\S+ Z to undo\\.$`));
  }
  for (let press = 0; press < 3; press++) pressUndo();
  expect(undone).toEqual(['Second', 'First']);
});

test('Ctrl Z outlasts its toast, but not in a text field or after going elsewhere', () => {
  const undo = vi.fn();
  const offer = () => {
    act(() => toasts.show({ text: 'Deleted', undo }));
    heard(11_000);
    expect(document.querySelector('[data-toasts]')).toBeNull();
  };
  offer();
  const field = document.querySelector('input');
  field?.focus();
  pressUndo();
  expect(undo).not.toHaveBeenCalled();
  field?.blur();
  pressUndo();
  expect([undo.mock.calls.length, heard()]).toEqual([1, 'Undone.']);
  offer();
  act(() => void window.dispatchEvent(new Event('hashchange')));
  pressUndo();
  expect(undo).toHaveBeenCalledOnce();
});
