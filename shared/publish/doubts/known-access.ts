// What is known to let a reader into the call: the meeting's stored ways to join, their exact repeats, and links to calls. A link
// gives way to the name of its service.

import { type Cut, type Range, rangesOf, type TextLine } from '../../domain/doubts/lines.ts';
import type { JoinWay } from '../../domain/meeting.ts';
import { isCallLink, isCallWay, serviceOf, unwrapLink, WEB_ADDRESS } from '../../domain/plan/call-links.ts';
import { addressesIn, bareAddress, type CallSecrets } from '../../domain/plan/call-secrets.ts';
import { DIALLED, isDialIn, withoutCodedNumbers } from '../../domain/plan/dial-in.ts';
import { GAP } from '../../domain/versions/passages.ts';
import { createCodeFinder, MEET_CODE } from './find-codes.ts';
import { mentionsPasscode } from './mentions-passcode.ts';
import type { Detector } from './screen.ts';

const SECRET_PARAMETER =
  /([?&#])(?:pwd?|passcode|password|access_?code|pin|mtid|jwt|roomkey|e2eekey|(?<=#)key)=[^\s&#)>"]*(&?)/giu;
/** A room's name may have letters that other addresses encode. */
const LINK = new RegExp(String.raw`${WEB_ADDRESS.source}(?:[À-ɏ][\wÀ-ɏ-]*)?`, 'gi');

export interface Access {
  /** The meeting's stored ways to join. */
  readonly ways?: readonly JoinWay[] | undefined;
  /** For a row of a list of meetings or action items, the link to its meeting's call, without the query. */
  readonly callLink?: string | undefined;
  /** What stands for a repeat of a stored code. */
  readonly gap?: string | undefined;
}

/** `known` gives what is cut from a line without asking. `code` gives all that looks like a passcode, for the user to be asked about. */
export function accessRules(
  { links, lines }: CallSecrets,
  { ways = [], callLink = '', gap = GAP }: Access = {},
): { readonly known: (line: TextLine) => readonly Cut[]; readonly code: Detector } {
  const [findCodes, found] = [createCodeFinder(lines), new Map<string, readonly Range[]>()];
  const codesIn = (text: string): readonly Range[] => {
    if (!found.has(text)) found.set(text, findCodes(text));
    return found.get(text) ?? [];
  };
  const wordsOf = (all: readonly JoinWay[]): string =>
    all.map(({ value, details }) => `${value}\n${details}`).join('\n');
  const [stored, printed] = [wordsOf(ways), wordsOf(ways.flatMap(publicWay))];
  // The number of the house in which the meeting is held is stored too, but is no secret.
  const isStored = (words: string): boolean =>
    stored.includes(words) &&
    !printed.includes(words) &&
    new RegExp(`(?<!\\w)${words.replace(/\W/g, '\\$&')}(?!\\w)`).test(stored);
  const linkCuts = createLinkCutter(links, callLink);
  return {
    known: ({ text, root }) => [
      ...linkCuts(text),
      ...codesIn(text).flatMap(([from, to]): Cut[] => {
        // The line is itself one of the stored ways to join.
        if (root === 'logistics') return [[from, to, '…']];
        return isStored(text.slice(from, to)) ? [[from, to, gap]] : [];
      }),
    ],
    code: ({ text }) => codesIn(text),
  };
}

function createLinkCutter(links: readonly string[], callLink: string): (text: string) => readonly Cut[] {
  const rooms = new Set(links.map(roomOf).filter((room) => room.includes('/')));
  const withoutSecrets = (text: string): string =>
    withoutSecretParameters(
      links.reduce((rest, link) => rest.replaceAll(link, () => bareAddress(link)), text),
    );
  const publicLink = (address: string): string => {
    if (bareAddress(address) === callLink && isCallWay('', callLink)) return named(callLink);
    const link = unwrapLink(address);
    if (isCallLink(link) || links.includes(link) || rooms.has(roomOf(link))) return named(link);
    return withoutSecrets(link) === link ? address : withoutSecrets(link);
  };
  const publicWord = (word: string): string => {
    const rest = word.replace(LINK, publicLink);
    return /[?&#@]/.test(rest) ? withoutSecrets(rest) || rest.slice(0, 1) : rest;
  };
  // A mail may have wrapped a link before its query.
  return (text) => (/[/?&#@]/.test(text) ? changedWords(text, /(?:\S|(?<=\?)\n(?=\w+=))+/g, publicWord) : []);
}

/** A cut for each match that `change` alters. The letters that stay at either end are no part of it, and keep their style. */
export function changedWords(
  text: string,
  pattern: RegExp,
  change: (word: string) => string,
): readonly Cut[] {
  return rangesOf(text, pattern).flatMap(([from, to]): Cut[] => {
    const word = text.slice(from, to);
    const put = change(word);
    if (put === word) return [];
    let [head, tail] = [0, 0];
    while (head < word.length - 1 && word[head] === put[head]) head += 1;
    while (head + tail < Math.min(word.length - 1, put.length) && word.at(-1 - tail) === put.at(-1 - tail))
      tail += 1;
    return [[from + head, to - tail, put.slice(head, put.length - tail)]];
  });
}

const named = (link: string): string => `[${serviceOf(link)}]`;
const withoutDialled = (words: string): string => words.replace(DIALLED, '…');

/** What the ways to write one link have in common. */
function roomOf(link: string): string {
  return bareAddress(link)
    .replace(/^https?:\/\/|\/$/gi, '')
    .toLowerCase();
}

function withoutSecretParameters(text: string): string {
  const rest = text.replace(SECRET_PARAMETER, (_, before: string, more: string) => (more ? before : ''));
  // Neighbouring parameters share their separator, so one pass finds every other one.
  return rest === text ? text : withoutSecretParameters(rest);
}

/** What a copy without dial-in details keeps of a stored way to join. */
export function publicWay(way: JoinWay): readonly JoinWay[] {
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
