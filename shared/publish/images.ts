// Pictures travel through an export as `data:` addresses. Their type and size are read from their bytes, not from their name.

import { fromBase64, toBase64 } from './base64.ts';

export interface Picture {
  readonly type: 'png' | 'jpeg' | 'gif' | 'webp';
  readonly bytes: Uint8Array;
  /** Pixels. */
  readonly width: number;
  readonly height: number;
}

export function dataAddress(type: string, bytes: Uint8Array): string {
  return `data:${type};base64,${toBase64(bytes)}`;
}

export function bytesOfAddress(address: string): Uint8Array {
  return fromBase64(address.slice(address.indexOf(',') + 1));
}

/** `null` for bytes that are none of the four types. */
export function readPicture(bytes: Uint8Array): Picture | null {
  if (bytes.length < 30) return null;
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const head = String.fromCharCode(...bytes.subarray(0, 16));
  const picture = (type: Picture['type'], width: number, height: number): Picture | null =>
    width > 0 && height > 0 ? { type, bytes, width, height } : null;
  const little = (at: number): number => view.getUint16(at, true);
  if (head.startsWith('\x89PNG')) return picture('png', view.getUint32(16), view.getUint32(20));
  if (head.startsWith('GIF8')) return picture('gif', little(6), little(8));
  if (head.endsWith('WEBPVP8X')) return picture('webp', little(24) + 1, little(27) + 1);
  if (head.endsWith('WEBPVP8 ')) return picture('webp', little(26) & 0x3fff, little(28) & 0x3fff);
  if (head.endsWith('WEBPVP8L')) {
    const bits = view.getUint32(21, true);
    return picture('webp', (bits & 0x3fff) + 1, ((bits >> 14) & 0x3fff) + 1);
  }
  if (!head.startsWith('\xff\xd8')) return null;
  for (let at = 2; at + 9 < bytes.length; at += 2 + view.getUint16(at + 2)) {
    const marker = view.getUint16(at);
    const isFrameHeader = marker >= 0xffc0 && marker <= 0xffc2;
    if (isFrameHeader) return picture('jpeg', view.getUint16(at + 7), view.getUint16(at + 5));
  }
  return null;
}

/** The room for a logo, in points. */
export const LOGO_ROOM = { width: 170, height: 42 } as const;

/** In points: `percent` of the room, or its own size at 96 dpi, and never more than fits. */
export function pictureWidth(
  picture: Picture,
  percent: number | null,
  room: { readonly width: number; readonly height: number },
): number {
  const wanted = percent === null ? picture.width * 0.75 : (room.width * percent) / 100;
  return Math.max(1, Math.min(wanted, room.width, (room.height * picture.width) / picture.height));
}
