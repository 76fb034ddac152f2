// What was copied into later meetings before it was marked confidential (RULES.md, D130). Copies keep their ids.

import type { MeetingId } from '../ids.ts';
import type { MeetingRegister } from '../registers/register-lines.ts';
import type { CalendarDate } from '../time.ts';
import { isDerivedId, nextMeetingId } from './next-id.ts';

export interface LateMark {
  readonly meeting: MeetingId;
  /** The item, proposal, day or block that is the copy, or holds it. */
  readonly holder: string;
  /** The original was public in `before`. */
  readonly isNew: boolean;
}

interface Part {
  readonly id: string;
  readonly confidential?: boolean;
  /** Only on a line of a text. */
  readonly item?: string;
}

interface Place {
  readonly of: MeetingRegister;
  readonly part: Part;
}

function partsOf({ template, topics = [], actions, remarks }: MeetingRegister): readonly Part[] {
  return template ? [] : [...topics, ...actions, ...remarks];
}

/**
 * The public copies of what is confidential in the meeting before. In a meeting that is past, only lines that were written
 * in a confidential item count: a standing item has its own content each week.
 */
export function lateMarks(
  before: readonly MeetingRegister[],
  after: readonly MeetingRegister[],
  today: CalendarDate,
): readonly LateMark[] {
  const copies = new Map<string, Place[]>();
  for (const of of after) for (const part of partsOf(of)) if (part.confidential) copies.set(part.id, []);
  if (copies.size === 0) return [];
  for (const of of after.toSorted(byDate))
    for (const part of partsOf(of)) copies.get(part.id)?.push({ of, part });
  const wasPublic = ({ of, part }: Place): boolean =>
    before.some(
      (old) => old.meeting === of.meeting && partsOf(old).some((o) => o.id === part.id && !o.confidential),
    );
  return [...copies.values()].flatMap((places) => {
    const isLine = places[0]?.part.item !== undefined;
    const wasWrittenInSecret = isLine && places[0]?.part.confidential;
    return places.flatMap(({ of, part }, index) => {
      if (part.confidential || ((of.firstDay ?? today) < today && !wasWrittenInSecret)) return [];
      const source = places
        .slice(0, index)
        .findLast((other) => byDate(other.of, of) < 0 && (isLine || isPlannedFrom(other.of, of)));
      return source?.part.confidential
        ? [{ meeting: of.meeting, holder: part.item ?? part.id, isNew: wasPublic(source) }]
        : [];
    });
  });
}

/** The next meeting may be on the same day. */
function byDate(a: MeetingRegister, b: MeetingRegister): number {
  return (
    (a.firstDay ?? '').localeCompare(b.firstDay ?? '') ||
    Number(a.meeting === nextMeetingId(b.meeting)) - Number(b.meeting === nextMeetingId(a.meeting))
  );
}

/** Meetings that were made from one template have the same item ids too. */
function isPlannedFrom(earlier: MeetingRegister, { meeting, series }: MeetingRegister): boolean {
  return (
    (isDerivedId(meeting) && series !== '' && series === earlier.series) ||
    meeting === nextMeetingId(earlier.meeting)
  );
}
