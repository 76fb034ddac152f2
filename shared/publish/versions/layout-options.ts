// The options that are stored with a version, so that everybody's copy of it looks like the publisher's.

import * as v from 'valibot';
import { REGION_OPTIONS } from '../../domain/calendar/region.ts';
import { isTimeZone } from '../../domain/calendar/zones.ts';
import { MAX_FOOTER, type PublishOptions } from '../publish-options.ts';

const flag = v.exactOptional(v.boolean());
const SWITCHES = [
  ...['summary', 'preparation', 'actualTimes', 'timesTable', 'dialIn'],
  ...['absenceReasons', 'attachments', 'proposals', 'approval', 'embed', 'roomCounts', 'placeholders'],
] as const;

const layoutSchema = v.object({
  ...v.entriesFromList(SWITCHES, flag),
  paper: v.exactOptional(v.picklist(REGION_OPTIONS.paper)),
  footer: v.exactOptional(v.pipe(v.string(), v.maxLength(MAX_FOOTER))),
  ownZone: v.exactOptional(v.pipe(v.string(), v.check(isTimeZone))),
  partOf: v.exactOptional(
    v.object({ itemNumbers: v.record(v.string(), v.pipe(v.string(), v.regex(/^[\d.]{1,40}$/))) }),
  ),
  region: v.optional(
    v.object({ clock: v.picklist(REGION_OPTIONS.clock), dateOrder: v.picklist(REGION_OPTIONS.dateOrder) }),
  ),
});

/** Those of `options` that a version keeps; none where they cannot be read. */
export function layoutOptions(options: unknown): Partial<PublishOptions> {
  return v.parse(v.fallback(layoutSchema, {}), options) as Partial<PublishOptions>;
}
