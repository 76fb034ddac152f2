// One clock in the room, as pure arithmetic: time, ticks and messages come in from outside. Room time is that of a
// reference: of the members whose time counts (the settled ones) the one whose name sorts first. Everybody else measures
// their offset from it, directly or along a chain of neighbours, and follows. Whoever takes over, carries the time on.
//
// Rules (the tests name them):
// C1  A newcomer is not settled: it measures against somebody who is, takes over room time, and only then counts.
// C2  Where nobody is settled, the first by name settles at once with its own clock; so does who is alone in the room.
// C3  Once taken over, room time is moved by at most 5 ms a second and never goes back; only over 250 ms it jumps. In its
//     first ten seconds it is moved by up to 50 ms a second, and does not count for others while it is.
// C4  The best of the last probes counts: the shortest way there and back, aged by what clocks drift.
// C5  A sleep counts as time that has passed (steady-clock.ts). After it a member measures again before it counts.
// C6  Until there are others room time is this computer's clock; again once that is set, unless the timer runs.
// C7  While the timer runs, the clock that started it counts before all others; room time is never before its latest press.
// C8  In a large room a member probes only those who may be the reference, and seldom. That one tells when its time jumps.

import type { Instant } from '../../../../shared/domain/time.ts';
import { SMALL_MEETING } from '../../../sync/transport.ts';
import {
  type ClockPeer,
  candidates,
  chooseReference,
  chooseTargets,
  chooseWay,
  hopsThrough,
  isSettled,
  isTimerSource,
  maySettle,
  worstFollower,
} from './clock-election.ts';
import {
  bestSample,
  isEnough,
  type Measured,
  newMeasured,
  nextProbe,
  noteProbe,
  PROBE_EVERY,
  SLEW,
  startBurst,
  takeAnswer,
} from './clock-samples.ts';
import { type ClockWord, decodeClock, encodeClock } from './clock-wire.ts';
import { createSteadyClock, JUMP, type SteadyClock, type SteadyClockOptions } from './steady-clock.ts';

export interface ClockCoreOptions extends SteadyClockOptions {
  readonly name: string;
  readonly send: (session: string, bytes: Uint8Array) => void;
}

export interface ClockCore extends Pick<SteadyClock, 'setTimer'> {
  /** Room time in whole milliseconds, because Temporal and the document refuse fractions. */
  now(): Instant;
  /** What room time is ahead of this computer's clock, milliseconds; exactly 0 while room time is that clock. */
  offset(): number;
  /** `null` while nothing was measured. For the reference: by how much the others may be off. */
  uncertainty(): number | null;
  readonly settled: boolean;
  /** `alone`: a relay says that nobody else is in the room. */
  setPeers(peers: readonly ClockPeer[], alone: boolean): void;
  receive(session: string, bytes: Uint8Array): void;
  /** Sends what is due; gives the milliseconds after which it wants to be called again. */
  tick(): number;
  /** The computer may have slept. */
  resume(): void;
}

const STEP = 250;
/** Milliseconds for which a time that was taken over is young, and by how much a second it is moved then. */
const YOUNG = 10_000;
const YOUNG_SLEW = 50 / 1000;
/** How long to wait for a member of a lower name who is not linked. */
const PATIENCE = 3_000;
/** While it is not settled it looks this often. */
const LOOK_EVERY = 250;
/** Ticks that stood still for longer were a sleep. */
const FROZEN = 3 * PROBE_EVERY;
/** In a large room: the time between probes for each member, and while looking for a clock that counts. */
const PER_MEMBER = 4_000;
const SEARCH_EVERY = 1_000;
/** A clock whose possible error exceeds this many milliseconds probes its reference as often as in a small room. */
const ROUGH = 150;

/** A peer that is slow to answer is asked less often, or a crowd would keep it slow. */
const retryAfter = ({ open }: Measured): number => SEARCH_EVERY * Math.max(1, open.size);

export function createClockCore({ name, send, ...clocks }: ClockCoreOptions): ClockCore {
  const own = createSteadyClock(clocks);
  const mono = own.elapsed;
  /** Room time minus monotonic time; `null`: room time is the computer's clock. */
  let base: number | null = null;
  let target = 0;
  let movedAt = mono();
  let takenAt = Number.NEGATIVE_INFINITY;
  let settled = false;
  let epoch = 0;
  let error = 0;
  let alone = false;
  let following: string | null = null;
  let peersSince = mono();
  let tickedAt = mono();
  let jumps = 0;
  /** What those who have probed this clock in a large room were last told. */
  let [told, toldAt] = ['', 0];
  /** The peers that have not answered a probe since this clock's last change. */
  let untold = new Set<Measured>();
  const peers = new Map<string, Measured>();

  function now(): number {
    noticeJump();
    if (base === null) return own.now();
    const at = mono();
    const most = Math.max(0, at - movedAt) * (isYoung() ? YOUNG_SLEW : SLEW);
    base += Math.max(-most, Math.min(most, target - base));
    movedAt = at;
    if (following === null && own.floor() - (at + base) > JUMP) {
      moveTo(own.floor() - at);
      epoch += 1;
    }
    own.set(at + base);
    return at + base;
  }

  function noticeJump(): void {
    if (jumps === own.jumps()) return;
    jumps = own.jumps();
    if (own.isIdle() && peers.size === 0) base = null;
    measureAgain(true);
  }

  function measureAgain(hasSlept: boolean): void {
    if (hasSlept && all().some(isSettled)) settled = false;
    peers.forEach(startBurst);
  }

  const isYoung = () => mono() - takenAt < YOUNG;
  const isMoving = () => base !== null && Math.abs(target - base) > 1;

  function moveTo(next: number): void {
    base = next;
    target = next;
    movedAt = mono();
  }

  /** From here on room time goes on by itself, whatever is done to the computer's clock. */
  function holdOn(): number {
    if (base === null) moveTo(own.now() - mono());
    return base ?? 0;
  }

  const all = () => candidates([...peers.values()], own.isSource());
  const reference = () => chooseReference(settled ? name : null, all());

  function way(): Measured | null {
    const first = reference();
    return first === null || first === name ? null : chooseWay(first, all());
  }

  function word(): ClockWord {
    const first = reference() ?? '';
    const through = way();
    return {
      settled: settled && !(isYoung() && isMoving()),
      slewing: isMoving(),
      source: own.isSource(),
      epoch,
      hops: through ? hopsThrough(through, first) + 1 : 0,
      uncertainty: through && base !== null ? error + Math.abs(target - base) : 0,
      reference: first,
    };
  }

  function receive(session: string, bytes: Uint8Array): void {
    const peer = peers.get(session);
    const message = decodeClock(bytes);
    if (!peer || !message) return;
    noticeJump();
    if (peer.word && message.word.epoch !== peer.word.epoch) startBurst(peer);
    peer.word = message.word;
    if (message.kind === 'answer' && message.asked >= toldAt) untold.delete(peer);
    if (message.kind === 'answer') takeAnswer(peer, message, mono());
    else {
      // Somebody is about to rely on it.
      if (settled) holdOn();
      const came = now();
      send(session, encodeClock({ kind: 'answer', word: word(), asked: message.asked, came, left: now() }));
    }
    follow();
  }

  function follow(): void {
    if (!own.isSource() && !own.isIdle() && all().some(isTimerSource)) settled = false;
    const through = way();
    if (through && through.session !== following) startBurst(through);
    following = through?.session ?? null;
    if (through) adjust(through);
    else if (settled) target = base ?? target;
    else settled = maySettle(name, all(), alone || peers.size > all().length, mono() - peersSince > PATIENCE);
  }

  function adjust(through: Measured): void {
    const best = bestSample(through.samples, mono());
    if (!best || !through.word || !isEnough(through, mono())) return;
    error = best.error + through.word.uncertainty;
    const isNew = base === null;
    now();
    const off = best.base - holdOn();
    target = best.base;
    if (isNew || Math.abs(off) > STEP) {
      moveTo(best.base);
      takenAt = mono();
      // Who follows this clock starts to measure again.
      if (settled || !isNew) epoch += 1;
    }
    settled = true;
    if (through.word.source) own.markSource();
  }

  function probe(peer: Measured, at: number): void {
    noteProbe(peer, at);
    send(peer.session, encodeClock({ kind: 'probe', word: word(), asked: at }));
    const isFollowed = peer.session === following;
    const isMeasuring = isFollowed && !isEnough(peer, at);
    peer.nextAt = nextProbe(peer, !settled || isMeasuring, isFollowed && isYoung());
    if (peers.size < SMALL_MEETING || (isFollowed && peer.burst > 0)) return;
    const isSoon = !settled || isMeasuring || !isSettled(peer) || (isFollowed && isYoung());
    // What was measured while a crowd arrived may be far off.
    const usual = isFollowed && error > ROUGH ? PROBE_EVERY : peers.size * PER_MEMBER;
    peer.nextAt = at + (isSoon ? retryAfter(peer) * (settled && !isMeasuring ? 3 : 1) : usual);
  }

  /** The peers to probe when they are due. */
  function targets(at: number): readonly Measured[] {
    const linked = [...peers.values()].filter((peer) => peer.linked);
    if (peers.size < SMALL_MEETING) return linked;
    const news = `${epoch} ${own.isSource()}`;
    if (word().settled && news !== told) {
      [told, toldAt] = [news, at];
      untold = new Set(linked.filter((peer) => peer.word));
    }
    for (const peer of linked) if (untold.has(peer) && at - peer.lastAt >= retryAfter(peer)) probe(peer, at);
    // The clock that started the timer counts once it knows that no other does.
    const rounds = own.isSource() ? peers.size : (at - peersSince) / PATIENCE;
    return chooseTargets(name, linked, reference(), following, rounds);
  }

  return {
    now: () => Math.round(now()) as Instant,
    setTimer: own.setTimer,
    // Two readings of one clock may have a millisecond between them.
    offset: () => (base === null ? own.offset() : now() - clocks.wall()),
    get settled() {
      return settled;
    },
    uncertainty: () => {
      if (!settled || base === null) return null;
      return way() ? word().uncertainty : worstFollower(name, [...peers.values()]);
    },
    setPeers: (list, isAlone) => {
      alone = isAlone;
      if (peers.size === 0) peersSince = mono();
      const gone = new Set(peers.keys());
      for (const peer of list) {
        gone.delete(peer.session);
        if (peers.get(peer.session)?.linked !== peer.linked) peers.set(peer.session, newMeasured(peer));
      }
      for (const session of gone) peers.delete(session);
      follow();
    },
    receive,
    tick: () => {
      const at = mono();
      tickedAt = at;
      now();
      const usual = peers.size < SMALL_MEETING ? PROBE_EVERY : SEARCH_EVERY;
      let next = at + (settled ? usual : LOOK_EVERY);
      for (const peer of targets(at)) {
        if (at >= peer.nextAt) probe(peer, at);
        next = Math.min(next, peer.nextAt);
      }
      follow();
      return Math.max(10, next - at);
    },
    resume: () => {
      noticeJump();
      measureAgain(mono() - tickedAt > FROZEN);
      follow();
    },
  };
}
