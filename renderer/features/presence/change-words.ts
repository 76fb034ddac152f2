import { t } from '../../../shared/i18n/translate.ts';
import { nameList } from '../../session/meeting/people/people-words.ts';

/** Names of the people who are here, by user. */
export type Names = ReadonlyMap<string, string>;

/** "Mara Okafor and Tomo Kimura joined. Leila Sato left."; '' when all are still here. */
export function changeWords(before: Names, now: Names): string {
  const only = (some: Names, others: Names) =>
    [...some].flatMap(([user, name]) => (others.has(user) ? [] : [name]));
  const [came, went] = [only(now, before), only(before, now)];
  // Whoever saw nobody before may be the one who has just come.
  const arrival = before.size === 0 ? 'share.presence.areHere' : 'share.presence.joined';
  const sentences = [
    came.length > 0 && t(arrival, { names: nameList(came), count: came.length }),
    went.length > 0 && t('share.presence.left', { names: nameList(went), count: went.length }),
  ];
  return sentences.filter(Boolean).join(' ');
}
