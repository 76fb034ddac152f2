import { afterEach, expect, test, vi } from 'vitest';
import { bindKeys } from '../../../../renderer/ui/keyboard/bind-keys.ts';
import { toBinding } from '../../../../renderer/ui/keyboard/shortcuts.ts';

const SHORTCUTS = [
  ...[
    'Ctrl Z',
    'Ctrl Shift Z',
    'Ctrl K',
    'Ctrl F',
    'Ctrl P',
    'Ctrl ,',
    'Ctrl /',
    'Ctrl Shift L',
    'Ctrl Shift .',
  ],
  ...['Alt Shift S', 'Alt Shift L', 'Alt Shift M', 'Alt Shift 1', 'Alt Shift ]', '?'],
];

afterEach(() => vi.unstubAllGlobals());

function fired(held: string, key: string, code: string, keyCode: number) {
  vi.stubGlobal('window', new EventTarget());
  const calls: string[] = [];
  bindKeys(Object.fromEntries(SHORTCUTS.map((keys) => [toBinding(keys), () => calls.push(keys)])));
  const down = held.replace('Ctrl', 'Control').split(' ');
  const getModifierState = (name: string) => down.includes(name);
  const [ctrlKey, metaKey, altKey, shiftKey] = ['Control', 'Meta', 'Alt', 'Shift'].map(getModifierState);
  const fields = { key, code, keyCode, ctrlKey, metaKey, altKey, shiftKey, getModifierState };
  window.dispatchEvent(Object.assign(new Event('keydown'), fields));
  return calls.join();
}

test.each([
  ['Russian', 'Ctrl', 'я', 'KeyZ', 90, 'Ctrl Z'],
  ['Russian', 'Ctrl Shift', 'Я', 'KeyZ', 90, 'Ctrl Shift Z'],
  ['Russian', 'Ctrl', 'л', 'KeyK', 0, 'Ctrl K'],
  ['Russian', 'Ctrl', 'б', 'Comma', 188, 'Ctrl ,'],
  ['Russian', 'Ctrl', '.', 'Slash', 191, 'Ctrl /'],
  ['Russian', 'Ctrl Shift', 'Ю', 'Period', 190, 'Ctrl Shift .'],
  ['Russian', 'Alt Shift', 'Ы', 'KeyS', 83, 'Alt Shift S'],
  ['Russian', 'Alt Shift', 'Ъ', 'BracketRight', 221, 'Alt Shift ]'],
  ['Russian', 'Shift', '?', 'Digit7', 55, '?'],
  ['Russian', '', 'я', 'KeyZ', 90, ''],
  ['Russian phonetic', 'Ctrl', 'з', 'KeyY', 90, 'Ctrl Z'],
  ['Greek', 'Ctrl', 'φ', 'KeyF', 70, 'Ctrl F'],
  ['Greek', 'Ctrl Shift', 'Λ', 'KeyL', 76, 'Ctrl Shift L'],
  ['Hebrew', 'Ctrl', 'פ', 'KeyP', 80, 'Ctrl P'],
  ['Arabic', 'Ctrl Shift', '/', 'KeyL', 76, 'Ctrl Shift L'],
  ['Arabic', 'Alt Shift', '\u064d', 'KeyS', 83, 'Alt Shift S'],
  ['Dvorak', 'Ctrl', 'z', 'Slash', 90, 'Ctrl Z'],
  ['Dvorak', 'Ctrl', ';', 'KeyZ', 186, ''],
  ['Dvorak', 'Ctrl', 't', 'KeyK', 84, ''],
  ['Dvorak', 'Ctrl', ',', 'KeyW', 188, 'Ctrl ,'],
  ['AZERTY', 'Ctrl', 'z', 'KeyW', 90, 'Ctrl Z'],
  ['AZERTY', 'Ctrl', 'w', 'KeyZ', 87, ''],
  ['AZERTY', 'Alt Shift', '?', 'KeyM', 188, ''],
  ['Turkish F', 'Ctrl', 'ü', 'KeyF', 186, ''],
  ['Polish', 'AltGraph Shift', 'Ł', 'KeyL', 76, ''],
  ['Polish', 'Control Alt AltGraph', 'ż', 'KeyZ', 90, ''],
  ['German', 'AltGraph Shift', '¡', 'Digit1', 49, ''],
  ['Greek', 'AltGraph Shift', 'Ϛ', 'KeyS', 83, ''],
])('%s: %s %s', (_layout, held, key, code, keyCode, shortcut) => {
  expect(fired(held, key, code, keyCode)).toBe(shortcut);
});
