import { type RefObject, useLayoutEffect, useState } from 'react';

/**
 * Goes on where the guest was in the form of first-form.ts: with the same name and caret in `field`. That form is there
 * until this page is first shown. Tells whether Join was pressed in it.
 */
export function useFirstForm(
  field: RefObject<HTMLInputElement | null>,
  setName: (name: string) => void,
): boolean {
  const [first] = useState(() => document.querySelector<HTMLInputElement>('#first-name'));
  const [wasPressed, setPressed] = useState(false);
  // In the task that replaces the form, so that no key falls in between.
  useLayoutEffect(() => {
    const name = field.current;
    if (!first || !name) return;
    name.focus();
    setPressed(first.matches('[data-joining], [data-pressing]'));
    if (first.value === '') return;
    name.value = first.value;
    name.setSelectionRange(first.selectionStart, first.selectionEnd);
    setName(first.value);
  }, [first, field, setName]);
  return wasPressed;
}

/** From now on, this browser opens an invite without the form of first-form.ts, which cannot import the key. */
export function retireFirstForm(): void {
  try {
    localStorage.setItem('quorum:has-joined', '1');
  } catch {
    // The form is then shown again, which does no harm.
  }
}
