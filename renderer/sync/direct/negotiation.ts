// The one exchange of offer and answer that an RTCPeerConnection gets. A broken one is replaced, never renegotiated.

import { throttle } from '../../../shared/base/debounce.ts';
import type { Fingerprints } from './handshake.ts';
import { attributes, type Description, type Signal, ufragOf } from './signal.ts';

export type Outgoing = Pick<Signal, 'description' | 'answers'>;

export interface Negotiation {
  /** The peer's offer or answer. */
  readonly remote: Description | null;
  receive(signal: Signal): void;
  /** Sends our description again, unless it has just been sent. */
  resend(): void;
  fingerprints(): Fingerprints;
}

/** Candidates that are found within this time go into one signal. */
const GATHER_MS = 10;
const RESEND_MS = 1_500;
const MAX_CANDIDATES = 256;

/** Answers `offer`, or makes one. A failure closes `pc`. */
export function negotiate(
  pc: RTCPeerConnection,
  offer: Description | null,
  send: (signal: Outgoing) => void,
): Negotiation {
  const knownCandidates = new Set<string>();
  const publishSoon = throttle(publish, GATHER_MS);
  const fail = (): void => pc.close();
  let publishedAt = performance.now();
  let remote: Description | null = null;

  function publish(): void {
    const sdp = pc.signalingState === 'closed' ? undefined : pc.localDescription?.sdp;
    if (!sdp) return;
    publishedAt = performance.now();
    if (offer) send({ description: { type: 'answer', sdp }, answers: ufragOf(offer) });
    else send({ description: { type: 'offer', sdp } });
  }

  function setRemote(description: Description): Promise<void> {
    remote = description;
    for (const candidate of attributes(description.sdp, 'candidate')) knownCandidates.add(candidate);
    return pc.setRemoteDescription(description);
  }

  function addCandidates({ sdp }: Description): void {
    for (const candidate of attributes(sdp, 'candidate')) {
      if (knownCandidates.has(candidate) || knownCandidates.size >= MAX_CANDIDATES) continue;
      knownCandidates.add(candidate);
      // The other candidates may work where the browser refuses this one.
      pc.addIceCandidate({ candidate: `candidate:${candidate}`, sdpMLineIndex: 0 }).catch(() => {});
    }
  }

  pc.onicecandidate = publishSoon;
  (offer ? setRemote(offer).then(() => pc.setLocalDescription()) : pc.setLocalDescription()).then(
    publishSoon,
    fail,
  );

  return {
    get remote() {
      return remote;
    },
    receive: ({ description, answers }) => {
      if (remote) {
        if (ufragOf(description) === ufragOf(remote)) addCandidates(description);
      } else if (description.type === 'answer' && pc.localDescription) {
        if (answers === ufragOf(pc.localDescription)) setRemote(description).catch(fail);
      }
    },
    resend: () => {
      if (performance.now() - publishedAt >= RESEND_MS) publish();
    },
    fingerprints: () => ({ local: fingerprintOf(pc.localDescription), remote: fingerprintOf(remote) }),
  };
}

function fingerprintOf(description: Pick<Description, 'sdp'> | null): string {
  return (attributes(description?.sdp ?? '', 'fingerprint')[0] ?? '').trim().toLowerCase();
}
