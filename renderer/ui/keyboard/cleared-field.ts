// A field that the app empties after Enter keeps the browser's undo history, which no longer fits it: Undo does nothing, and
// Redo types the submitted words again.

const typed = new WeakMap<EventTarget, string>();

/** Whether the app has emptied the field since the user last typed in it. */
export function wasCleared(field: EventTarget | null): boolean {
  return isField(field) && field.value === '' && Boolean(typed.get(field));
}

export function guardClearedFields(): void {
  addEventListener('input', ({ target }) => isField(target) && typed.set(target, target.value), true);
  addEventListener(
    'beforeinput',
    (event) => event.inputType.startsWith('history') && wasCleared(event.target) && event.preventDefault(),
    true,
  );
}

function isField(target: EventTarget | null): target is HTMLInputElement | HTMLTextAreaElement {
  return target instanceof HTMLInputElement || target instanceof HTMLTextAreaElement;
}
