// The app's keyboard shortcuts. It leaves alone the keys of the system and the browser (zoom, tabs, windows, address
// bar, history), except where it does the same job: find, print, open, search, settings.
// "Ctrl" is Command on a Mac; "Control" is the Control key there.

export interface KeyPlatform {
  readonly isMac: boolean;
  readonly isDesktop: boolean;
}

// i18n-ignore: key bindings, which keyNames translates
export function shortcutsFor({ isMac, isDesktop }: KeyPlatform) {
  // On a Mac, Option with a letter types a character.
  const own = (key: string): string => `${isMac ? 'Control' : 'Alt'} Shift ${key}`;
  /** The desktop app has no tabs or address bar, so their keys are free there. */
  const either = (desktop: string, browser: string): string => (isDesktop ? desktop : own(browser));
  return {
    newMeeting: either('Ctrl N', 'M'),
    import: 'Ctrl O',
    savePdf: 'Ctrl P',
    palette: 'Ctrl K',
    settings: 'Ctrl ,',
    help: 'Ctrl /',
    home: either('Ctrl Shift L', '0'),
    plan: either('Ctrl 1', '1'),
    run: either('Ctrl 2', '2'),
    actions: either('Ctrl 3', '3'),
    publish: either('Ctrl 4', '4'),
    search: either('Ctrl Shift F', 'S'),
    history: either('Ctrl Shift H', 'H'),
    connection: either('Ctrl Shift C', 'O'),
    timer: either('Ctrl Shift T', 'K'),
    narrow: either('Ctrl Shift N', 'Y'),
    attendance: either('Ctrl Shift P', 'U'),
    liveItem: either('Ctrl L', 'L'),
    comment: own('J'),
    clearFormatting: own('D'),
    find: 'Ctrl F',
    replace: isMac ? own('R') : either('Ctrl H', 'R'),
    next: 'Ctrl Enter',
    back: 'Ctrl Shift Enter',
    skip: 'Ctrl Shift .',
    pause: own('G'),
    addFive: own('='),
    takeFive: own('-'),
    addOne: own(']'),
    takeOne: own('['),
    itemAbove: isMac ? own('Up') : 'Alt Up',
    itemBelow: isMac ? own('Down') : 'Alt Down',
    leftColumn: 'Ctrl \\',
    rightColumn: either('Ctrl Shift \\', '\\'),
  } satisfies Record<string, string>;
}

export const IS_MAC: boolean =
  typeof navigator !== 'undefined' && /Mac|iPhone|iPad/.test(navigator.userAgent);

export const KEYS = shortcutsFor({ isMac: IS_MAC, isDesktop: 'desktop' in globalThis });

const NAMED: Readonly<Record<string, string>> = { Ctrl: '$mod', Up: 'ArrowUp', Down: 'ArrowDown' };
// i18n-ignore: values of KeyboardEvent.code
const CODES: Readonly<Record<string, string>> = {
  '=': 'Equal',
  '-': 'Minus',
  '.': 'Period',
  '[': 'BracketLeft',
  ']': 'BracketRight',
  '\\': 'Backslash',
};

/**
 * "Ctrl Shift L" in the syntax of tinykeys: "$mod+Shift+L". Digits and the symbols in CODES go by position, since Shift
 * changes what they type. Other symbols ("/", "?") need Shift on many layouts, so it is optional for them.
 */
export function toBinding(keys: string): string {
  const parts = keys.split(' ');
  const typed = parts.pop() ?? '';
  const last = /^\d$/.test(typed) ? `Digit${typed}` : (CODES[typed] ?? typed);
  const shift = /^\P{L}$/u.test(last) && !parts.includes('Shift') ? ['[Shift]'] : [];
  return [...parts, ...shift, last].map((key) => NAMED[key] ?? key).join('+');
}
