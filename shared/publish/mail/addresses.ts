// Mail addresses as people type and paste them.

import type { Person } from '../../domain/meeting.ts';
import type { Named } from '../../grammar/known-name.ts';
import {
  countAddresses,
  givenNameFirst,
  MAIL_LABEL,
  takeAddress,
  withoutGroupNames,
} from '../../grammar/mailbox.ts';
import { looksLikeName, nameKey } from '../../grammar/names.ts';
import { listedAs, parsePastedPeople } from '../../grammar/pasted-people.ts';
import { splitPeople } from '../../grammar/people-line.ts';

/** Browsers and Node both have it, and with it IDNA. */
declare const URL: new (address: string) => { readonly hostname: string };

/** The dot-atom of RFC 5322, with the letters of RFC 6532. */
const ATOM = "[\\p{L}\\p{M}\\p{N}!#$%&'*+/=?^_`{|}~-]+";
const ADDRESS = new RegExp(
  `^(${ATOM}(?:\\.${ATOM})*)@([\\p{L}\\p{M}\\p{N}-]+(?:\\.[\\p{L}\\p{M}\\p{N}-]+)+)$`,
  'u',
);
const MAX_ADDRESS = 254;

/** As it goes into a header, with an international domain in Punycode; `null` for what is no address. */
export function headerAddress(text: string): string | null {
  const [, local, domain] = (text.length <= MAX_ADDRESS && ADDRESS.exec(text)) || [];
  // A mail program would decode "=?…?=" into other text.
  if (local === undefined || local.includes('=?')) return null;
  try {
    return `${local}@${new URL(`http://${domain}`).hostname}`;
  } catch {
    return null;
  }
}

export interface AddressList {
  /** Each once. */
  readonly valid: readonly string[];
  readonly invalid: readonly string[];
}

/** "jo brandt@example.org" has a space too many, and mail to brandt@example.org would reach a stranger. */
function addressIn(entry: string): string {
  if (headerAddress(entry)) return entry;
  const { words, email } = takeAddress(entry);
  const isWhole =
    !entry.includes(` ${email}`) ||
    entry.includes(`: ${email}`) ||
    looksLikeName(words.split(/,| ?\(| [–—-]/, 1)[0] ?? '');
  return email !== '' && isWhole && !words.includes('@') ? email : entry;
}

/** Reads "a@example.org, Jo Brandt <jo@example.org>; …". */
export function readAddresses(text: string): AddressList {
  const valid = new Map<string | null, string>();
  const invalid: string[] = [];
  const reading = { isRow: false, namesSomebody: () => true };
  const lines = text.split(/[\r\n]+/).map((line) => withoutGroupNames(line.replace(MAIL_LABEL, '')).trim());
  for (const entry of lines.flatMap((line) => splitPeople(line, reading))) {
    const address = addressIn(entry);
    const key = headerAddress(address)?.toLowerCase();
    if (key) valid.set(key, valid.get(key) ?? address);
    else if (/[^\s,;]/.test(entry)) invalid.push(entry);
  }
  return { valid: [...valid.values()], invalid };
}

/** What to insert for addresses that are pasted between `before` and `after`, so that they do not run into a neighbour. */
export function separated(before: string, pasted: string, after: string): string {
  if (countAddresses(pasted) === 0) return pasted;
  const isGlued = /@[^\s,;]*$/.test(before);
  const isAtEntry = (isGlued || /(?:^|[,;])\s*$/.test(before)) && /^\s*[^\s,;]/.test(after);
  return (isGlued ? '; ' : '') + pasted + (isAtEntry ? '; ' : '');
}

/** Puts the addresses of `people` in place of their names. All other entries stay. */
export function withAddresses(text: string, people: readonly (Named & Pick<Person, 'email'>)[]): string {
  const { valid, invalid } = readAddresses(text);
  const addressesOf = (name: string): readonly string[] =>
    addressesOfPerson(listedAs(name, people) ?? { email: '' }).valid;
  // A lone "Lee, Ann" has been read as two entries.
  const names = invalid.length === 2 && invalid.join(', ');
  const turned = names && people.find(({ name }) => nameKey(name) === nameKey(givenNameFirst(names)));
  const found = (turned ? [turned.name] : invalid).map((entry) => addressesOf(entry).join('; ') || entry);
  return [...valid, ...found].join('\n');
}

/** Returns the `names` to whom `text` gives no address. The `usual` addresses belong to others. */
export function stillUnreachable(names: readonly string[], text: string, usual: readonly string[]): string[] {
  const given = parsePastedPeople(text).flatMap(({ name, email }) =>
    headerAddress(email) && !usual.includes(email) ? nameKey(name) : [],
  );
  return names.filter((name) => !given.includes(nameKey(name.replace(/ \(.*/, ''))));
}

/** A person's field has one line, so what holds a line break was not typed there, and gets no mail. */
export function addressesOfPerson({ email }: { readonly email: string }): AddressList {
  return /[\r\n]/.test(email.trim()) ? { valid: [], invalid: [email.trim()] } : readAddresses(email);
}
