// A link to a place in the app, as "Copy link", the address bar and emails give it. Unlike an invite, it carries no key.
//
// Links are forwarded, and an id is worth something: it can be put into a forged invite, and a series' id gives those of its
// meetings. So a link that the app hands out names everything by hashes, which only a device that has the meeting can recognise:
// `/open/DOCUMENT-DOCUMENT/VIEW/ITEM/LINE`. All after the first document is optional.

import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type { MeetingId } from '../domain/ids.ts';

const PLACE_LINK = /^(?:https?|app):\/\/[^\s#]+#(\/(?:m|series|open)\/[^\s?#]+)$/;
const APP_LINK = /^quorum:[/#]*(open\/[0-9a-f-]{16,200}(?:\/[a-z]{1,16}(?:\/[0-9a-f]{16}){0,2})?)\/?$/i;
/** A line that the address names by its words (`/at/…`) is left out, since they may be confidential. */
const ROUTE = /^\/m\/[\w-]+\/([a-z]+)(?:\/([\w-]+)(?:\/([\w-]+)$)?)?/;

/** The route of a link that the desktop app opens. */
export function readAppLink(text: string): string | null {
  const path = APP_LINK.exec(text)?.[1];
  return path ? `/${path}` : null;
}

/** The route that `text` leads to, if it is such a link and nothing else. */
export function readPlaceLink(text: string): string | null {
  return PLACE_LINK.exec(text.trim())?.[1] ?? readAppLink(text.trim());
}

function hashOf(id: string): string {
  return bytesToHex(sha256(utf8ToBytes(`quorum/email-link/${id}`))).slice(0, 16);
}

const EMAIL_PATH = '/open/';

/** The link that opens `path` on a web page, or with `null` in the desktop app. */
export function linkTo(page: string | null, path: string): string {
  return page === null ? `quorum:/${path}` : `${page}#${path}`;
}

/** The link that ends an email. It opens the first of `documents` that its reader has. */
export function emailLink(page: string, documents: readonly MeetingId[]): string {
  return linkTo(page, hashedPath(documents));
}

/** `route` is the address of a place in the first of `documents`. */
export function hashedPath(documents: readonly MeetingId[], route = ''): string {
  const [, view, ...ids] = ROUTE.exec(route) ?? [];
  // What History shows may be a version that only this device has.
  const within = view === 'history' ? [] : ids.flatMap((id) => (id ? hashOf(`${documents[0]}/${id}`) : []));
  return EMAIL_PATH + [documents.map(hashOf).join('-'), ...(view ? [view, ...within] : [])].join('/');
}

export function isEmailPath(path: string): boolean {
  return path.startsWith(EMAIL_PATH);
}

function documentHashes(path: string): readonly string[] {
  return path.split('/')[2]?.match(/[0-9a-f]{16}/g) ?? [];
}

/** Which of the documents on this device a hashed path opens. */
export function findLinked<T extends { readonly id: MeetingId }>(
  path: string,
  documents: readonly T[],
): T | undefined {
  const byHash = new Map(documents.map((each) => [hashOf(each.id), each]));
  return documentHashes(path).flatMap((hash) => byHash.get(hash) ?? [])[0];
}

/** The `VIEW/ITEM/LINE` of a hashed path, if that is a place in `document`. Otherwise ''. */
export function placeWithin(path: string, document: MeetingId): string {
  const place = /^\/open\/[^/]+\/([a-z]+(?:\/[0-9a-f]{16}){0,2})/.exec(path)?.[1];
  return place && documentHashes(path)[0] === hashOf(document) ? place : '';
}

/** Which of the `ids` in a meeting a link names by `hash`. */
export function findHashed(meeting: MeetingId, hash: string, ids: readonly string[]): string | undefined {
  return ids.find((id) => hashOf(`${meeting}/${id}`) === hash);
}
