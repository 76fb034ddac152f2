import { isLanguage, type Language } from '../domain/language.ts';
import { type Catalog, createTranslator, ENGLISH, type Translator } from './message.ts';
import { MESSAGES } from './messages/en.ts';
import { AMERICAN_TERMS } from './messages/en-us.ts';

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

/** `locale` is the user's own, which decides between British and American terms. */
export async function loadTranslator(language: InterfaceLanguage, locale = ''): Promise<Translator> {
  if (language !== 'en') return createTranslator(language, (await CATALOGS[language]()).MESSAGES);
  return /^en(?:[-_]US)?$/i.test(locale)
    ? createTranslator('en', { ...MESSAGES, ...AMERICAN_TERMS })
    : ENGLISH;
}
