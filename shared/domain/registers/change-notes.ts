// A review logs each change as a progress note, such as "Status: Done", in its author's language. Minutes leave these out,
// because the action item's line says the same. The notes are stored, so no wording may be removed here.

import type { ActionStatus } from '../../text/rich-text.ts';
import { isCalendarDate, STATUSES } from '../../text/rich-text-attrs.ts';

/** Stands between the former value and the new one. Releases up to 0.4 wrote only the new one. */
export const ARROW = ' → ';

const REWORDED = /^(?:Reworded|Umformuliert|Reformulée|Reformulada)$/u;
const LABELS = {
  status: /^(?:Status|Statut|Estado)\s?: /u,
  due: /^(?:Due date|Fälligkeitsdatum|Date d’échéance|Fecha de vencimiento)\s?: /u,
  assignees: /^(?:Assigned to|Zuständig|Responsable)\s?: /u,
  helpers: /^(?:With|Mit|Avec|Con)\s?: /u,
};
/** Each language's values begin with the statuses, in the order of `STATUSES`. */
const PER_LANGUAGE = 7;
const VALUES: readonly string[] = [
  ...['Open', 'In progress', 'Done', 'Deferred', 'Cancelled', 'No date', 'nobody'],
  ...['Offen', 'In Arbeit', 'Erledigt', 'Vertagt', 'Gestrichen', 'Kein Datum', 'niemand'],
  ...['À faire', 'En cours', 'Terminée', 'Reportée', 'Annulée', 'Sans date', 'personne'],
  ...['Pendiente', 'En curso', 'Hecha', 'Aplazada', 'Cancelada', 'Sin fecha', 'nadie'],
];
/** An author whom the action item's meeting does not list is named at the end. */
const AUTHOR = / \(\p{Lu}(?:[\p{L} .'’-]*[ .'’-]\p{Lu})?\p{L}*\)$/u;
const BRACKETS = / \([^()]*\)$/u;

/** The values that a note gives a field: the former one, if recorded, and the new one. */
export function valuesIn(text: string, field: 'status' | 'due' | 'assignees' | 'helpers'): readonly string[] {
  const parts = text.replace(BRACKETS, '').split('; ');
  const part = parts.find((each) => LABELS[field].test(each));
  return part?.replace(LABELS[field], '').split(ARROW) ?? [];
}

/** "No date" or "nobody". */
export function isNone(value: string): boolean {
  return VALUES.indexOf(value) % PER_LANGUAGE >= STATUSES.length;
}

/** The status that a note replaced, which it names unless that was Open. `null` for any other note. */
export function statusBefore(text: string): ActionStatus | null {
  const statuses = valuesIn(text, 'status').map((value) => STATUSES[VALUES.indexOf(value) % PER_LANGUAGE]);
  return statuses.length > 0 && statuses.every(Boolean) ? (statuses.at(-2) ?? 'open') : null;
}

/** Splits a list at its commas, except for those in a known name such as "Lee, Sam". */
export function namesIn(list: string, known: readonly string[]): readonly string[] {
  const names: string[] = [];
  const withCommas = known.filter((name) => name.includes(', '));
  for (let rest = isNone(list) ? '' : `${list}, `; rest !== ''; ) {
    const name = withCommas.find((each) => rest.startsWith(`${each}, `)) ?? rest.slice(0, rest.indexOf(', '));
    names.push(name);
    rest = rest.slice(name.length + 2);
  }
  return names;
}

export function isChangeNote(text: string, names: readonly string[]): boolean {
  const isValue = (value: string): boolean =>
    VALUES.includes(value) ||
    isCalendarDate(value) ||
    namesIn(value, names).every((name) => names.includes(name));
  const isChange = (part: string): boolean =>
    Object.values(LABELS).some(
      (label) => label.test(part) && part.replace(label, '').split(ARROW).every(isValue),
    );
  // Without an arrow, the brackets may hold somebody's own remark: "Status: Done (mostly)".
  return [text, text.replace(text.includes(ARROW) ? BRACKETS : AUTHOR, '')].some((note) =>
    note.split('; ').every((part) => REWORDED.test(part) || isChange(part)),
  );
}

/** An older release changed the due date or the people, and did not record what they were. */
export function lacksFormerValue(text: string, names: readonly string[]): boolean {
  const fields = ['due', 'assignees', 'helpers'] as const;
  return fields.some((field) => valuesIn(text, field).length === 1) && isChangeNote(text, names);
}
