// Removes what lets a reader into the call: dial-in numbers, passcodes, and the secrets in join links. Part of redact.ts.

import type { JoinWay, MeetingRecord } from '../domain/meeting.ts';
import { isDialIn } from '../domain/plan/dial-in.ts';
import { mentionsPasscode } from './mentions-passcode.ts';

const SECRET_PARAMETER = /([?&#])(?:pwd|passcode|password|pin|mtid)=[^\s&#)>"]*(&?)/giu;
/** As invitations write them. Narrow, since these are also taken out of what people wrote in the minutes. */
const CODES: readonly RegExp[] = [
  /\b((?:passcode|kenncode|code secret|código de acceso)\s?:\s?)(?:(?=\w{0,20}\d)\w{4,20}(?: \d{3,4}\b){0,3}|\w{4,20}$)/gimu,
  /\b((?:(?:meeting|conference|besprechungs)[ -]id|id de r[eé]uni[oó]n|access code\)?|pin)\s?:\s?)\d(?: ?\d){8,15}#?/giu,
  // One tap dials the number and the code.
  /()\+\d[\d ()-]{6,20},,[\d,*#]{4,60}/gu,
];
const ADDRESS = /[\w-]\.[a-z]{2,}[/?#]|:\/\//iu;

/** Returns the same record where there is nothing to remove. Join links are also found where they were pasted into a text. */
export function withoutAccess(record: MeetingRecord): MeetingRecord {
  const logistics = record.logistics.flatMap(publicWay);
  const links = record.logistics
    .filter(({ kind }) => kind === 'link')
    .flatMap(({ value }) => addressesIn(value))
    .filter((link) => link !== bareAddress(link));
  const isSame = JSON.stringify(logistics) === JSON.stringify(record.logistics);
  return mapStrings(isSame ? record : { ...record, logistics }, (text) =>
    withoutSecretParameters(
      links.reduce((rest, link) => rest.replaceAll(link, () => bareAddress(link)), withoutCodes(text)),
    ),
  );
}

function withoutCodes(text: string): string {
  return CODES.reduce((rest, code) => rest.replace(code, '$1…'), text);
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
      const value = address === undefined ? harmless(way.value) : bareAddress(address);
      return [{ ...way, label: harmless(way.label), value, details: '' }];
    }
    case 'other':
    case 'place':
    case 'slides': {
      const value = way.value.replace(/https?:\/\/\S+/g, (link) =>
        mentionsPasscode(link) ? bareAddress(link) : link,
      );
      if ([way.label, value].some(mentionsPasscode)) return [];
      return [{ ...way, value: withoutNumbers(value), details: withoutNumbers(harmless(way.details)) }];
    }
  }
}

/** A calendar's location often has the room and the number to dial in one line. */
function withoutNumbers(text: string): string {
  return text.replace(/.+/g, (line) =>
    isDialIn(line) ? line.replace(/\+?\d(?:[\d ()#*-]|,,+){4,}[\d#]/g, '…') : line,
  );
}

function addressesIn(text: string): readonly string[] {
  return text.split(/\s+/u).filter((word) => ADDRESS.test(word));
}

/** Without credentials, query and fragment: each service has its own name for the passcode. */
function bareAddress(address: string): string {
  return address.replace(/[?#].*/u, '').replace(/\/\/[^/]*@/u, '//');
}

/** Unchanged parts keep their identity. No string becomes empty: a text node must not be. */
function mapStrings<T>(value: T, map: (text: string) => string): T {
  if (typeof value === 'string') return (map(value) || value.slice(0, 1)) as T;
  if (typeof value !== 'object' || value === null) return value;
  let result = value;
  for (const key in value) {
    const mapped = mapStrings(value[key], map);
    if (mapped === value[key]) continue;
    if (result === value) result = Object.assign(Array.isArray(value) ? [] : {}, value);
    result[key] = mapped;
  }
  return result;
}
