// Removes what lets a reader into the call: dial-in numbers, passcodes and join links. A link gives way to the name of its service.
// Part of redact.ts.

import type { JoinWay, MeetingRecord } from '../domain/meeting.ts';
import { isCallLink, isCallWay, serviceOf, unwrapLink, WEB_ADDRESS } from '../domain/plan/call-links.ts';
import {
  addressesIn,
  bareAddress,
  type CallSecrets,
  type CallSource,
  callSecrets,
  invitationLines,
  mergeCallSecrets,
} from '../domain/plan/call-secrets.ts';
import { DIALLED, isDialIn, withoutCodedNumbers } from '../domain/plan/dial-in.ts';
import {
  isRemark,
  LABELLED_PASSCODE,
  mentionsPasscode,
  PASSCODE_IN_DIGITS,
  PASSCODE_LINE,
  TOKEN,
  TOLD_PASSCODE,
} from './mentions-passcode.ts';
import { type Replacement, replaceText } from './replace-text.ts';

const SECRET_PARAMETER =
  /([?&#])(?:pwd?|passcode|password|access_?code|pin|mtid|jwt|roomkey|e2eekey|(?<=#)key)=[^\s&#)>"]*(&?)/giu;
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
  String.raw`(?<=(?:zoom|teams|webex).{0,40}(?:\d{3}|…)\S{0,60}[ ,;(/–-]{1,3}(?:pwd?|p/w|(?:pass(?:code|word|wort)?|kenn(?:code|wort)|code|pin)(?=[ :]+\S{0,19}\d))(?::? |:))${TOKEN}`,
  'giu',
);
const MEET_CODE = /\b[a-z]{3}-[a-z]{4}-[a-z]{3}\b/g;
/** A room's name may have letters that other addresses encode. */
const LINK = new RegExp(String.raw`${WEB_ADDRESS.source}(?:[À-ɏ][\wÀ-ɏ-]*)?`, 'gi');
/** A code that cannot be mistaken for a word, a year or a round sum, and so is removed wherever it is repeated. */
const DISTINCT_CODE = /(?<![\w/.-])(?=[a-z]{0,19}\d)[a-z\d]{6,20}(?<!000)(?![\w-])/gi;

/** Returns the same record where there is nothing to remove. Invitations are also found where they were pasted into a text. */
export function withoutAccess(record: MeetingRecord, earlier?: CallSecrets): MeetingRecord {
  const logistics = record.logistics.flatMap(publicWay);
  const isSame = JSON.stringify(logistics) === JSON.stringify(record.logistics);
  return replaceText(
    isSame ? record : { ...record, logistics },
    codeRules(mergeCallSecrets([earlier, callSecrets(record)])),
  );
}

/** Removes the same from words that were taken out of a meeting. */
export function withoutCodes<T>(words: T, source: CallSource = {}): T {
  return codeRemover([source.seriesCalls, callSecrets(source)])(words);
}

/** Returns `withoutCodes` for many rows, from the stored secrets of their meetings. `callLink` is a row's call link without its query. */
export function codeRemover(
  meetings: readonly (CallSecrets | undefined)[],
): <T>(words: T, callLink?: string) => T {
  const rules = codeRules(mergeCallSecrets(meetings));
  return (words, callLink = '') =>
    replaceText(words, [
      [
        WEB_ADDRESS,
        (address) =>
          bareAddress(address) === callLink && isCallWay('', callLink) ? named(callLink) : address,
      ],
      ...invitationRules(invitationLines(words)),
      ...rules,
    ]);
}

/** Removes only these links' queries and these codes. */
export function withoutKnownCodes<T>(words: T, { links, lines }: CallSecrets): T {
  return replaceText(words, [
    ...invitationRules(lines),
    [WEB_ADDRESS, (address) => (links.includes(address) ? bareAddress(address) : address)],
  ]);
}

function codeRules({ links, lines }: CallSecrets): readonly Replacement[] {
  const rooms = new Set(links.map(roomOf).filter((room) => room.includes('/')));
  const withoutSecrets = (text: string): string =>
    withoutSecretParameters(
      links.reduce((rest, link) => rest.replaceAll(link, () => bareAddress(link)), text),
    );
  const publicLink = (address: string): string => {
    const link = unwrapLink(address);
    if (isCallLink(link) || links.includes(link) || rooms.has(roomOf(link))) return named(link);
    return withoutSecrets(link) === link ? address : withoutSecrets(link);
  };
  return [
    ...invitationRules(lines),
    [ONE_TAP, labelOnly],
    [/^.*\d{2}.*/gm, withoutCodedNumbers],
    [CODE_AFTER_ROOM, () => '…'],
    [ROOM_NUMBER, (words) => withoutDialled(words).replace(MEET_CODE, '…')],
    ...CODES.map((code): Replacement => [code, labelOnly]),
    [PASSCODE_LINE, (line) => (isRemark(line) ? line : labelOnly(line))],
    [LINK, publicLink],
    [/(?<!\S)[^\s?&#@]*[?&#@]\S*/g, (word) => withoutSecrets(word) || word.slice(0, 1)],
  ];
}

const named = (link: string): string => `[${serviceOf(link)}]`;
const withoutDialled = (words: string): string => words.replace(DIALLED, '…');

/** What the ways to write one link have in common. */
function roomOf(link: string): string {
  return bareAddress(link)
    .replace(/^https?:\/\/|\/$/gi, '')
    .toLowerCase();
}

function labelOnly(code: string): string {
  return `${/^[^:：]*[:：]\s?/.exec(code) ?? ''}…`;
}

/** Rules that remove the codes of every invitation in the meeting. */
function invitationRules(lines: CallSecrets['lines']): Replacement[] {
  const byLine = new Map(lines);
  if (byLine.size === 0) return [];
  const all = new Set([...byLine.values()].flat());
  // Meet puts invisible direction marks inside its numbers.
  const cut = (line: string, code: string): string =>
    line
      .replace(/\p{Cf}/gu, '')
      .replace(new RegExp(`(?<![\\w/=])${code.replace(/\W/g, '\\$&')}(?!\\w)(?:[!-~]*\\w)?`, 'g'), '…');
  return [
    [/.+/g, (line) => byLine.get(line)?.reduce(cut, line) ?? line],
    [DISTINCT_CODE, (word) => (all.has(word) ? '…' : word)],
  ];
}

function withoutSecretParameters(text: string): string {
  const rest = text.replace(SECRET_PARAMETER, (_, before: string, more: string) => (more ? before : ''));
  // Neighbouring parameters share their separator, so one pass finds every other one.
  return rest === text ? text : withoutSecretParameters(rest);
}

function publicWay(way: JoinWay): readonly JoinWay[] {
  const harmless = (text: string): string => (mentionsPasscode(text) ? '' : text);
  switch (way.kind) {
    case 'phone':
    case 'room':
      return [];
    case 'link': {
      const [address] = addressesIn(way.value);
      const label = harmless(way.label);
      if (address === undefined) {
        const value = withoutDialled(harmless(way.value)).replace(MEET_CODE, '…');
        return [{ ...way, label, value, details: '' }];
      }
      const link = unwrapLink(address.replace(/^[<(]/, ''));
      if (!isCallWay(label, link)) return [{ ...way, label, value: bareAddress(address), details: '' }];
      const value = serviceOf(link);
      const isSaid = label
        .toLowerCase()
        .split(' ')
        .some((word) => value.toLowerCase().split(' ').includes(word));
      return [{ ...way, label: isSaid ? '' : label, value, details: '' }];
    }
    case 'other':
    case 'place':
    case 'slides': {
      const whole = way.value
        .replace(/.+/g, withoutCodedNumbers)
        .replace(/https?:\/\/\S+/g, (link) => (mentionsPasscode(link) ? bareAddress(link) : link));
      const value = (way.kind === 'place' && beforePasscode(whole)) || whole;
      if ([way.label, value].some(mentionsPasscode)) return [];
      return [
        {
          ...way,
          value: withoutNumbers(value),
          details: withoutNumbers(harmless(way.details).replace(/.+/g, withoutCodedNumbers)),
        },
      ];
    }
  }
}

/** "Room 2" of "Room 2, PIN 4711"; '' unless a later part gives a passcode. */
function beforePasscode(place: string): string {
  const parts = place.split(/(?=[,;] )/);
  const at = parts.findIndex((part) => mentionsPasscode(part) && /\d{3}/.test(part));
  return parts.slice(0, Math.max(at, 0)).join('');
}

/** A calendar's location often has the room and the number to dial in one line. */
function withoutNumbers(text: string): string {
  return text.replace(/.+/g, (line) =>
    isDialIn(line) ? line.replace(/\+?\d(?:[\d ()#*-]|,,+){4,}[\d#]/g, '…') : line,
  );
}
