import { loadTranslator, matchLanguage } from '../../shared/i18n/load-translator.ts';
import { setTranslator } from '../../shared/i18n/translate.ts';

let wanted = '';

/** Sets the language of menus, dialogs and errors. Of overlapping calls the last one wins. */
export async function setShellLanguage(locale: string): Promise<void> {
  wanted = locale;
  const translator = await loadTranslator(matchLanguage([locale]));
  if (wanted === locale) setTranslator(translator);
}
