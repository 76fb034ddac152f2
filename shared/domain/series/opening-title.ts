// Recognises an item that opens a meeting by its title, in English, German, French and Spanish.

import { foldName } from '../people/person-search.ts';

const OPENINGS = new RegExp(
  `\\b(${[
    'welcom(e|ing)|opening|call(ed)? to order|rol[le] call|attendance|apologies|introductions?|intros?|check ?ins?',
    'ice ?breaker|administrivia|housekeeping|agenda|minutes|quorum',
    'begrussung|willkommen|eroffnung|ankommen|vorstellungsrunde|anwesenheit|beschlussfahigkeit|tagesordnung|protokolls?',
    'accueil|bienvenue|ouverture|tour de table|appel|ordre du jour|proces verbal|compte rendu',
    'bienvenida|apertura|saludos?|presentaciones|pase de lista|asistencia|orden del dia|acta',
  ].join('|')})\\b`,
  'g',
);
const FILLERS = new RegExp(
  `\\b(${[
    '[a-z]|[ivx]+|the|of|to|for|by|from|meeting|session|chair|remarks|round|new|members|all|absence',
    'approv(e|al)|adopt(ion)?|review|bash(ing)?|last|previous|week',
    'top|de[mnrs]|durch|sitzung|vorsitzenden?|feststellung|genehmigung|letzten',
    'de|du|l[ae]|seance|reunion|mot|presidente?|approbation|derniere|precedente',
    'del|sesion|palabras|aprobacion|lectura|anterior',
  ].join('|')})\\b`,
  'g',
);
const PARTS = /[,;:&/+(–—]|\s(?:-|and|und|et|y)\s/;

/** The title's first part must name nothing else: "Welcome and goals" opens a meeting, and "Opening hours" does not. */
export function readsAsOpening(title: string): boolean {
  const [first = ''] = foldName(title)
    .split(PARTS)
    .map((part) => part.replace(/\P{L}+/gu, ' '))
    .filter((part) => part.replace(FILLERS, '').trim() !== '');
  return first !== '' && first.replace(OPENINGS, '').replace(FILLERS, '').trim() === '';
}
