import { createStore, type StoreApi } from 'zustand';
import { setDisplayLanguage } from '../../shared/domain/calendar/region.ts';
import { isLanguage, type Language } from '../../shared/domain/language.ts';
import { type InterfaceLanguage, loadTranslator, matchLanguage } from '../../shared/i18n/load-translator.ts';
import { setTranslator } from '../../shared/i18n/translate.ts';
import { withIsolation } from './bidi.ts';

export interface LanguageState {
  /** The language on screen. */
  readonly language: InterfaceLanguage;
  /** The language that was asked for could not be loaded. */
  readonly failed: boolean;
}

export const languageStore: StoreApi<LanguageState> = createStore<LanguageState>(() => ({
  language: 'en',
  failed: false,
}));

let wanted: InterfaceLanguage = 'en';

/** Loads a language and switches to it; `null` follows the system. Never rejects: the app works in any language. */
export async function switchLanguage(choice: Language | null): Promise<void> {
  const language = choice ?? matchLanguage(navigator.languages);
  wanted = language;
  const translator = await loadTranslator(language, navigator.language).catch(console.warn);
  if (wanted !== language) return;
  if (!translator) return languageStore.setState({ failed: true });
  setTranslator(withIsolation(translator));
  // The pseudo-locale gets Greek dates, so that English ones stand out.
  setDisplayLanguage(isLanguage(language) ? language : 'el');
  document.documentElement.lang = language;
  languageStore.setState({ language, failed: false });
}
