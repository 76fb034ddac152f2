import type { JoinWay } from '../../../../shared/domain/meeting.ts';
import { safeHref } from '../../../../shared/text/safe-href.ts';

/** A longer location is a sentence, and is read in the details. */
const LONGEST_PLACE = 40;

/** `null` for all but a link that is safe to open. */
export function joinHref({ kind, value }: JoinWay): string | null {
  if (kind !== 'link' || value === '') return null;
  return safeHref(/^[a-z][a-z0-9+.-]*:/i.test(value) ? value : `https://${value}`);
}

/** What one line can say of the ways to join: the first link, and the first location if it is short. */
export function joinSummary(ways: readonly JoinWay[]): {
  readonly href: string | null;
  readonly place: string;
} {
  const place = ways.find(({ kind }) => kind === 'place')?.value ?? '';
  return {
    href: ways.map(joinHref).find((href) => href !== null) ?? null,
    place: place.length > LONGEST_PLACE ? '' : place,
  };
}
