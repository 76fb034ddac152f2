// The list that opens at the caret. The focus stays in the text; the list is named there as what the keys act on. Plain DOM,
// so that typing never waits for React.

import { shift, size } from '@floating-ui/dom';
import list from '../../ui/controls/list-box.module.css';
import { cx } from '../../ui/cx.ts';
import type { Choice } from './choice.ts';
import styles from './choice-list.module.css';

export interface ChoiceList {
  readonly dom: HTMLElement;
  show(choices: readonly Choice[]): void;
  /** True when the key was for the list. Esc leaves the list and not what is around the text. */
  key(event: KeyboardEvent): boolean;
  /** Takes the current choice if `next`, which is about to be typed, ends it. Returns whether it did. */
  takeBefore(next: string): boolean;
  close(): void;
}

/** Enter and Tab are for the list at the caret. */
export function isChoosing(field: HTMLElement): boolean {
  return field.hasAttribute('aria-activedescendant');
}

/** Limits the list to the room on the larger side of the caret. With that of its present side, it would never flip. */
export const INSIDE_WINDOW = [
  shift(),
  size({
    apply: ({ elements: { reference, floating } }) => {
      const { top, bottom } = reference.getBoundingClientRect();
      floating.style.setProperty('--room', `${Math.max(top, innerHeight - bottom)}px`);
    },
  }),
];

let count = 0;

/**
 * `field` is the text, the element with the focus. Enter after something that was typed whole takes it and ends the line; Tab, a
 * click, and Enter after an arrow or a part of it take it, and one goes on in the line: `goesOn`.
 */
export function createChoiceList(
  field: HTMLElement,
  label: string,
  take: (choice: Choice, goesOn: boolean, after?: () => void) => void,
  endsLine: () => boolean,
  /** Ends the line within the same undo step; false leaves that to the editor's Enter. */
  leaveLine: () => boolean,
): ChoiceList {
  count += 1;
  const id = `choices-${count}`;
  const dom = document.createElement('div');
  dom.id = id;
  dom.className = cx(list.popover, styles.choices);
  dom.setAttribute('role', 'listbox');
  dom.setAttribute('aria-label', label);
  // A press takes the caret out of nobody's text.
  dom.addEventListener('mousedown', (event) => event.preventDefault());
  let choices: readonly Choice[] = [];
  let at = -1;
  let isPicked = false;

  /** The field may point at another list by now. */
  const letGo = () => {
    if (field.getAttribute('aria-controls') === id) field.removeAttribute('aria-controls');
    if (field.getAttribute('aria-activedescendant')?.startsWith(`${id}-`))
      field.removeAttribute('aria-activedescendant');
  };
  const point = (next: number) => {
    at = next;
    // A list that scrolls must be focusable. Tab never lands on it, because it takes the current choice or skips the list.
    dom.tabIndex = 0;
    for (const [index, option] of [...dom.children].entries()) {
      option.setAttribute('aria-selected', String(index === at));
      option.toggleAttribute('data-focused', index === at);
      if (index === at) option.scrollIntoView({ block: 'nearest' });
    }
    letGo();
    if (choices.length > 0) field.setAttribute('aria-controls', id);
    if (at >= 0) field.setAttribute('aria-activedescendant', `${id}-${at}`);
  };

  return {
    dom,
    show: (next) => {
      choices = next;
      isPicked = false;
      dom.hidden = choices.length === 0;
      dom.replaceChildren(
        ...choices.map((choice, index) => optionOf(choice, `${id}-${index}`, () => take(choice, true))),
      );
      point(choices.findIndex(({ aside }) => !aside));
    },
    key: (event) => {
      if (choices.length === 0 || event.ctrlKey || event.altKey || event.metaKey) return false;
      if (event.key === 'Escape') event.stopPropagation();
      const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
      if (step !== undefined) {
        isPicked = true;
        point((Math.max(at, step < 0 ? 0 : -1) + step + choices.length) % choices.length);
        return true;
      }
      const chosen = choices[at];
      const isTaken = event.key === 'Enter' || event.key === 'Tab';
      if (!chosen && event.key === 'Tab') dom.tabIndex = -1;
      if (!chosen || !isTaken) return false;
      const ends = event.key === 'Enter' && !isPicked && chosen.isWhole === true && endsLine();
      let isHandled = !ends;
      take(chosen, !ends, () => {
        isHandled ||= leaveLine();
      });
      return isHandled;
    },
    takeBefore: (next) => {
      const chosen = choices[at];
      const ended = chosen?.takeBefore?.(next);
      if (chosen && ended) take({ ...chosen, take: ended }, false);
      return Boolean(ended);
    },
    close: letGo,
  };
}

function optionOf(choice: Choice, id: string, take: () => void): HTMLElement {
  const option = document.createElement('div');
  option.id = id;
  option.className = list.item ?? '';
  option.setAttribute('role', 'option');
  const label = option.appendChild(document.createElement('span'));
  label.className = list.text ?? '';
  label.textContent = choice.label;
  if (choice.hint) {
    const hint = option.appendChild(document.createElement('span'));
    hint.className = styles.hint ?? '';
    hint.textContent = choice.hint;
  }
  option.addEventListener('click', take);
  return option;
}
