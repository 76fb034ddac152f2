import type { SummaryPhrases } from '../../../../shared/domain/attendance/attendance-phrases.ts';
import { dateLocale } from '../../../../shared/domain/calendar/display.ts';
import { t } from '../../../../shared/i18n/translate.ts';

/** Attendance phrases in the interface language. */
export function shownPhrases(): SummaryPhrases {
  return {
    locale: dateLocale(),
    present: t('people.attended.present'),
    absent: t('people.attended.absent'),
    offAndOn: t('people.attended.offAndOn'),
    partly: t('people.attended.partly'),
    and: t('people.attended.and'),
    from: (time) => t('people.attended.from', { time }),
    until: (time) => t('people.attended.until', { time }),
    only: (days) => t('people.attended.only', { days }),
    not: (day) => t('people.attended.not', { day }),
    without: (names) => t('people.attended.without', { names }),
    inRoom: (count) => t('people.attended.count', { count }),
    others: (count) => t('people.others', { count }),
  };
}
