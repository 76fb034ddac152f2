/** True while typing would go into a text: then bare keys and paste belong to it. */
export function hasTextFocus(): boolean {
  const focused = document.activeElement;
  if (!(focused instanceof HTMLElement)) return false;
  if (focused.isContentEditable || focused instanceof HTMLTextAreaElement) return true;
  return (
    focused instanceof HTMLInputElement && !['checkbox', 'radio', 'button', 'range'].includes(focused.type)
  );
}

/** True in a text that is a part of the document with every letter, such as the minutes. */
export function isInRichText(): boolean {
  const focused = document.activeElement;
  return focused instanceof HTMLElement && focused.isContentEditable;
}
