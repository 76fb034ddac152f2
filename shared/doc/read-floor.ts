import type * as Y from 'yjs';
import { type Attendance, readAttendance } from '../domain/attendance/attendance.ts';
import { timesOfItem } from '../domain/attendance/room-words.ts';
import { type Around, floorInside } from '../domain/closed/outside.ts';
import type { Meeting } from '../domain/meeting.ts';
import { agendaItems } from '../domain/plan/find-item.ts';
import { deriveRun } from '../domain/run/run-state.ts';
import type { Instant } from '../domain/time.ts';
import { type Floor, lastMomentOf } from '../domain/voting/quorum.ts';
import { isVote, type MotionResult } from '../domain/voting/result.ts';
import { lineAttrs, linesWithId } from '../text/crdt/lines.ts';
import type { MotionNode } from '../text/rich-text.ts';
import type { Entity } from './schema.ts';
import { allTexts, itemText } from './texts.ts';

/** What a vote in `text` is taken under. */
export function readFloor(doc: Y.Doc, meeting: Around, text: Y.XmlFragment): Floor {
  const attendance = readAttendance(meeting, deriveRun(meeting.run).stays);
  const at = momentOfVote(doc, meeting, attendance, text);
  return floorInside(meeting.meta, meeting.people, attendance, at, meeting.outside);
}

/** `null` for now. A vote that is written up after its item ended belongs to that end. */
export function momentOfVote(
  doc: Y.Doc,
  meeting: Meeting,
  attendance: Attendance,
  text: Y.XmlFragment,
): Instant | null {
  const item = agendaItems(meeting.days).find(({ id }) =>
    (['minutes', 'prep'] as const).some((field) => itemText(doc, id, field) === text),
  );
  const times = item ? timesOfItem(attendance, item) : [];
  return lastMomentOf(times.length > 0 ? times : attendance.sittings);
}

export interface StoredVote {
  readonly entity: Entity;
  readonly ref: ReturnType<typeof linesWithId>[number];
  readonly result: MotionResult;
}

/** The motions and amendments that have been voted on. */
export function readVotes(doc: Y.Doc): readonly StoredVote[] {
  return allTexts(doc).flatMap(({ entity, text }) =>
    linesWithId(text).flatMap((ref) => {
      const result = ref.line.fields.type === 'motion' && (lineAttrs(ref.line) as MotionNode['attrs']).result;
      return result && isVote(result) ? { entity, ref, result } : [];
    }),
  );
}

export const countVotes = (doc: Y.Doc): number => readVotes(doc).length;
