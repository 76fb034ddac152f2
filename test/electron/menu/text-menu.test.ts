import { expect, test } from 'vitest';
import { textMenu } from '../../../electron/menu/text-menu.ts';

const NOTHING = {
  isEditable: false,
  selectionText: '',
  linkURL: '',
  misspelledWord: '',
  dictionarySuggestions: [],
  editFlags: { canCut: false, canCopy: false, canPaste: true },
} as never as Parameters<typeof textMenu>[0];

/** What the menu offers, and what each item did when it was chosen. */
function menu(asked: Partial<typeof NOTHING>) {
  const did: string[] = [];
  const note = (what: string) => (text: string) => void did.push(`${what} ${text}`);
  const items = textMenu(
    { ...NOTHING, ...asked },
    { correct: note('correct'), learn: note('learn'), copyText: note('copy'), openOutside: note('open') },
  );
  for (const item of items) item.click?.({} as never, undefined, {} as never);
  return { names: items.map((item) => item.label ?? item.role ?? '---'), did, items };
}

test('a place without text, link or selection has none', () => {
  expect(menu({}).names).toEqual([]);
  expect(menu({ selectionText: ' \n', linkURL: 'app://quorum/#/m/1/run' }).names).toEqual([]);
});

test('a misspelt word in a text can be corrected, or learnt', () => {
  const { names, did } = menu({
    isEditable: true,
    misspelledWord: 'minuts',
    dictionarySuggestions: ['minutes', 'mints'],
  });
  expect(names.slice(0, 4)).toEqual(['minutes', 'mints', 'Add to dictionary', '---']);
  expect(names.slice(4)).toEqual(['Cut', 'Copy', 'Paste', 'Paste as plain text', 'Select all']);
  expect(did).toEqual(['correct minutes', 'correct mints', 'learn minuts']);
  expect(menu({ misspelledWord: 'Rüya' }).names).toEqual(['No suggestions', 'Add to dictionary']);
});

test('what cannot be done now is shown as such', () => {
  const { items } = menu({ isEditable: true });
  expect(items.map(({ enabled }) => enabled)).toEqual([false, false, true, true, undefined]);
});

test('a link outside can be opened and copied, a selection copied', () => {
  const { names, did } = menu({ linkURL: 'https://example.org/', selectionText: 'agenda' });
  expect(names).toEqual(['Open link', 'Copy link address', '---', 'Copy']);
  expect(did).toEqual(['open https://example.org/', 'copy https://example.org/']);
});
