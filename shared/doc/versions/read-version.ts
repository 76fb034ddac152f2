import { readPlacedAnswers } from '../../domain/doubts/answers-schema.ts';
import type { MeetingId } from '../../domain/ids.ts';
import type { Publication } from '../../domain/meeting.ts';
import type { Approval } from '../../domain/versions/version-facts.ts';
import * as read from '../read-fields.ts';
import { isEntityId } from '../schema.ts';

const isId = (value: unknown): value is string => typeof value === 'string' && isEntityId(value);

/** The fields of a publication that it need not have. */
export function readVersionFields(get: (field: string) => unknown): Partial<Publication> {
  const [number, frozen, listed] = [read.whole(get('number')), get('frozen'), get('withheld')];
  const approval = readApproval(get('approval'));
  const answers = readPlacedAnswers(get('answers'));
  const withheld = Array.isArray(listed) ? listed.filter((entry) => typeof entry === 'string') : [];
  return {
    ...(number ? { number } : {}),
    ...(typeof frozen === 'string' && { frozen }),
    ...(withheld.length > 0 && { withheld }),
    ...(answers.length > 0 && { answers }),
    ...(approval && { approval }),
  };
}

function readApproval(value: unknown): Approval | null {
  const fields: Readonly<Record<string, unknown>> = Object(value);
  const [at, date] = [read.instant(fields.at), read.calendarDate(fields.date)];
  const meeting = isId(fields.meeting) ? (fields.meeting as MeetingId) : null;
  return at === null || date === null ? null : { at, by: read.text(fields.by), date, meeting };
}
