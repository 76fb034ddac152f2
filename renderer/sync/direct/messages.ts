// The wire format of a direct link. Variants and fields are numbered by position: add new ones at the end.

import {
  bool,
  bytes,
  type Codec,
  type Decoded,
  decode,
  encode,
  list,
  oneOf,
  struct,
  uint,
  union,
} from '../../../shared/relay/codec.ts';
import { text } from '../relay/payloads.ts';

/** Apps with different numbers refuse each other. */
export const PROTOCOL = 2;
export const MAX_MESSAGE_BYTES = 40_000_000;
/** Leaves room for the headers of a frame. */
export const MAX_PART_BYTES = MAX_MESSAGE_BYTES - 100;
export const MAX_NAME = 200;
const MAX_FRAME_PARTS = 8;
const MAX_NEIGHBOURS = 128;
export const MAX_PRESENCE_ENTRIES = 80;

/** All remaining bytes. */
const rest: Codec<Uint8Array> = {
  write: (value, output) => void output.push(value),
  read: (input) => bytes(input.bytes.length - input.offset).read(input),
};

/** Repeats `codec` to the end of the input, at most `max` times. */
function repeated<T>(codec: Codec<T>, max: number): Codec<readonly T[]> {
  return {
    write(values, output) {
      for (const value of values) codec.write(value, output);
    },
    read(input) {
      const values: T[] = [];
      while (input.offset < input.bytes.length && values.length < max) values.push(codec.read(input));
      return values;
    },
  };
}

function bigEndian(type: 'Uint32' | 'Float64', size: number): Codec<number> {
  const raw = bytes(size);
  return {
    write(value, output) {
      const buffer = new ArrayBuffer(size);
      new DataView(buffer)[`set${type}`](0, value);
      output.push(new Uint8Array(buffer));
    },
    read: (input) => new DataView(raw.read(input).slice().buffer)[`get${type}`](0),
  };
}

const uint32 = bigEndian('Uint32', 4);
const float64 = bigEndian('Float64', 8);
const body = bytes(0, MAX_MESSAGE_BYTES);
const name = text(MAX_NAME);

/** `rotation`: the owner's signed end of the room. */
const kind = oneOf(['frame', 'heartbeat', 'file', 'rotation', 'standby']);
export type MessageKind = Decoded<typeof kind>;

/** One message of a data channel. */
export const PACKET = union({
  hello: { body: rest },
  proof: { body: rest },
  /** From the impolite side: both now use this connection. */
  activate: {},
  /** `refused`: do not connect again soon. */
  goodbye: { refused: bool },
  message: { kind, body: rest },
  firstChunk: { kind, id: uint32, total: uint32, body: rest },
  nextChunk: { id: uint32, body: rest },
  /**
   * Never sent. Apps up to 0.9.0 answer each chunk with one, and an unknown packet ends a link. Where the relay keeps no log, only
   * that link brings such an app the newer document that makes it read-only.
   */
  receipt: {},
});
export type Packet = Decoded<typeof PACKET>;

/** Frames count from 1 on each connection, and each connection has a higher epoch than the last. */
const POSITION = struct({ epoch: uint, seq: uint });
export type Position = Decoded<typeof POSITION>;

/** The messages of y-protocols. `step1` is a state vector, and `step2` all that its sender lacked. */
const PART = union({
  sync: { step: oneOf(['step1', 'step2', 'update']), body },
  presence: { body },
});
export type Part = Decoded<typeof PART>;

const FRAME = struct({ position: POSITION, parts: repeated(body, MAX_FRAME_PARTS) });

export interface Frame {
  readonly position: Position;
  readonly parts: readonly Part[];
}

export function encodeFrame({ position, parts }: Frame): Uint8Array {
  return encode(FRAME, { position, parts: parts.map((part) => encode(PART, part)) });
}

export function decodeFrame(source: Uint8Array): Frame | null {
  const frame = decode(FRAME, source);
  const parts = frame?.parts.map((part) => decode(PART, part)) ?? [];
  if (!frame || parts.length === 0 || !parts.every((part) => part !== null)) return null;
  return { position: frame.position, parts };
}

/** `state` is JSON: an object, or `null` for no presence. */
const PRESENCE_ENTRY = struct({ client: uint, clock: uint, state: text(4_096) });
export type PresenceEntry = Decoded<typeof PRESENCE_ENTRY>;
export const PRESENCE = list(PRESENCE_ENTRY, MAX_PRESENCE_ENTRIES);

/** `isServed`: the sender meets the receiver on a relay. `isQuiet`: it needs nothing on this link now. `isNeeded`: it wants to keep the link. */
export const STANDBY = struct({ isServed: bool, isQuiet: bool, isNeeded: bool });
export type Standby = Decoded<typeof STANDBY>;

export const HEARTBEAT = struct({
  sentAt: float64,
  /** The `sentAt` of the last heartbeat received, and how long ago it arrived. */
  echo: float64,
  echoAgeMs: float64,
  digest: bytes(16),
  /** All frames up to here are on the sender's disk. Epoch 0: it is still saving. */
  ack: POSITION,
  /** Of large messages that are still to come. */
  queuedBytes: uint,
  /** The neighbours that the previous heartbeat did not list. */
  introduced: list(
    struct({ protocol: uint, schema: uint, client: uint, user: name, device: name, session: name, name }),
    MAX_NEIGHBOURS,
  ),
  /** `status`: 4 times the tenths of a second since it was heard, plus 2 if its link is open, plus 1 if it is in sync. */
  neighbours: list(struct({ client: uint, status: uint }), MAX_NEIGHBOURS),
});
export type Heartbeat = Decoded<typeof HEARTBEAT>;
