// Looks over the people of a result for those who are none: a job title, an organisation or a piece of a sentence.

import type { MeetingRecord } from '../../domain/meeting.ts';
import { ORGANISATION, PARTICLES, ROLE } from '../../grammar/names.ts';
import type { ReportDraft, WrittenLine } from './fidelity-report.ts';

const NO_PERSON =
  / (?:Director|Manager|Officer|Lead|Chair|Secretary|Engineer|Consultant|Coordinator|Representatives?|Cent(?:er|re)|Institute|Labs?|Team|Group|Committee|Project|Board)$|^(?:Contact|Ask|Email|Call|Send|Check|Update|Review|Discuss|Add|Create) /;

/** "Ann spoke", unless the document writes its names in small letters. */
const endsInWord = (name: string): boolean =>
  / \p{Ll}{3,}$/u.test(name) && !PARTICLES.has(name.split(' ').at(-1) ?? '');

export function comparePeople(
  { people }: MeetingRecord,
  source: readonly WrittenLine[],
  report: ReportDraft,
): void {
  const { findings } = report.finish();
  const said = new Set(findings.flatMap(({ reason, text }) => (reason.key.endsWith('oddName') ? text : [])));
  const isCapitalised = people.filter(({ name }) => /^\p{Lu}/u.test(name)).length * 2 > people.length;
  for (const { name } of people.slice(0, 200)) {
    const isOdd =
      (!ROLE.test(name) && NO_PERSON.test(name)) ||
      ORGANISATION.test(name) ||
      (isCapitalised && endsInWord(name));
    if (!isOdd || said.has(name)) continue;
    const line = source.find(({ text }) => text.includes(name))?.line ?? null;
    report.find('structure', line, name, { key: 'import.finding.oddName' });
  }
}
