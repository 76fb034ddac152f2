// Matches key presses to shortcuts on any keyboard layout. A Latin layout (Dvorak, AZERTY) goes by the character typed.
// Other alphabets have no "Z" to type, so they go by the Latin character that shares the key.

import { matchKeybindingPress, parseKeybinding } from 'tinykeys';
import { ALIASES, IS_MAC, toBinding } from './shortcuts.ts';

type KeyPress = Pick<
  KeyboardEvent,
  'key' | 'code' | 'keyCode' | 'ctrlKey' | 'metaKey' | 'altKey' | 'shiftKey'
> & {
  getModifierState(modifier: 'AltGraph'): boolean;
};

const OTHER_ALPHABET = /^(?!\p{Script=Latin})[\p{L}\p{M}]/u;
const SYMBOL = /^[\p{P}\p{S}]$/u;
// i18n-ignore: values of KeyboardEvent.code
const SYMBOL_KEYS: Readonly<Record<string, string>> = {
  BracketLeft: '[',
  BracketRight: ']',
  Comma: ',',
  Period: '.',
  Slash: '/',
};

/** The symbol by which shortcuts name a key that types another with Shift. Indexed by that other, or by `code` and that other. */
// i18n-ignore: values of KeyboardEvent.code
const SHIFTED: Readonly<Record<string, string>> = {
  _: '-',
  'Period >': '.',
  '{': '[',
  '}': ']',
  '|': '\\',
  'Slash ?': '/',
  // German and Spanish
  'BracketRight *': '+',
  'Period :': '.',
  // French
  'Digit6 6': '-',
  // Swiss, whose plus sign shares a key with the 1
  'Digit1 +': '1',
  'Equal Dead': '+',
};

/** `event.key` in lower case, as shortcuts name it: "z" for the Russian "я" and the Greek "ζ". */
export function shortcutKey(event: KeyPress): string {
  const { key, code, keyCode, ctrlKey, metaKey, altKey, shiftKey } = event;
  // Autofill sends a keydown without a key.
  if (!key) return '';
  const typed = key.toLowerCase();
  if (event.getModifierState('AltGraph') || (altKey && (IS_MAC || ctrlKey))) return typed;
  // Unlike `code`, `keyCode` follows the layout, and so agrees with the editor, the native menu and Ctrl C.
  const letter = keyCode >= 65 && keyCode <= 90 ? String.fromCharCode(keyCode) : undefined;
  if (OTHER_ALPHABET.test(key))
    return (letter ?? /^Key(.)$/.exec(code)?.[1] ?? SYMBOL_KEYS[code] ?? key).toLowerCase();
  if (!(ctrlKey || metaKey || altKey)) return typed;
  // The French slash is on the colon's key, and a Mac may report a key unshifted while Command is held.
  if (code === 'Period' && key === ':' && (metaKey || !shiftKey)) return '/';
  const unshifted = shiftKey && !letter && (SHIFTED[`${code} ${key}`] ?? SHIFTED[key]);
  if (unshifted || !SYMBOL.test(key)) return unshifted || typed;
  // Arabic has symbols on its shifted letters; Russian and Hebrew have the full stop in place of the slash.
  return letter?.toLowerCase() ?? (code === 'Slash' && key === '.' ? '/' : typed);
}

const ALIAS_PRESSES = new Map(
  Object.entries(ALIASES).map(([keys, alias]) => [toBinding(keys), parseKeybinding(toBinding(alias))]),
);

/** Calls the first handler whose binding (see `toBinding`) is pressed. */
export function bindKeys(
  handlers: Readonly<Record<string, (event: KeyboardEvent) => void>>,
  { capture = false, repeat = true }: { readonly capture?: boolean; readonly repeat?: boolean } = {},
): () => void {
  const bindings = Object.entries(handlers).flatMap(([binding, handle]) => [
    ...parseKeybinding(binding).map((press) => ({ press, handle, isAlias: false })),
    ...(ALIAS_PRESSES.get(binding) ?? []).map((press) => ({ press, handle, isAlias: true })),
  ]);
  const onKey = (event: KeyboardEvent): void => {
    if (!event.key || event.key === 'Process' || (event.repeat && !repeat)) return;
    const pressed = {
      key: shortcutKey(event),
      code: event.code,
      // tinykeys takes AltGr for Alt, but it types characters.
      getModifierState: (name: string) => name !== 'AltGraph' && event.getModifierState(name),
    } as KeyboardEvent;
    // The French full stop needs Shift, so there "Ctrl Shift ." is the editor's "Ctrl .".
    const allowsAlias = !(event.code === 'Comma' && event.key === '.');
    bindings
      .find(({ press, isAlias }) => (allowsAlias || !isAlias) && matchKeybindingPress(pressed, press))
      ?.handle(event);
  };
  window.addEventListener('keydown', onKey, { capture });
  return () => window.removeEventListener('keydown', onKey, { capture });
}
