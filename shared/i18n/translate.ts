// The interface language of this window or process. It can change, so never call these while a module loads.
import { isLanguage, type Language } from '../domain/language.ts';
import {
  ENGLISH,
  type Message,
  type MessageKey,
  type MessageValues,
  type Translator,
  UserError,
} from './message.ts';

let current = ENGLISH;

export function currentTranslator(): Translator {
  return current;
}

export function shownLanguage(): Language {
  const language = currentTranslator().locale.slice(0, 2);
  return isLanguage(language) ? language : 'en';
}

export function setTranslator(translator: Translator): void {
  current = translator;
}

export function t(key: MessageKey, values?: MessageValues): string {
  return current.format(key, values);
}

export function translate({ key, values }: Message): string {
  return current.format(key, values);
}

/** Errors of the system or a library keep their own words. */
export function errorText(error: unknown): string {
  if (error instanceof UserError) return translate(error.reason);
  return error instanceof Error ? error.message : String(error);
}

/** The English messages use no serial comma, and the pseudo-locale no plain letters. */
const LIST_LOCALES: Readonly<Record<string, string>> = { en: 'en-GB', 'en-XA': 'el' };

/** "Ada, Ben and Cy". */
export function formatList(items: readonly string[], type: Intl.ListFormatType = 'conjunction'): string {
  return new Intl.ListFormat(LIST_LOCALES[current.locale] ?? current.locale, { type }).format(items);
}

export function formatNumber(value: number, options?: Intl.NumberFormatOptions): string {
  return value.toLocaleString(current.locale, options);
}
