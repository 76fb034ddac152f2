// What comes over a link, part for part to whom it concerns; and what y-webrtc sends over it.

import * as Y from 'yjs';
import type { BanList } from '../validation/ban-list.ts';
import type { UpdateValidator } from '../validation/update-validator.ts';
import { type Part, readFrame, readPart, writePart } from './frame.ts';
import type { Heartbeats } from './heartbeats.ts';
import type { PresenceGossip } from './presence-gossip.ts';
import type { Resync } from './resync.ts';
import type { Wire } from './wire.ts';

export interface FrameRouter {
  /** A frame of the other end. */
  take(wire: Wire, bytes: Uint8Array): void;
  /**
   * A message of y-webrtc. Its broadcasts are not passed on, because it does not know where a change came from (90
   * messages a key among ten, instead of 9): broadcast.ts and presence-gossip.ts do that.
   */
  pass(wire: Wire, message: Uint8Array): void;
}

interface FrameRouterOptions {
  readonly banList: BanList;
  readonly validator: UpdateValidator;
  readonly sync: Resync;
  readonly presence: PresenceGossip;
  readonly beats: Heartbeats;
  readonly version: () => number;
}

export function createFrameRouter({
  banList,
  validator,
  sync,
  presence,
  beats,
  version,
}: FrameRouterOptions): FrameRouter {
  const takePart = (wire: Wire, { kind, body }: Part, done: () => void) => {
    // A strike for an earlier part may have closed it.
    if (!wire.open) return;
    const { change, hello } = wire.open;
    switch (kind) {
      case 'presence':
        presence.take(wire, body);
        return done();
      case 'step1':
        if (!wire.mayAsk.take()) return banList.strike(hello, 'too many requests');
        if (!isStateVector(body)) return banList.strike(hello, 'bad frame');
        wire.peer.emit('data', writePart({ kind, body }));
        return done();
      case 'step2':
      case 'update': {
        const asked = kind === 'step2' && wire.sync.askedAt !== null;
        validator.take({ change, update: body, asked, done });
        if (!asked) return;
        sync.answered(wire);
        // Both ends know at once that they are equal, and what has arrived.
        beats.send(wire);
      }
    }
  };

  const take = (wire: Wire, bytes: Uint8Array) => {
    if (!wire.open) return;
    const frame = readFrame(bytes);
    if (!frame) return banList.strike(wire.open.hello, 'bad frame');
    const { change } = wire.open;
    const whole = frame.parts.some(({ kind }) => kind === 'step2');
    let left = frame.parts.length;
    for (const part of frame.parts) {
      takePart(wire, part, () => {
        left -= 1;
        if (left === 0 && wire.open?.change === change) wire.acks.took(frame.stamp, whole);
      });
    }
  };

  const pass = (wire: Wire, message: Uint8Array) => {
    const part = readPart(message);
    if (part?.kind === 'step1') sync.ask(wire);
    else if (part?.kind === 'step2') wire.post([message], version(), true);
    else if (part?.kind === 'presence' && wire.opening) wire.post([message], null);
  };

  return { take, pass };
}

function isStateVector(bytes: Uint8Array): boolean {
  try {
    Y.decodeStateVector(bytes);
    return true;
  } catch (error) {
    if (error instanceof Error) return false;
    throw error;
  }
}
