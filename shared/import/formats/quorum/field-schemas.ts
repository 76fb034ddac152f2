// The values that the parts of a meeting's JSON have in common.

import * as v from 'valibot';
import { isTimeZone } from '../../../domain/calendar/zones.ts';
import { parseRecurrence } from '../../../domain/series/recurrence.ts';
import { isCalendarDate } from '../../../text/rich-text-attrs.ts';

export const MOST_ENTRIES = 20_000;

export const text = v.pipe(v.string(), v.maxLength(200_000));
export const id = v.pipe(v.string(), v.regex(/^[A-Za-z0-9_-]{1,128}$/, 'invalid ID'));
export const date = v.pipe(
  v.string(),
  v.check((value) => isCalendarDate(value), 'invalid date'),
);
export const zone = v.nullable(v.pipe(v.string(), v.check(isTimeZone, 'unknown time zone')));
export const repeat = v.pipe(
  v.string(),
  v.check((rule) => parseRecurrence(rule) !== null, 'invalid recurrence rule'),
);
