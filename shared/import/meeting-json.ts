// Reads the written form of a whole meeting (docs/formats.md). Nothing in the file is trusted: what comes out has
// the shape of the types, its texts pass the schema, and references to what is not there are left out.

import * as v from 'valibot';
import { fail, ok, type Result } from '../base/result.ts';
import { asAnswers, unplaceAnswers } from '../domain/doubts/answers.ts';
import { MEETING_JSON_VERSION } from '../domain/files/format-numbers.ts';
import { withAgreedValues } from '../domain/follow-up/current-values.ts';
import type { MeetingRecord } from '../domain/meeting.ts';
import { meetingSchema } from './formats/quorum/meeting-schema.ts';
import { withoutDangling } from './formats/quorum/without-dangling.ts';
import { type ImportProblem, overLimit, refuse } from './import-problem.ts';

/** Opens the block of data in a web page that Quorum wrote. */
export const MEETING_IN_PAGE = '<script type="application/json" id="quorum-meeting">';

const FORMAT = 'quorum.meeting';
/** A parsed value takes up to 100 bytes, however short it is written. */
const MOST_VALUES = 3_000_000;

export function readMeetingJson(text: string): Result<MeetingRecord, ImportProblem> {
  const parsed = parseJson(text);
  if (!parsed.ok) return parsed;
  const file = parsed.value;
  if (typeof file !== 'object' || file === null || !('format' in file) || file.format !== FORMAT)
    return refuse('no-meeting', 'import.error.notMeetingJson');
  const version = 'version' in file ? file.version : undefined;
  if (typeof version !== 'number' || !Number.isInteger(version) || version < 1)
    return damaged('version', 'is missing');
  if (version > MEETING_JSON_VERSION)
    return refuse('newer-version', 'import.error.newerVersion', { version, supported: MEETING_JSON_VERSION });
  const checked = v.safeParse(meetingSchema, file, { abortEarly: true });
  if (checked.success) {
    const { answers, ...fields } = checked.output;
    // The schema is the types field by field; brands exist for the compiler only.
    const record = fields as unknown as MeetingRecord;
    return ok(
      withoutDangling(withAgreedValues({ ...record, ...asAnswers(unplaceAnswers(record, answers)) })),
    );
  }
  const [issue] = checked.issues;
  return damaged(v.getDotPath(issue) ?? '$', issue.message);
}

function parseJson(text: string): Result<unknown, ImportProblem> {
  if (countValues(text) > MOST_VALUES) return fail(overLimit('values', MOST_VALUES));
  try {
    return ok(JSON.parse(text));
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return refuse('damaged', 'import.error.invalidJson', { detail: error.message.slice(0, 120) });
  }
}

function countValues(json: string): number {
  let [count, isQuoted] = [0, false];
  for (let at = 0; at < json.length && count <= MOST_VALUES; at += 1) {
    const character = json[at];
    if (character === '\\') at += 1;
    else if (character === '"') isQuoted = !isQuoted;
    else if (!isQuoted && (character === ',' || character === '[' || character === '{')) count += 1;
  }
  return count;
}

/** `detail` is a validator's diagnostic for whoever edits the JSON, and is not translated. */
function damaged(path: string, detail: string): Result<never, ImportProblem> {
  return refuse('damaged', 'import.error.invalidField', { path, detail });
}
