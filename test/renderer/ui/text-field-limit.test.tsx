// @vitest-environment happy-dom
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, test, vi } from 'vitest';
import { TextField } from '../../../renderer/ui/controls/text-field.tsx';

test('a field refuses a text that is too long and says so, instead of cutting it', () => {
  const box = document.body.appendChild(document.createElement('div'));
  const [root, onChange] = [createRoot(box), vi.fn()];
  onTestFinished(() => root.unmount());
  flushSync(() => root.render(<TextField label="Task" value="" maxLength={5} onChange={onChange} />));
  const input = box.querySelector('input');
  const enter = (text: string): string | undefined => {
    Reflect.set(HTMLInputElement.prototype, 'value', text, input);
    flushSync(() => input?.dispatchEvent(new Event('input', { bubbles: true })));
    return box.querySelector('[role=alert]')?.textContent;
  };
  expect(input?.hasAttribute('maxlength')).toBe(false);
  expect(enter('123456')).toContain('at most 5');
  expect(enter('12345')).toBeUndefined();
  expect(onChange.mock.calls).toEqual([['12345']]);
});
