// Signals: what two peers exchange through the relay to set up a connection.

import { bytesToHex, randomBytes } from '@noble/hashes/utils.js';
import { asObject, isText } from './json.ts';

export interface Description {
  readonly type: 'offer' | 'answer';
  readonly sdp: string;
}

/** Each one holds the whole description with the ICE candidates found so far, so it makes up for any that were lost. */
export interface Signal {
  /** The id of the sender's link. */
  readonly n: string;
  /** The id of the receiver's link, once the sender knows it. */
  readonly r?: string | undefined;
  /** The generation: counts the connections of a link. */
  readonly g: number;
  readonly description: Description;
  /** In an answer: the ICE username fragment of the offer. */
  readonly answers?: string | undefined;
}

const LINK_ID = /^[0-9a-f]{12}-[0-9a-f]{16}$/;
const MAX_GENERATION = 1_000_000_000;
const MAX_SDP = 16 * 1024;
const MAX_CANDIDATES = 64;

/** The time in tenths of a millisecond, so that a peer's later link sorts after its earlier one, and a random part. */
export function createLinkId(): string {
  const time = Math.round((performance.timeOrigin + performance.now()) * 10);
  return `${time.toString(16).padStart(12, '0').slice(-12)}-${bytesToHex(randomBytes(8))}`;
}

/** When both sides make an offer at once, the polite one withdraws its own. The random parts of the ids decide. */
export function isPolite(ownId: string, remoteId: string): boolean {
  return ownId.slice(13) < remoteId.slice(13);
}

/** The values of an SDP attribute. */
export function attributes(sdp: string, name: 'fingerprint' | 'ice-ufrag' | 'candidate'): readonly string[] {
  return linesAfter(sdp, `a=${name}:`);
}

export function ufragOf({ sdp }: Pick<Description, 'sdp'>): string | undefined {
  return attributes(sdp, 'ice-ufrag')[0];
}

export function readSignal(value: unknown): Signal | null {
  const { n, r, g, description, answers } = asObject(value) ?? {};
  const { type, sdp } = asObject(description) ?? {};
  if (!isLinkId(n) || (r !== undefined && !isLinkId(r))) return null;
  if (typeof g !== 'number' || !Number.isInteger(g) || g < 1 || g > MAX_GENERATION) return null;
  if ((type !== 'offer' && type !== 'answer') || !isDataOnly(sdp)) return null;
  if (answers !== undefined && !isText(answers, 256)) return null;
  return { n, r, g, description: { type, sdp }, answers };
}

/** No audio or video, and one certificate: the handshake must sign the one that DTLS verifies. */
function isDataOnly(sdp: unknown): sdp is string {
  if (!isText(sdp, MAX_SDP)) return false;
  const media = linesAfter(sdp, 'm=');
  return (
    media.length === 1 &&
    media.every((line) => line.startsWith('application ')) &&
    attributes(sdp, 'fingerprint').length === 1 &&
    attributes(sdp, 'ice-ufrag').length === 1 &&
    attributes(sdp, 'candidate').length <= MAX_CANDIDATES
  );
}

function linesAfter(sdp: string, prefix: string): readonly string[] {
  return sdp.split(/\r?\n/).flatMap((line) => (line.startsWith(prefix) ? line.slice(prefix.length) : []));
}

function isLinkId(value: unknown): value is string {
  return typeof value === 'string' && LINK_ID.test(value);
}
