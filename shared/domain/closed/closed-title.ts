import type { Language } from '../language.ts';

/** What the open meeting stores in place of a closed item's title. */
export const CLOSED_TITLES: Readonly<Record<Language, string>> = {
  en: 'Closed session',
  de: 'Nichtöffentliche Sitzung',
  fr: 'Séance à huis clos',
  es: 'Sesión a puerta cerrada',
};

export function isClosedTitle(title: unknown): boolean {
  return Object.values<unknown>(CLOSED_TITLES).includes(title);
}
