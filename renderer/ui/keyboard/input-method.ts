// Keeps the keys of an input method (IME) from acting on the app: its Enter confirms a word, and its Escape cancels one.

/** Safari ends the composition before it reports the key that ended it, so only this key code gives that key away. */
const IME_KEY_CODE = 229;

/**
 * Renames every key that an input method consumes to "Process", as Chromium on Windows does, so that no handler has to check.
 * The event still propagates, because ProseMirror tracks it. Call this before any other key listener is added.
 */
export function maskInputMethodKeys(): void {
  const mask = (event: KeyboardEvent): void => {
    if (event.isComposing || event.keyCode === IME_KEY_CODE)
      // i18n-ignore: a value of KeyboardEvent.key
      Object.defineProperty(event, 'key', { value: 'Process' });
  };
  window.addEventListener('keydown', mask, { capture: true });
}
