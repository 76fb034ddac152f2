// Matches key presses to shortcuts on any keyboard layout. A Latin layout (Dvorak, AZERTY) goes by the character typed.
// Other alphabets have no "Z" to type, so they go by the Latin character that shares the key.

import { matchKeybindingPress, parseKeybinding } from 'tinykeys';
import { IS_MAC } from './shortcuts.ts';

type KeyPress = Pick<KeyboardEvent, 'key' | 'code' | 'keyCode' | 'ctrlKey' | 'metaKey' | 'altKey'> & {
  getModifierState(modifier: 'AltGraph'): boolean;
};

const OTHER_ALPHABET = /^(?!\p{Script=Latin})[\p{L}\p{M}]/u;
const SYMBOL = /^[\p{P}\p{S}]$/u;
// i18n-ignore: values of KeyboardEvent.code
const SYMBOL_KEYS: Readonly<Record<string, string>> = {
  BracketLeft: '[',
  BracketRight: ']',
  Comma: ',',
  Slash: '/',
};

/** `event.key` in lower case, as shortcuts name it: "z" for the Russian "я" and the Greek "ζ". */
export function shortcutKey(event: KeyPress): string {
  const { key, code, keyCode, ctrlKey, metaKey, altKey } = event;
  // Autofill sends a keydown without a key.
  if (!key) return '';
  const typed = key.toLowerCase();
  if (event.getModifierState('AltGraph') || (altKey && (IS_MAC || ctrlKey))) return typed;
  // Unlike `code`, `keyCode` follows the layout, and so agrees with the editor, the native menu and Ctrl C.
  const letter = keyCode >= 65 && keyCode <= 90 ? String.fromCharCode(keyCode) : undefined;
  if (OTHER_ALPHABET.test(key))
    return (letter ?? /^Key(.)$/.exec(code)?.[1] ?? SYMBOL_KEYS[code] ?? key).toLowerCase();
  if (!(ctrlKey || metaKey || altKey) || !SYMBOL.test(key)) return typed;
  // Arabic has symbols on its shifted letters; Russian and Hebrew have the full stop in place of the slash.
  return letter?.toLowerCase() ?? (code === 'Slash' && key === '.' ? '/' : typed);
}

/** Calls the first handler whose binding (see `toBinding`) is pressed. Never while an input method is composing. */
export function bindKeys(
  handlers: Readonly<Record<string, (event: KeyboardEvent) => void>>,
  { capture = false, repeat = true }: { readonly capture?: boolean; readonly repeat?: boolean } = {},
): () => void {
  const bindings = Object.entries(handlers).flatMap(([binding, handle]) =>
    parseKeybinding(binding).map((press) => ({ press, handle })),
  );
  const onKey = (event: KeyboardEvent): void => {
    if (!event.key || event.isComposing || (event.repeat && !repeat)) return;
    const pressed = {
      key: shortcutKey(event),
      code: event.code,
      // tinykeys takes AltGr for Alt, but it types characters.
      getModifierState: (name: string) => name !== 'AltGraph' && event.getModifierState(name),
    } as KeyboardEvent;
    bindings.find(({ press }) => matchKeybindingPress(pressed, press))?.handle(event);
  };
  window.addEventListener('keydown', onKey, { capture });
  return () => window.removeEventListener('keydown', onKey, { capture });
}
