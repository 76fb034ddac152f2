// Keys that follow a shortcut are meant for the field that it opens, also while that field's code is still on its way.

/** Milliseconds that a field has to take the focus once its code is here. */
const PATIENCE_MS = 2_000;

/**
 * Keeps keys from the text that has the focus, and types them into the next field that takes it. A press elsewhere, Tab,
 * Escape or a failure of `code` ends that, as does the function that is returned.
 */
export function holdTyping(code: Promise<unknown>): () => void {
  const held: string[] = [];
  const listening = new AbortController();
  const release = (): void => listening.abort();
  const onKeyDown = (event: KeyboardEvent): void => {
    const { key } = event;
    if (key === 'Escape' || key === 'Tab') release();
    const isCommand = event.metaKey || (event.ctrlKey && !event.getModifierState('AltGraph'));
    if (isCommand) return;
    if (key === 'Backspace') held.pop();
    else if (key === 'Enter') held.push('\n');
    else if ([...key].length === 1) held.push(key);
    else return;
    event.preventDefault();
    event.stopImmediatePropagation();
  };
  const deliver = (): void => {
    const field = document.activeElement;
    if (listening.signal.aborted) return;
    if (!(field instanceof HTMLInputElement || field instanceof HTMLTextAreaElement)) return;
    release();
    const text = held.join('').replace(/\n+$/, '');
    // The only way to type that React, the caret and the field's undo all follow.
    if (text !== '') document.execCommand('insertText', false, text);
  };
  const options = { capture: true, signal: listening.signal };
  window.addEventListener('keydown', onKeyDown, options);
  window.addEventListener('pointerdown', release, options);
  // After the field has set its own selection.
  window.addEventListener('focusin', () => queueMicrotask(deliver), options);
  code.then(() => setTimeout(release, PATIENCE_MS), release);
  return release;
}
