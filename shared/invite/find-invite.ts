// Finds an invite in whatever somebody pastes: the link, a `quorum:` link, the bare code, or a whole mail with its line
// breaks, quote marks, brackets and encodings.

import { fail, ok, type Result } from '../base/result.ts';
import { decodePercents } from './encoded-link.ts';
import type { Invite } from './invite.ts';
import { decodeCode, encodeInvite } from './invite-code.ts';

export interface InviteProblem {
  readonly code: 'nothing-found' | 'cut-off' | 'newer-version' | 'damaged';
}

/** `pageBase` is the address of the app's page. The invite stands behind its `#`, which no server gets to see. */
export function inviteLink(invite: Invite, pageBase: string): string {
  return `${pageBase.replace(/#.*$/s, '')}#/join/${encodeInvite(invite)}`;
}

/** Longer texts are not looked through to the end. */
const MAX_TEXT = 200_000;
const BREAK = String.raw`=?\r?\n[ \t]*(?:>[ \t]*)*|[\s\u00ad\u200b\u2060\ufeff]`;
// Looks ahead without taking, so that prose behind one `v1.` does not hide the next.
const CODE = new RegExp(
  String.raw`(?<![A-Za-z0-9_-])v(?:${BREAK})?([0-9]{1,3})(?:${BREAK})?\.(?=((?:[A-Za-z0-9_-]|${BREAK}){0,6000}))`,
  'g',
);
const MARKER = /(?:\/join\/|quorum:)\S{0,20}\s{0,3}$/;
/** Shorter ones are versions of something else, unless they stand where an invite stands. */
const MIN_LETTERS = 16;

export function decodeInvite(text: string): Result<Invite, InviteProblem> {
  const start = text.slice(0, MAX_TEXT);
  const asGiven = findIn(decodeEscapes(start));
  if (asGiven.ok) return asGiven;
  // An `=` is an escape or the rest of a soft line break. The checksum tells which reading is right.
  const repaired = withoutTypography(decodePercents(start));
  const readings = new Set([repaired, decodeEscapes(repaired)].map((each) => each.replaceAll('=', '')));
  readings.delete(start);
  return [...readings].map(findIn).find((each) => each.ok) ?? asGiven;
}

/** Takes back the invisible characters and dashes of word processors, also where a browser has percent-encoded them. */
function withoutTypography(text: string): string {
  return text
    .replace(/%C2%AD|%E[2F](?:%[89AB][0-9A-F]){2}/gi, decodeURIComponent)
    .replace(/\p{Cf}/gu, '')
    .replaceAll('\u2014', '--')
    .replace(/[\u2010-\u2013\u2212]/g, '-');
}

function findIn(plain: string): Result<Invite, InviteProblem> {
  const found = new Set<InviteProblem['code']>();
  for (const match of plain.matchAll(CODE)) {
    const [, version = '', letters = ''] = match;
    const parts = letters.split(new RegExp(BREAK)).filter((part) => part !== '');
    const isMarked = MARKER.test(plain.slice(Math.max(0, match.index - 40), match.index));
    if (!isMarked && (parts[0] ?? '').length < MIN_LETTERS) continue;
    const decoded = decodeCode(version, parts);
    if (typeof decoded !== 'string') return ok(decoded);
    found.add(decoded);
  }
  if (found.size === 0 && /\/join\/?[\s>]*$|quorum:(?:join)?[#/]*[\s>]*$/.test(plain)) found.add('cut-off');
  const order = ['newer-version', 'cut-off', 'damaged'] as const;
  const code = order.find((each) => found.has(each)) ?? 'nothing-found';
  return fail({ code });
}

/** Percent-encoding, however often repeated, and quoted-printable of mails. */
function decodeEscapes(text: string): string {
  const letter = (_: string, hex: string) => String.fromCharCode(Number.parseInt(hex, 16));
  return decodePercents(text).replace(/=([0-7][0-9A-F])/g, letter);
}
