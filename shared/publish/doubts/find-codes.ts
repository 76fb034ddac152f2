// Finds what may let a reader into a call or past a lock: numbers to dial, passcodes and the addresses of room systems.

import { mergeRanges, type Range, rangesOf } from '../../domain/doubts/lines.ts';
import type { CallSecrets } from '../../domain/plan/call-secrets.ts';
import { DIALLED, NUMBER_WITH_CODE } from '../../domain/plan/dial-in.ts';
import {
  isRemark,
  LABELLED_PASSCODE,
  PASSCODE_IN_DIGITS,
  PASSCODE_LINE,
  TOKEN,
  TOLD_PASSCODE,
} from './mentions-passcode.ts';

/** Codes that are recognised outside an invitation too. The patterns are narrow, since they also apply to the minutes. */
const CODES: readonly RegExp[] = [
  new RegExp(
    String.raw`\b(?:passcode|kenncode|code secret|código de acceso)\s?:[^\S\n]?(?:(?=\w{0,20}\d)${TOKEN}(?: \d{3,4}\b){0,3}|${TOKEN}$)`,
    'gimu',
  ),
  /\b(?:(?:meeting|conference|besprechungs)[ -]id|id de r[eé]uni[oó]n|access code\)?|pin)\s?:\s?\p{Cf}?\d(?: ?\d){8,15}\p{Cf}?#?/giu,
  /\bpasscode[a-z ]{0,20}: \d{6}\b/gi,
  /\b(?:passcode|kenncode|pin)\s?: ?\d{3,4}(?:[ -]\d{3,4}\b){1,3}#?/gi,
  TOLD_PASSCODE,
  LABELLED_PASSCODE,
  PASSCODE_IN_DIGITS,
  /\btel:[+\d().-]{6,25}(?:[,;#]|%2[3c])\S+/gi,
  // The addresses that open an app, or that a room system dials.
  /\b(?:zoommtg|zoomus|msteams|jitsi-meet|sips?|h323):[\w/]\S*\w/gi,
  /(?<![\w.])\d[\d.]{8,30}@[\w.-]*(?:zoomcrc|webex|bjn|meet|vc)\b[\w.-]*\w/gi,
];
/** One tap dials the number and the code. */
const ONE_TAP = /\+\d[\d ()-]{6,20},,[\d,*#]{4,60}/gu;
/** A meeting's number without a colon before it: "Zoom 811 1222 3334", "conference code 552 901 77", "Meet abc-defg-hij". */
const ROOM_NUMBER = new RegExp(
  [
    String.raw`\b(?:zoom|teams|webex)(?:[ ,:(-]{1,3}(?:meeting|room|call|id|number)){0,2}[ ,:(#]{1,3}[1-9](?: ?\d){8,14}(?<!000)\b#?`,
    String.raw`\b(?:(?:meeting|conference|participant|access|dial-in)[ -](?:id|code|pin)|(?:konferenz|einwahl|zugangs|teilnehmer)-?(?:id|code|pin))(?: is| ist|:)? (?!\d{4}-\d\d\b)\d(?:[ -]?\d){5,15}\b#?`,
    String.raw`\b(?:google meet|meet(?:ing)? code)[ ,:(]{1,3}[a-z]{3}-[a-z]{4}-[a-z]{3}\b`,
  ].join('|'),
  'gi',
);
/** A passcode that follows a meeting's number or link, where a short label without a colon is enough: "…, pw tulip77". */
const CODE_AFTER_ROOM = new RegExp(
  String.raw`(?<=(?:zoom|teams|webex).{0,40}\d{3}\S{0,60}[ ,;(/–-]{1,3}(?:pwd?|p/w|(?:pass(?:code|word|wort)?|kenn(?:code|wort)|code|pin)(?=[ :]+\S{0,19}\d))(?::? |:))${TOKEN}`,
  'giu',
);
export const MEET_CODE: RegExp = /\b[a-z]{3}-[a-z]{4}-[a-z]{3}\b/g;
/** A code that cannot be mistaken for a word, a year or a round sum, and so is found wherever it is repeated. */
const DISTINCT_CODE = /(?<![\w/.-])(?=[a-z]{0,19}\d)[a-z\d]{6,20}(?<!000)(?![\w-])/gi;

/** `lines` are those of the invitations that the meeting has, each with its codes. */
export function createCodeFinder(lines: CallSecrets['lines']): (text: string) => readonly Range[] {
  const inInvitations = createInvitationFinder(lines);
  return (text) => {
    const found = mergeRanges([
      ...inInvitations(text),
      ...[ONE_TAP, ...CODES].flatMap((code) => rangesOf(text, code, afterLabel)),
      ...rangesOf(text, /^.*\d{2}.*/gm, (line) => rangesOf(line, NUMBER_WITH_CODE, dialled)),
      ...rangesOf(text, CODE_AFTER_ROOM),
      ...rangesOf(text, ROOM_NUMBER, (words) => [...dialled(words), ...rangesOf(words, MEET_CODE)]),
      ...rangesOf(text, PASSCODE_LINE, (line) => (isRemark(line) ? [] : afterLabel(line))),
    ]);
    // The commas between a number and its code are dialled too.
    return mergeRanges(
      found.map(([from, to], i): Range => {
        const next = found[i + 1]?.[0] ?? to;
        return [from, /^,,+$/.test(text.slice(to, next)) ? next : to];
      }),
    );
  };
}

const dialled = (words: string): readonly Range[] => rangesOf(words, DIALLED);

function afterLabel(code: string): readonly Range[] {
  return [[/^[^:：]*[:：]\s?/.exec(code)?.[0].length ?? 0, code.length]];
}

/** Finds the codes of these invitations in their own lines, and the distinct ones anywhere. */
export function createInvitationFinder(lines: CallSecrets['lines']): (text: string) => readonly Range[] {
  const byLine = new Map(lines);
  if (byLine.size === 0) return () => [];
  const all = new Set([...byLine.values()].flat());
  // Meet puts invisible direction marks inside its numbers.
  const patternOf = (code: string): RegExp => {
    const letters = [...code].map((letter) => letter.replace(/[\\^$.*+?()[\]{}|/]/, '\\$&'));
    return new RegExp(String.raw`(?<![\w/=])${letters.join('\\p{Cf}*')}(?!\w)(?:[!-~]*\w)?`, 'gu');
  };
  return (text) => [
    ...rangesOf(text, /.+/g, (line) =>
      (byLine.get(line) ?? []).flatMap((code) => rangesOf(line, patternOf(code))),
    ),
    ...rangesOf(text, DISTINCT_CODE, (word) => (all.has(word) ? [[0, word.length]] : [])),
  ];
}
