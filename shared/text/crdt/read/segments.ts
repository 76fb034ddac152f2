// Cuts a strand into segments at its split markers.

import type { Fields } from '../../flatten.ts';
import { isVisible, LOST, type Overlap, offsetOf, REJOINED, type Segment, type Span } from '../model.ts';

/** A marker is named after the character behind it, so two people who split at one place make one split. */
export function toSegments(
  strand: string,
  spans: readonly Span[],
  overlaps: readonly Overlap[],
  fieldsOf: (marker: string) => Pick<Segment, 'fields' | 'writers' | 'conflicts'>,
): Segment[] {
  const segments: Segment[] = [];
  const markers = new Map<string, Span[]>();
  for (const span of spans)
    if (span.marker && !markers.get(span.marker)?.push(span)) markers.set(span.marker, [span]);
  let marker: Span | null = null;
  let own: Span[] = [];
  const close = (next: string): void => {
    const name = marker?.marker ?? '';
    const id = marker ? `${strand}/${name}` : strand;
    const { fields, writers, conflicts } = fieldsOf(name);
    const begun = overlaps.filter(({ shown, chars }) => {
      const first = [...shown, ...chars].find(
        (char) => !char.marker && (!char.ghost || (shown.includes(char) && char.text[0] !== LOST)),
      );
      return first && offsetOf(own, first) >= 0;
    });
    const isEmpty = !own.some(isVisible);
    const joined = marker ? joinOf(id, fields, markers.get(name) ?? []) : fields;
    segments.push({
      id,
      end: `${strand}/${next}`,
      strand,
      marker,
      fields: joined,
      writers,
      conflicts,
      overlaps: begun,
      spans: own,
      isEmpty,
    });
  };
  for (const span of spans) {
    if (!span.marker) {
      if (!span.ghost || isVisible(span)) own.push(span);
    } else if (span === (markers.get(span.marker)?.find(isVisible) ?? markers.get(span.marker)?.[0])) {
      close(span.marker);
      [marker, own] = [span, []];
    }
  }
  close('');
  return segments;
}

/** A segment's id is also the end of the one before it, which it continues where its marker is hidden. */
function joinOf(id: string, fields: Fields, markers: readonly Span[]): Fields {
  if (markers.some(isVisible)) return fields.join === id && !fields.seam ? { ...fields, join: null } : fields;
  const isOld = markers.some(({ hiddenBy }) => hiddenBy.some(({ key }) => key === 'join'));
  return { ...fields, join: id, seam: isOld ? null : REJOINED };
}
