import { formatClock, formatDate } from '../../../shared/domain/calendar/display.ts';
import { shownLanguage, t } from '../../../shared/i18n/translate.ts';
import type { Wording } from '../../../shared/text/wording.ts';
import { shownPhrases } from './people/attendance-phrases.ts';

/** The user's current language and formats. */
export const WORDING: Wording = {
  t,
  get language() {
    return shownLanguage();
  },
  date: (date) => formatDate(date, 'long'),
  clock: formatClock,
  attendance: shownPhrases,
};
