import { currentRegion, displayLanguage } from '../../../shared/domain/calendar/region.ts';
import { isLanguage } from '../../../shared/domain/language.ts';
import type { TimeZone } from '../../../shared/domain/time.ts';
import type { PublishOptions } from '../../../shared/publish/publish-options.ts';

/** What a copy takes from this user's settings. */
export function readerOptions(ownZone: TimeZone): Partial<PublishOptions> {
  const { clock, dateOrder } = currentRegion();
  const language = displayLanguage();
  return { ownZone, region: { clock, dateOrder }, fallbackLanguage: isLanguage(language) ? language : 'en' };
}
