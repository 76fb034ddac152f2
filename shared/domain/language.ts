/** The languages that exports have labels for. */
export const LANGUAGES = ['en', 'de', 'fr', 'es'] as const;
export type Language = (typeof LANGUAGES)[number];

export const LANGUAGE_NAMES: Readonly<Record<Language, string>> = {
  en: 'English',
  de: 'Deutsch',
  fr: 'Français',
  es: 'Español',
};

export function isLanguage(value: unknown): value is Language {
  return LANGUAGES.some((language) => language === value);
}

export type Translations = readonly [en: string, de: string, fr: string, es: string];

const COLUMNS = { en: 0, de: 1, fr: 2, es: 3 } as const satisfies Record<Language, number>;

export const inLanguage = (words: Translations, language: Language): string => words[COLUMNS[language]];
