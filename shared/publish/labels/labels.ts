import type { AttendancePhrases } from '../../domain/attendance/attendance-phrases.ts';
import { inLanguage, type Language, type Translations } from '../../domain/language.ts';
import { TRANSLATIONS } from './translations.ts';

export type Label = keyof typeof TRANSLATIONS;
export type Translate = (label: Label | Translations, ...values: readonly (string | number)[]) => string;

export const LOCALES: Readonly<Record<Language, string>> = {
  en: 'en-GB',
  de: 'de-DE',
  fr: 'fr-FR',
  es: 'es-ES',
};

const AMERICAN: Partial<Record<Label, string>> = { apologies: 'Excused' };

export function translator(language: Language, locale: string = LOCALES[language]): Translate {
  const local = locale === 'en-US' ? AMERICAN : {};
  const wordsOf = (label: Label | Translations): string =>
    typeof label === 'string' ? (local[label] ?? wordsOf(TRANSLATIONS[label])) : inLanguage(label, language);
  return (label, ...values) =>
    wordsOf(label).replace(/\{(\d)\}/g, (_, index) => String(values[Number(index)] ?? ''));
}

export function attendancePhrases(language: Language, locale: string = LOCALES[language]): AttendancePhrases {
  const t = translator(language);
  return {
    locale,
    offAndOn: t('offAndOn'),
    partly: t('partly'),
    and: t('and'),
    from: (time) => t('from', time),
    until: (time) => t('until', time),
    only: (days) => t('only', days),
    not: (day) => t('not', day),
    without: (names) => t('without', names),
    inRoom: (count) => t('inRoom', count),
    others: (count) => t('others', count),
  };
}
