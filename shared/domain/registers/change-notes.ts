// Releases up to 0.4 log a change in a review as a progress note, such as "Status: Done", and do not mark it as automatic.
// Such a note is recognised by its words, in its author's language.

import { isCalendarDate } from '../../text/rich-text-attrs.ts';

const REWORDED = /^(?:Reworded|Umformuliert|Reformulée|Reformulada)$/u;
const CHANGE =
  /^(?:Status|Statut|Estado|Due date|Fälligkeitsdatum|Date d’échéance|Fecha de vencimiento|Assigned to|Zuständig|Responsable|With|Mit|Avec|Con)\s?: (.+)$/u;
const VALUES: readonly string[] = [
  ...['Open', 'In progress', 'Done', 'Deferred', 'Cancelled', 'No date', 'nobody'],
  ...['Offen', 'In Arbeit', 'Erledigt', 'Vertagt', 'Gestrichen', 'Kein Datum', 'niemand'],
  ...['À faire', 'En cours', 'Terminée', 'Reportée', 'Annulée', 'Sans date', 'personne'],
  ...['Pendiente', 'En curso', 'Hecha', 'Aplazada', 'Cancelada', 'Sin fecha', 'nadie'],
];
/** An author whom the action item's meeting does not list is named at the end. */
const AUTHOR = / \(\p{Lu}\p{L}*(?:[ .'’-]+\p{Lu}\p{L}*)*\)$/u;

export function isChangeNote(text: string, names: readonly string[]): boolean {
  const isValue = (value: string): boolean =>
    VALUES.includes(value) || names.includes(value) || isCalendarDate(value);
  const parts = text.replace(AUTHOR, '').split('; ');
  return parts.every((part) => REWORDED.test(part) || CHANGE.exec(part)?.[1]?.split(', ').every(isValue));
}
