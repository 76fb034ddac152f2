// Finds the controls of a page by their roles. This runs inside the page, because one of Playwright's role queries costs more
// than a whole step of the walk.

export interface Control {
  readonly role: string;
  /** The accessible name without what differs from run to run: # stands for a number, and a state after a comma is cut. */
  readonly name: string;
  /** Tells apart controls of one role and name. */
  readonly nth: number;
}

export interface Screen {
  readonly controls: readonly Control[];
  /** The names of the primary buttons. */
  readonly primary: readonly string[];
  /** A dialog, menu or popover covers the page. */
  readonly isModal: boolean;
  readonly isOpening: boolean;
  /** The text of an error page. */
  readonly error: string | null;
}

declare global {
  var walkControls: {
    read(): Screen;
    closeToasts(): Promise<void>;
    /** Scrolls to a control, and returns where to click it. One that no pointer reaches gets the focus instead. */
    reach(control: Control): { x: number; y: number } | 'focused' | 'gone';
  };
}

/** An init script. */
export function installControls(): void {
  const IMPLICIT: Readonly<Record<string, string>> = {
    link: 'a[href]',
    button: 'button, summary',
    checkbox: 'input[type=checkbox]',
    radio: 'input[type=radio]',
    textbox: 'input:not([type=file]), textarea, [contenteditable=true]',
  };
  const ROLES = [
    ...Object.keys(IMPLICIT),
    ...['combobox', 'searchbox', 'spinbutton', 'slider', 'switch', 'tab', 'option', 'treeitem'],
    ...['menuitem', 'menuitemcheckbox', 'menuitemradio'],
  ];
  const ANY = [
    ...Object.values(IMPLICIT),
    ...ROLES.map((role) => `[role=${role}]`),
    '[role=row][tabindex]',
  ].join();
  const UNAVAILABLE = '[inert], [aria-hidden=true], [aria-disabled=true], :disabled';

  function nameOf(element: HTMLElement): string {
    if (element.matches('[data-connection-chip]')) return 'Connection';
    const labels = element.ariaLabelledByElements ?? (element as HTMLInputElement).labels ?? [];
    const name =
      element.ariaLabel || [...labels].map((label) => label.textContent).join(' ') || element.textContent;
    return name.replace(/, .*/, '').replace(/\d+/g, '#').replace(/\s+/g, ' ').trim().slice(0, 50);
  }

  function find(): (readonly [Control, HTMLElement])[] {
    const counts = new Map<string, number>();
    return [...document.querySelectorAll<HTMLElement>(ANY)]
      .filter(
        (element) => !element.closest(UNAVAILABLE) && element.checkVisibility({ visibilityProperty: true }),
      )
      .map((element) => {
        const role =
          element.role ?? Object.entries(IMPLICIT).find(([, tags]) => element.matches(tags))?.[0] ?? '';
        const name = nameOf(element);
        const nth = counts.get(role + name) ?? 0;
        counts.set(role + name, nth + 1);
        return [{ role, name, nth }, element];
      });
  }

  // A toast that timed out would make the walk depend on the machine's speed. Hovering keeps it until `closeToasts`.
  const toasts = (): Element | null => document.querySelector('[data-toasts]');
  setInterval(() => toasts()?.dispatchEvent(new PointerEvent('pointerover', { bubbles: true })), 1_000);

  globalThis.walkControls = {
    closeToasts: async () => {
      for (let left = 10; left > 0 && toasts(); left--) {
        toasts()?.querySelector<HTMLElement>('button:last-of-type')?.click();
        await walkComputer.settle();
      }
    },
    read: () => ({
      controls: find().map(([control]) => control),
      primary: [...document.querySelectorAll<HTMLElement>('[class*=_primary_]')].map(nameOf),
      isModal: document.querySelector(':is(body, #root) > [inert], [inert] main, [data-modal]') !== null,
      isOpening: document.querySelector('[role=status][class^=_busy_]') !== null,
      error: document.querySelector('main > div:has(> h1):has(> details > pre)')?.textContent ?? null,
    }),
    reach: ({ role, name, nth }) => {
      const element = find().find(
        ([each]) => each.role === role && each.name === name && each.nth === nth,
      )?.[1];
      if (!element) return 'gone';
      const target = element.closest('label') ?? element;
      target.scrollIntoView({ block: 'nearest', inline: 'nearest', behavior: 'instant' });
      const { left, top, width, height } = target.getBoundingClientRect();
      const [x, y] = [left + width / 2, top + height / 2];
      if (target.contains(document.elementFromPoint(x, y))) return { x, y };
      element.focus();
      return document.activeElement === element ? 'focused' : 'gone';
    },
  };
}
