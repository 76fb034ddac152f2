import type { TimeFormat } from '../../../shared/domain/calendar/time-format.ts';
import type { Publication } from '../../../shared/domain/meeting.ts';
import { t } from '../../../shared/i18n/translate.ts';

/** Who published a version, and when. */
export function byline({ at, by }: Publication, times: TimeFormat): string {
  return t(by ? 'publish.publishedBy' : 'publish.publishedOn', {
    name: by,
    date: times.bare.date(at, 'long'),
    time: times.time(at),
  });
}
