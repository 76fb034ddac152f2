// Presses every shortcut as its label says, on the keyboards of the app's four languages.
import { setMaxListeners } from 'node:events';
import { afterEach, describe, expect, test, vi } from 'vitest';

/** Each key that matters, as its code followed by what it types without and with Shift. */
const digits = (plain: string, shifted: string): string =>
  [...'1234567890'].map((digit, at) => `Digit${digit}${plain[at]}${shifted[at]}`).join(' ');
const ENGLISH = 'Minus-_ Equal=+ Comma,< Period.> Slash/? BracketLeft[{ BracketRight]} Backslash\\|';
const CONTINENTAL = 'BracketRight+* Comma,; Period.: Slash-_';
const AZERTY = 'KeyM,? Comma;. Period:/ SemicolonmM KeyQaA KeyAqQ KeyWzZ KeyZwW';
const LAYOUTS = {
  US: `${digits('1234567890', '!@#$%^&*()')} ${ENGLISH}`,
  British: `${digits('1234567890', '!"£$%^&*()')} ${ENGLISH}`,
  German: `${digits('1234567890', '!"§$%&/()=')} ${CONTINENTAL} KeyZyY KeyYzZ`,
  Spanish: `${digits('1234567890', '!"·$%&/()=')} ${CONTINENTAL}`,
  French: `${digits('&é"\'(-è_çà', '1234567890')} ${AZERTY} Equal=+`,
  'Apple French': `${digits('&é"\'(§è!çà', '1234567890')} ${AZERTY} Equal-_ Slash=+`,
};

function press(label: string, layout: string, isMac: boolean): Event {
  const held = label.replace('Ctrl', isMac ? 'Meta' : 'Control').split(' ');
  const name = (held.pop() ?? '').replace(/^(Up|Down)$/, 'Arrow$1');
  let [key, code] = [name, name];
  if (name.length === 1) {
    const wanted = name.toLowerCase();
    const letter = /[A-Z]/.test(name) ? `Key${name}${wanted}${name}` : undefined;
    const cap = layout.split(' ').find((each) => each.slice(-2).includes(wanted)) ?? letter;
    if (!cap) throw new Error(`No key is labelled ${name}`);
    if (cap.at(-2) !== wanted) held.push('Shift');
    [key, code] = [cap.at(held.includes('Shift') ? -1 : -2) ?? '', cap.slice(0, -2)];
  }
  const getModifierState = (modifier: string): boolean => held.includes(modifier);
  const [ctrlKey, metaKey, altKey, shiftKey] = ['Control', 'Meta', 'Alt', 'Shift'].map(getModifierState);
  return Object.assign(new Event('keydown'), {
    key,
    code,
    ctrlKey,
    metaKey,
    altKey,
    shiftKey,
    getModifierState,
  });
}

afterEach(() => vi.unstubAllGlobals());

describe.each([true, false].flatMap((isMac) => [true, false].map((isDesktop) => ({ isMac, isDesktop }))))(
  '%o',
  ({ isMac, isDesktop }) => {
    test.each(Object.entries(LAYOUTS))('%s', async (_, layout) => {
      vi.resetModules();
      vi.stubGlobal('window', new EventTarget());
      setMaxListeners(0, window);
      vi.stubGlobal('navigator', { userAgent: isMac ? 'Macintosh' : 'Linux' });
      if (isDesktop) vi.stubGlobal('desktop', {});
      const { KEYS, toBinding } = await import('../../../../renderer/ui/keyboard/shortcuts.ts');
      const { bindKeys } = await import('../../../../renderer/ui/keyboard/bind-keys.ts');
      const fired: string[] = [];
      for (const keys of Object.values(KEYS)) bindKeys({ [toBinding(keys)]: () => fired.push(keys) });
      const firedBy = (label: string): string[] => {
        window.dispatchEvent(press(label, layout, isMac));
        return fired.splice(0);
      };
      for (const keys of Object.values(KEYS)) expect(firedBy(keys)).toEqual([keys]);
      for (const editorKeys of ['Ctrl .', 'Ctrl Shift ,', 'Ctrl Shift 8', 'Ctrl Shift 9'])
        expect(firedBy(editorKeys), editorKeys).toEqual([]);
      expect(firedBy('Ctrl /')).toEqual([KEYS.help]);
      if (layout !== LAYOUTS.US) return;
      expect(firedBy('Ctrl Shift .')).toEqual([KEYS.skip]);
      expect(firedBy('Ctrl \\')).toEqual([KEYS.leftColumn]);
      expect(firedBy(`${isMac ? 'Control' : 'Alt'} Shift ]`)).toEqual([KEYS.addOne]);
    });
  },
);
