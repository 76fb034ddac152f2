import type { AttendancePhrases } from '../../domain/attendance/attendance-phrases.ts';
import type { Language } from '../../domain/language.ts';
import { TRANSLATIONS } from './translations.ts';

export type Label = keyof typeof TRANSLATIONS;
export type Translate = (label: Label, ...values: readonly (string | number)[]) => string;

const COLUMNS = { en: 0, de: 1, fr: 2, es: 3 } as const satisfies Record<Language, number>;

export const LOCALES: Readonly<Record<Language, string>> = {
  en: 'en-GB',
  de: 'de-DE',
  fr: 'fr-FR',
  es: 'es-ES',
};

const AMERICAN: Partial<Record<Label, string>> = { apologies: 'Excused' };

export function translator(language: Language, locale: string = LOCALES[language]): Translate {
  const local = locale === 'en-US' ? AMERICAN : {};
  return (label, ...values) =>
    (local[label] ?? TRANSLATIONS[label][COLUMNS[language]]).replace(/\{(\d)\}/g, (_, index) =>
      String(values[Number(index)] ?? ''),
    );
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
