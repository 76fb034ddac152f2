// A page cannot cancel a composition. While its field is still to come, an invisible one takes it, so that it replaces nothing.

import { listen } from '../../stores/listen.ts';

export interface HiddenField {
  readonly field: HTMLTextAreaElement;
  /** Takes the focus. */
  open(): void;
  /** Hands over unconfirmed text too, and restores the focus and selection unless something else has taken them. */
  close(): void;
}

export function createHiddenField(onText: (text: string) => void): HiddenField {
  const previous = document.activeElement as HTMLElement | null;
  const selection = getSelection();
  const range = selection?.rangeCount ? selection.getRangeAt(0).cloneRange() : null;
  const field = document.createElement('textarea');
  Object.assign(field.style, {
    position: 'fixed',
    top: '50%',
    left: '50%',
    opacity: '0',
    pointerEvents: 'none',
  });
  // Emptying the field would interrupt a Korean input method, which has already begun the next syllable.
  let taken = 0;
  const handOver = (): void => {
    onText(field.value.slice(taken));
    taken = field.value.length;
  };
  const stopListening = listen(field, { compositionend: handOver });
  return {
    field,
    open: () => {
      (previous?.closest('[role="dialog"]') ?? document.body).append(field);
      field.focus({ preventScroll: true });
    },
    close: () => {
      stopListening();
      handOver();
      if (document.activeElement === field) {
        previous?.focus({ preventScroll: true });
        if (range && !previous?.matches('input, textarea'))
          selection?.setBaseAndExtent(
            range.startContainer,
            range.startOffset,
            range.endContainer,
            range.endOffset,
          );
      }
      field.remove();
    },
  };
}
