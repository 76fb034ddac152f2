// When many share a host's uplink, one WebSocket frame can take longer than the page waits for a silent relay. So the gateway
// passes on whole frames only, and puts an empty text frame between them for each second in which one is arriving.

import type { Duplex } from 'node:stream';

const EMPTY_TEXT_FRAME = Buffer.from([0x81, 0]);
const TICK_MS = 1_000;
/** More than the stream's own keep-alive packets. */
const MIN_BYTES = 500;
/** On a full uplink, a download stalls while it backs off from lost packets. Reconnecting would start it all over. */
const STALL_TICKS = 15;

export interface CountedStream extends Duplex {
  /** Counts packets, whereas `data` waits for all of a write. A relay on this computer has none. */
  readonly rawStream?: { readonly bytesReceived: number } | null;
}

/** How many bytes at the start are whole frames of a server (RFC 6455). `null` for a frame over 64 KiB, which no relay sends. */
function wholeFrames(bytes: Buffer): number | null {
  let end = 0;
  while (end + 2 <= bytes.length) {
    const length = bytes.readUInt8(end + 1);
    if (length > 126) return null;
    if (length === 126 && end + 4 > bytes.length) break;
    const next = end + (length === 126 ? 4 + bytes.readUInt16BE(end + 2) : 2 + length);
    if (next > bytes.length) break;
    end = next;
  }
  return end;
}

/** Returns the function that writes the relay's bytes to the page. Like `write`, it returns false if the page is behind. */
export function writeWithProgress(relay: CountedStream, page: Duplex): (chunk: Buffer) => boolean {
  const received = (): number => relay.rawStream?.bytesReceived ?? 0;
  let held = Buffer.alloc(0);
  let reported = received();
  let ticksLeft = 0;
  const write = (frames: Buffer): boolean => {
    reported = received();
    return page.write(frames);
  };
  const timer = setInterval(() => {
    ticksLeft = received() - reported >= MIN_BYTES ? STALL_TICKS : ticksLeft - 1;
    if (ticksLeft > 0 && page.writable) write(EMPTY_TEXT_FRAME);
    reported = received();
  }, TICK_MS);
  relay.on('close', () => clearInterval(timer));

  return (chunk) => {
    const bytes = Buffer.concat([held, chunk]);
    const end = wholeFrames(bytes);
    if (end === null) page.destroy();
    else held = bytes.subarray(end);
    ticksLeft = held.length > 0 ? STALL_TICKS : 0;
    return !end || write(bytes.subarray(0, end));
  };
}
