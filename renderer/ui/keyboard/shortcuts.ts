// The app's keyboard shortcuts. It leaves alone the keys of the system and the browser (zoom, tabs, windows, address
// bar, history), except where it does the same job: find, print, open, search, settings.
// "Ctrl" is Command on a Mac; "Control" is the Control key there.
// Each can be pressed as labelled on English, German, French and Spanish keyboards, so none has a symbol that needs AltGr.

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
    // Where the slash needs Shift, Command with it opens the Mac's own Help menu.
    help: isMac ? own('/') : 'Ctrl /',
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
    skip: own('.'),
    pause: own('G'),
    addFive: own('+'),
    takeFive: own('-'),
    addOne: own('PageUp'),
    takeOne: own('PageDown'),
    itemAbove: isMac ? own('Up') : 'Alt Up',
    itemBelow: isMac ? own('Down') : 'Alt Down',
    leftColumn: own('8'),
    rightColumn: own('9'),
  } satisfies Record<string, string>;
}

export const IS_MAC: boolean =
  typeof navigator !== 'undefined' && /Mac|iPhone|iPad/.test(navigator.userAgent);

export const KEYS = shortcutsFor({ isMac: IS_MAC, isDesktop: 'desktop' in globalThis });

/** Second keys for some shortcuts. They are not shown, because not every layout can type them. */
// i18n-ignore: key bindings
export const ALIASES: Readonly<Record<string, string>> = {
  [KEYS.help]: 'Ctrl /',
  [KEYS.skip]: 'Ctrl Shift .',
  [KEYS.addOne]: KEYS.addOne.replace('PageUp', ']'),
  [KEYS.takeOne]: KEYS.takeOne.replace('PageDown', '['),
  [KEYS.leftColumn]: 'Ctrl \\',
  [KEYS.rightColumn]: 'desktop' in globalThis ? 'Ctrl Shift \\' : KEYS.rightColumn.replace('9', '\\'),
};

// i18n-ignore: values of KeyboardEvent.key
const NAMED: Readonly<Record<string, string>> = {
  Ctrl: IS_MAC ? 'Meta' : 'Control',
  Up: 'ArrowUp',
  Down: 'ArrowDown',
};

/**
 * "Ctrl Shift L" in the syntax of tinykeys: "Control+Shift+L". Digits go by position. They and some symbols need Shift on many
 * layouts, so it is optional for them.
 */
export function toBinding(keys: string): string {
  const parts = keys.split(' ');
  const typed = parts.pop() ?? '';
  const last = /^\d$/.test(typed) ? `Digit${typed}` : typed;
  const shift = /^[\d/?,]$/.test(typed) && !parts.includes('Shift') ? ['[Shift]'] : [];
  return [...parts, ...shift, last].map((key) => NAMED[key] ?? key).join('+');
}
