// Quorum's own exports name the zone by its city below the title: "times in Phoenix, MST (UTC−7)".

import { zoneCity } from '../../../domain/calendar/zones.ts';
import type { TimeZone } from '../../../domain/time.ts';
import { textOf } from '../../tree/html-text.ts';
import type { Placed } from '../placed-part.ts';

const BEFORE_OFFSET = /^(.*?)(?:, [A-Z]{2,5})? \(UTC[+−]\d/;

/** `null` unless the subtitle names exactly one zone. */
export function printedZone(parts: readonly Placed[]): TimeZone | null {
  const lines = parts
    .slice(0, 3)
    .flatMap(({ part }) => (part.kind === 'text' ? textOf(part.nodes).slice(0, 400) : []));
  const label = lines.flatMap((line) => BEFORE_OFFSET.exec(line)?.[1] ?? [])[0];
  if (label === undefined) return null;
  const zones = [...Intl.supportedValuesOf('timeZone'), 'UTC'] as TimeZone[];
  const [zone, ...others] = new Set(zones.filter((each) => label.endsWith(` ${zoneCity(each)}`)));
  return zone && others.length === 0 ? zone : null;
}
