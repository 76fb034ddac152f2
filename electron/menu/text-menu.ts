// The menu at the pointer or the caret, for texts and links: Electron has none of its own. What the page has menus for, it
// shows itself.

import type { ContextMenuParams, WebContents } from 'electron';
import { t } from '../../shared/i18n/translate.ts';
import { isAppUrl } from '../security/app-origin.ts';
import { type Item, role, SEPARATOR } from './menu-items.ts';

export interface TextMenuEffects {
  /** Puts this in the place of the misspelt word. */
  correct(word: string): void;
  /** Spelt so from now on, in all meetings. */
  learn(word: string): void;
  copyText(text: string): void;
  openOutside(url: string): void;
}

type Asked = Pick<
  ContextMenuParams,
  'isEditable' | 'selectionText' | 'linkURL' | 'misspelledWord' | 'dictionarySuggestions' | 'editFlags'
>;

/** Groups of items with a line between them; without any there is nothing to offer. */
export function textMenu(asked: Asked, effects: TextMenuEffects): Item[] {
  const { misspelledWord: word, linkURL, editFlags } = asked;
  const isLink = linkURL !== '' && !isAppUrl(linkURL);
  const corrections = asked.dictionarySuggestions.map((suggestion) => ({
    label: suggestion,
    click: () => effects.correct(suggestion),
  }));
  const groups: Item[][] = [
    word === ''
      ? []
      : [
          ...(corrections.length > 0
            ? corrections
            : [{ label: t('desktop.menu.noSuggestions'), enabled: false }]),
          { label: t('desktop.menu.addToDictionary'), click: () => effects.learn(word) },
        ],
    isLink
      ? [
          { label: t('desktop.menu.openLink'), click: () => effects.openOutside(linkURL) },
          { label: t('desktop.menu.copyLink'), click: () => effects.copyText(linkURL) },
        ]
      : [],
    asked.isEditable
      ? [
          role('cut', { enabled: editFlags.canCut }),
          role('copy', { enabled: editFlags.canCopy }),
          role('paste', { enabled: editFlags.canPaste }),
          role('pasteAndMatchStyle', { enabled: editFlags.canPaste }),
          role('selectAll'),
        ]
      : asked.selectionText.trim() === ''
        ? []
        : [role('copy')],
  ];
  return groups
    .filter((group) => group.length > 0)
    .flatMap((group, index) => (index === 0 ? group : [SEPARATOR, ...group]));
}

/** `show` opens a menu at a place of the page: where the pointer is, or by keyboard the caret. */
export function offerTextMenu(
  contents: WebContents,
  {
    show,
    ...effects
  }: Pick<TextMenuEffects, 'copyText' | 'openOutside'> & {
    show(items: Item[], at: { x: number; y: number }): void;
  },
): void {
  contents.on('context-menu', (_event, asked) => {
    const items = textMenu(asked, {
      ...effects,
      correct: (word) => contents.replaceMisspelling(word),
      learn: (word) => contents.session.addWordToSpellCheckerDictionary(word),
    });
    if (items.length > 0) show(items, { x: asked.x, y: asked.y });
  });
}
