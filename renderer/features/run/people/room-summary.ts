import type { Stretch } from '../../../../shared/domain/attendance/attendance.ts';
import { type ClockOf, timesWords } from '../../../../shared/domain/attendance/attendance-words.ts';
import type { Attended } from '../../../../shared/domain/attendance/attended.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { shownPhrases } from '../../../session/meeting/people/attendance-phrases.ts';

/** "14 present, Jonas from 10:40". If more than three missed part of the item, only two are named. */
export function roomWords(
  attended: readonly Attended[],
  within: readonly Stretch[],
  clock: ClockOf,
  nameOf: (name: string) => string,
): string {
  const there = attended.filter(({ part }) => part !== 'none');
  const partly = there.filter(({ part }) => part === 'part');
  const named = partly.length > 3 ? partly.slice(0, 2) : partly;
  const rest = partly.length - named.length;
  return [
    t('people.attended.count', { count: there.length }),
    ...named.map((one) => `${nameOf(one.person.name)} ${timesWords(one, within, clock, shownPhrases())}`),
    ...(rest > 0 ? [t('people.attended.othersPartly', { count: rest })] : []),
  ].join(', ');
}
