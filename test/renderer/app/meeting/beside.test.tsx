// @vitest-environment happy-dom
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, test } from 'vitest';
import { type BesideMeeting, useBeside } from '../../../../renderer/app/meeting/beside.ts';

let current: BesideMeeting;
function Read(): null {
  current = useBeside('meeting' as never);
  return null;
}

test.each([
  ['its dialog is open', { kind: 'erase' }, { kind: 'share' }],
  ['its dialog was closed', null, null],
  ['something else is open', { kind: 'comments' }, { kind: 'comments' }],
] as const)('an erasure leads back to Share only from its dialog: %s', (_, meanwhile, expected) => {
  const root = createRoot(document.createElement('div'));
  onTestFinished(() => root.unmount());
  flushSync(() => root.render(<Read />));
  flushSync(() => current.show({ kind: 'erase' }));
  const { close } = current;
  flushSync(() => current.show(meanwhile));
  flushSync(() => close({ kind: 'share' }));
  expect(current.beside).toEqual(expected);
});
