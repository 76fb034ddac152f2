/** Words that announce a passcode of any shape. */
export const PASSCODE_LABEL =
  'pass(?:code|word|wort)|pwd|pin|kenn(?:code|wort)|access code|mot de passe|contraseña';

/** A telephone number counts at the head of a line or after a word for joining, and not as part of an address. */
const DIAL_IN =
  /\b(?:pass(?:code|word)|pin|(?:meeting|conference|besprechungs)[ -]id|access code|host[ -]?(?:key|code)|kenncode) ?[:#]|[?&]pwd=|\d,,+\d{4}|(?:^(?!t[eé]l|fax).{0,25}|\b(?:dial|call|join|einw[aä]hl).{0,80})\+\d[\d ()-]{8}/i;

const JOINING =
  'dial(?:l?ed|l?ing)?[ -]?in|call-in|einwahl|join by (?:tele)?phone|(?:conference|audio|phone) (?:line|bridge)|tele(?:fon)?[kc]onferen(?:z|ce)|telko|pont téléphonique|accès téléphonique|acceso telefónico';
const NUMBERS_LABEL = new RegExp(
  String.raw`\b(?:${JOINING})(?:[^:\n]{0,20}:|(?: ?numbers?|nummer)?(?: (?:is|on|at|via|unter|über))? (?=[+(\d]))`,
  'i',
);
/** A phone number with a country code, with a leading zero, or in the North American form. */
const PHONE = String.raw`(?:\+\d[\d \u00a0().-]{6,20}\d|(?<![\w.,/-])(?:\(?0\d(?:[ \u00a0).-]{0,2}\d){7,13}|(?:1[ -])?\(?\d{3}\)?[ .-]\d{3}[.-]\d{4}))`;
const NUMBER = new RegExp(String.raw`(?!\d\d\.\d\d\.\d{4})${PHONE}`, 'g');

const OF_CALL =
  'access|conference|meeting|participants?|attendee|guest|host|leader|moderator|room|dial-in|pass|pin|zugangs|konferenz|teilnehmer|einwahl|kenn|raum';
const CODE_WORD = String.raw`(?:(?:(?:${OF_CALL})[ -]?)?(?:code|pin|id)|(?:meeting|conference|konferenz|raum) ?(?:number|nummer|no\.)|c[oó]digo|clave)(?: (?:d['’]accès|de (?:acceso|(?:la )?(?:r[eé]uni[oó]n|conf[eé]renc(?:e|ia)))|participant|secret))?`;
const BETWEEN = String.raw`(?: \([^()\n]{1,25}\))?(?:[\s,;.(/|·–—-]|\b(?:and|then|enter|use|using|with|the|und|dann|mit|dem|der|et|puis|avec|le|y|con|el)\b){1,12}`;
const DIGITS = String.raw`\d(?:[ \u00a0-]?\d){3,15}(?![\w/]|[.:]\d)#?`;
const CODE = String.raw`${CODE_WORD}(?: is| ist)?[ \u00a0]?[:#]? ?${DIGITS}`;
/** A number and the codes to enter after it, as in "+44 20 7946 0958, code 552 901 77". A "sort code" or an "order ID" is none. */
export const NUMBER_WITH_CODE: RegExp = new RegExp(
  String.raw`${PHONE}(?:${BETWEEN}(?:or |oder |ou |o )?${PHONE}){0,4}(?:${BETWEEN}(?:${CODE}|\d(?: ?\d){3,15} ?#)){1,3}`,
  'giu',
);
/** The numbers and codes in a match of `NUMBER_WITH_CODE`. */
export const DIALLED: RegExp = /(?:\+|\((?=\d))?\d(?:(?:[ \u00a0().-]|\) | \()?\d){3,}(?: ?#)?/g;

type NumberLines = readonly (readonly [line: string, numbers: readonly string[]])[];

const ANY_PHONE = new RegExp(PHONE);
/**
 * An open meeting is searched every few seconds. Each time, the browser would compile `NUMBER_WITH_CODE` anew, which holds up a
 * key by 50 ms or more. Few texts have a phone number, and those rarely change.
 */
const searched = new Map<string, NumberLines>();
const MAX_SEARCHED = 50;

/** The lines of a number whose code is in the next paragraph, each with its part. */
export function codedNumbers(text: string): NumberLines {
  if (!ANY_PHONE.test(text)) return [];
  const lines = searched.get(text) ?? findCodedNumbers(text);
  if (searched.size >= MAX_SEARCHED) searched.clear();
  searched.set(text, lines);
  return lines;
}

function findCodedNumbers(text: string): NumberLines {
  return [...text.matchAll(NUMBER_WITH_CODE)].flatMap(({ index, 0: match }) => {
    const start = text.lastIndexOf('\n', index) + 1;
    const lines = text.slice(start).split('\n');
    // A number that ends a sentence has nothing to do with the next paragraph.
    const isInSentence = / \p{L}+ \p{L}+ $/u.test(text.slice(Math.max(start, index - 60), index));
    if (!match.includes('\n') || isInSentence) return [];
    return match.split('\n').flatMap((part, at) => {
      const numbers = part.match(DIALLED);
      return numbers ? [[lines[at] ?? '', numbers] as const] : [];
    });
  });
}

/** Each line that has numbers to dial after a label such as "Dial-in:", or in a list right below it, with those numbers. */
export function labelledNumbers(text: string): NumberLines {
  if (!NUMBERS_LABEL.test(text)) return [];
  let isInList = false;
  return text.split(/\n+/).flatMap((line) => {
    const label = NUMBERS_LABEL.exec(line);
    const rest = label ? line.slice(label.index + label[0].length) : line;
    const isEntry = isInList && /^[^:\d]{0,30}: ?[+0]|^\P{L}{0,4}[+0]/u.test(line);
    const numbers = label || isEntry ? (rest.match(NUMBER) ?? []) : [];
    isInList = numbers.length > 0 || (label !== null && rest.trim() === '');
    return numbers.length > 0 ? [[line, numbers] as const] : [];
  });
}

/** Whether a line of a meeting's details lets its reader into the call. */
export function isDialIn(line: string): boolean {
  return DIAL_IN.test(line);
}

/** The numbers in a line that have a code after them, and those codes. */
export function codedNumbersIn(line: string): readonly string[] {
  return (line.match(NUMBER_WITH_CODE) ?? []).flatMap((words) => words.match(DIALLED) ?? []);
}

/** Removes from a line each number that has a code after it, and the code. */
export function withoutCodedNumbers(line: string): string {
  return line.replace(NUMBER_WITH_CODE, (words) => words.replace(DIALLED, '…').replace(/…,,+…/g, '…'));
}
