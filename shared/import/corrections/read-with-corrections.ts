// A reading for the review, in three steps: each line gets a role, the user's corrections override some of those, and the meeting
// is built. The layout of a page is found without the corrections, so one line's correction does not reach its neighbours.

import type { CalendarDate } from '../../domain/time.ts';
import { type Correcting, type ImportedMeeting, readMeetings } from '../read-meetings.ts';
import { datesOf } from '../recognise/dates/read-dates.ts';
import type { ImportOptions } from '../recognise/read-record.ts';
import type { Origin } from '../report/fidelity-report.ts';
import type { LineRoles } from '../tree/line-ids.ts';
import type { Page } from '../tree/page.ts';
import { type Correction, selectLines } from './corrections.ts';
import { type CorrectedLine, linesWithKinds, rolesOf } from './line-roles.ts';
import { type MarkedLine, overrideLines } from './override-lines.ts';
import { onFirstLines, repeatsIn } from './repeats.ts';
import { numberLines } from './source-lines.ts';
import { withTypedChanges } from './typed/typed-changes.ts';

export function readWithCorrections(
  pages: readonly Page[],
  name: string,
  options: ImportOptions,
): { meetings: ImportedMeeting[]; lines: CorrectedLine[] } {
  const all = options.corrections ?? [];
  const corrections = all.filter(({ values }) => values.length > 0);
  const source = numberLines(pages);
  const read = (correcting?: Omit<Correcting, 'sheet'>) => {
    const origins: Origin[] = [];
    const meetings = source.pages.flatMap((page, sheet) =>
      readMeetings(page, name, options, origins, correcting && { ...correcting, sheet }),
    );
    return { meetings, origins };
  };
  const finish = ({ meetings, origins }: ReturnType<typeof read>, marked: readonly MarkedLine[]) => {
    const findings = meetings.flatMap(({ report }) => report.findings);
    const lines = linesWithKinds(marked, origins, findings);
    return { meetings: withTypedChanges(meetings, all, lines, options), lines };
  };
  if (corrections.length === 0)
    return finish(
      read(),
      source.lines.map((line) => ({ ...line, roles: [], parts: [] })),
    );

  // Where the meetings of a file begin is the one guess that a correction changes for other lines too.
  const guessed = read({ overrides: overrideLines(source, corrections, new Map()) });
  const roles = rolesOf(guessed.origins);
  const repeats = repeatsIn(guessed.origins, source.lines);
  const overrides = overrideLines(
    source,
    corrections.map((one) => onFirstLines(one, repeats)),
    roles,
    repeats,
  );
  const keptDate = dateToKeep(guessed.meetings, overrides.lines, corrections, roles);
  return finish(read({ overrides, roles, keptDate }), overrides.lines);
}

/** It goes with a line that was nothing but the date and is now text, and may give way to the date in a new title. */
function dateToKeep(
  [only, second]: readonly ImportedMeeting[],
  lines: readonly MarkedLine[],
  corrections: readonly Correction[],
  roles: LineRoles,
): CalendarDate | null | undefined {
  const more = new Set(corrections.flatMap((one) => (one.role === 'text' ? [] : selectLines(one, lines))));
  const isMeant = (line: MarkedLine): boolean =>
    line.roles.includes('title')
      ? datesOf(line.text).first !== null
      : line.roles.includes('text') &&
        !more.has(line) &&
        roles
          .get(line.id)
          ?.filter((kind) => kind !== 'text')
          .join() === 'date';
  if (!only || second || lines.some(isMeant)) return undefined;
  return only.record.days[0]?.undated ? null : only.record.days[0]?.date;
}
