// Separates the names of people who are away from their reasons, which an export must be able to leave out.

import { looksLikeName, PARTICLES } from './names.ts';
import { anyOf } from './words.ts';

const BETWEEN_NAMES = new RegExp(`([,;]| ${anyOf('and')} | & )(?![^(]*\\))`);
/** In running text these are ordinary words, but here they belong to a name. */
const RARE_PARTICLE = /^(?:af|av|ben|binti|das|dem|den|do|e|ibn|las|los|vom|zur)$/;
/** Reasons that look like a name when they are capitalised. */
const USUAL_REASON =
  /\b(?:leave|sick(?:ness)?|ill(?:ness)?|unwell|covid|hospital|surgery|funeral|vacation|jury (?:service|duty)|treatment|appointment|therapy|rehab|krank|urlaub|malade|enferm[oa])$|^(?:\p{L}*(?:termin|urlaub|reise|therapie|krankheit|krankenhaus|elternzeit|mutterschutz)|\p{L}{5,}ung|reha|kur)$/iu;
const REASON_SIGN = /:| [-–—] /;

/**
 * One entry per person, in the form "Name - reason". `isList`: the line has its own label, so a single word behind a comma is
 * another name. In a column, "Bo Chan, Covid" gives a reason.
 */
export function splitAbsent(line: string, isList: boolean): readonly string[] {
  if (/[\t|]/.test(line)) return [line];
  const [first = '', ...rest] = line.trim().split(BETWEEN_NAMES);
  const entries = [withSign(first)];
  for (let at = 0; at < rest.length; at += 2) {
    const [glue = '', part = ''] = rest.slice(at, at + 2);
    const [last = '', next] = [entries.at(-1), withSign(part.trim())];
    if (next === '') continue;
    const isOneWordEnough =
      glue === ',' ? isList || !nameIn(last).includes(' ') : glue === ';' || !REASON_SIGN.test(last);
    const isReason =
      /^\p{Lu}/u.test(first) &&
      !next.includes('@') &&
      (!isOneWordEnough || /^[\p{Ll}\d]/u.test(next)) &&
      !looksLikeName(nameIn(next));
    if (isReason || USUAL_REASON.test(nameIn(next)))
      entries[entries.length - 1] += REASON_SIGN.test(last) ? glue + part : ` - ${part}`;
    else entries.push(next);
  }
  return entries;
}

export const isUsualReason = (words: string): boolean => USUAL_REASON.test(words);

export const nameIn = (entry: string): string => entry.split(/ ?[(<@]| [-–—] /, 1)[0] ?? '';

/** Puts a dash before a reason that follows a colon, or the name itself: "Di East is ill". */
function withSign(entry: string): string {
  const signed = entry.replace(/^([^(:]+?) ?: ?/, (all, name) =>
    REASON_SIGN.test(name) ? all : `${name} - `,
  );
  const words = nameIn(signed).split(' ');
  const end = words.findIndex(
    (word) => /^\p{Ll}[\p{Ll}'’]*$/u.test(word) && !PARTICLES.has(word) && !RARE_PARTICLE.test(word),
  );
  const name = words.slice(0, end).join(' ');
  return end > 0 ? `${name} -${signed.slice(name.length)}` : signed;
}
