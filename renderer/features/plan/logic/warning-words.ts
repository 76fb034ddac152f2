// What a warning says, in one or two short sentences.

import { formatSlot } from '../../../../shared/domain/calendar/display.ts';
import type { DayFormat } from '../../../../shared/domain/calendar/time-format.ts';
import { shownTitle } from '../../../../shared/i18n/display-names.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import type { DayWarning } from './warning.ts';

export function warningWords(warning: DayWarning, format: DayFormat): string {
  switch (warning.kind) {
    case 'overlap': {
      const { sure, by, next, together } = warning;
      const ends = t('plan.warning.overlap', {
        sure,
        minutes: by,
        title: shownTitle(next),
        time: format.clock(warning.nextStart),
      });
      return together
        ? t('plan.warning.overbooked', {
            overlap: ends,
            planned: together.planned,
            available: together.available,
          })
        : ends;
    }
    case 'round':
      return t('plan.warning.round', { total: warning.slots, available: warning.available });
    case 'unread-length':
      return t('plan.warning.duration', { text: warning.text });
    case 'absent': {
      const { name, kind, apology } = warning.person;
      const reason = apology ?? '';
      const hasReason = reason !== '';
      if (kind === 'absent') return t('plan.warning.absent', { name, hasReason, reason });
      return t('plan.warning.apologies', { name, hasReason, reason });
    }
    case 'twice':
      return t('plan.warning.doubleBooked', {
        name: warning.person.name,
        title: shownTitle(warning.other),
        time: format.clock(warning.until),
      });
    case 'night':
      return t('plan.warning.night', {
        name: warning.person.name,
        time: formatSlot(warning.start, warning.end),
      });
  }
}
