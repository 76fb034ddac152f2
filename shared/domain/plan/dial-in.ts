/** Words that announce a passcode of any shape. */
export const PASSCODE_LABEL =
  'pass(?:code|word|wort)|pwd|pin|kenn(?:code|wort)|access code|mot de passe|contraseña';

/** A telephone number counts at the head of a line or after a word for joining, and not as part of an address. */
const DIAL_IN =
  /\b(?:pass(?:code|word)|pin|(?:meeting|conference|besprechungs)[ -]id|access code|host[ -]?(?:key|code)|kenncode) ?[:#]|[?&]pwd=|\d,,+\d{4}|(?:^(?!t[eé]l|fax).{0,25}|\b(?:dial|call|join|einw[aä]hl).{0,80})\+\d[\d ()-]{8}/i;

const NUMBERS_LABEL = /\b(?:dial[ -]?in|einwahl)[^:\n]{0,20}:/i;
const NUMBER = /\+\d[\d ()-]{7,20}\d/g;

/** Each line that has numbers to dial after a label such as "Dial-in:", or in a list right below it, with those numbers. */
export function labelledNumbers(text: string): (readonly [line: string, numbers: readonly string[]])[] {
  if (!NUMBERS_LABEL.test(text)) return [];
  let isInList = false;
  return text.split(/\n+/).flatMap((line) => {
    const label = NUMBERS_LABEL.exec(line);
    const rest = label ? line.slice(label.index + label[0].length) : line;
    const isEntry = isInList && /^[^:\d]{0,30}: ?\+|^\P{L}{0,4}\+/u.test(line);
    const numbers = label || isEntry ? (rest.match(NUMBER) ?? []) : [];
    isInList = numbers.length > 0 || (label !== null && rest.trim() === '');
    return numbers.length > 0 ? [[line, numbers] as const] : [];
  });
}

/** Whether a line of a meeting's details lets its reader into the call. */
export function isDialIn(line: string): boolean {
  return DIAL_IN.test(line);
}
