import { isLanguage, type Language } from '../domain/language.ts';
import { type Catalog, createTranslator, ENGLISH, type Translator } from './message.ts';

/** The customary tag of accented, lengthened English. */
const PSEUDO_LOCALE = 'en-XA';

export type InterfaceLanguage = Language | typeof PSEUDO_LOCALE;

const CATALOGS: Readonly<Record<Exclude<InterfaceLanguage, 'en'>, () => Promise<{ MESSAGES: Catalog }>>> = {
  de: () => import('./messages/de.ts'),
  fr: () => import('./messages/fr.ts'),
  es: () => import('./messages/es.ts'),
  [PSEUDO_LOCALE]: () => import('./pseudo-locale.ts'),
};

/** The first of the user's locales that has a catalog, or English. */
export function matchLanguage(locales: readonly string[]): InterfaceLanguage {
  if (locales[0] === PSEUDO_LOCALE) return PSEUDO_LOCALE;
  return locales.map((locale) => locale.toLowerCase().split(/[-_]/)[0]).find(isLanguage) ?? 'en';
}

export async function loadTranslator(language: InterfaceLanguage): Promise<Translator> {
  return language === 'en' ? ENGLISH : createTranslator(language, (await CATALOGS[language]()).MESSAGES);
}
