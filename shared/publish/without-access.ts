// Removes what lets a reader into the call: dial-in numbers, passcodes, and the secrets in join links. Part of redact.ts.

import type { JoinWay, MeetingRecord } from '../domain/meeting.ts';
import { mentionsPasscode } from './mentions-passcode.ts';

const SECRET_PARAMETER = /([?&#])(?:pwd|passcode|password|pin|mtid)=[^\s&#)>"]*(&?)/giu;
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
      links.reduce((rest, link) => rest.replaceAll(link, () => bareAddress(link)), text),
    ),
  );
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
    case 'slides':
      return [way.label, way.value].some(mentionsPasscode)
        ? []
        : [{ ...way, details: harmless(way.details) }];
  }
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
