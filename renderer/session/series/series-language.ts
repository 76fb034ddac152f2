// A new meeting has too few words to tell its language, so it inherits the language of its series' latest minutes.

import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { Language } from '../../../shared/domain/language.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { detectedLanguage, storedLanguage } from '../../../shared/publish/labels/meeting-language.ts';
import { listMeetings } from '../library/read-library.ts';
import type { SeriesServices } from './series-services.ts';

/** Each meeting is read from disk while the user waits. */
const MAX_READ = 2;

/** Minutes that store no language are expected to be in that of `model`, which the new meeting is made from. */
export async function languageOfMinutes(
  { library }: Pick<SeriesServices, 'library'>,
  series: MeetingId,
  model: MeetingRecord,
): Promise<Language | undefined> {
  const latest = (await listMeetings(library))
    .filter(({ seriesId, isHeld, deletedAt }) => seriesId === series && isHeld && deletedAt === null)
    .sort((a, b) => `${b.firstDay ?? ''} ${b.id}`.localeCompare(`${a.firstDay ?? ''} ${a.id}`, 'en'))
    .slice(0, MAX_READ);
  const stored: (Language | undefined)[] = [];
  for (const { id } of latest) {
    // A damaged meeting must not keep the next one from opening.
    const record = await library.read(id).catch(() => null);
    const detected = record && detectedLanguage(record, storedLanguage(record) ?? storedLanguage(model));
    if (detected) return detected;
    stored.push(record?.meta.language);
  }
  // A language that only one meeting has was chosen for that meeting alone.
  return stored[0] === stored[1] ? stored[0] : undefined;
}
