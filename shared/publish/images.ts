// Pictures travel through an export as `data:` addresses. Their type and size are read from their bytes, not from their name.

import { base64, base64nopad } from '@scure/base';
import { imageMeta } from 'image-meta';
import { orNull } from '../base/result.ts';

export interface Picture {
  readonly type: 'png' | 'jpeg' | 'gif' | 'webp';
  readonly bytes: Uint8Array;
  /** Pixels. */
  readonly width: number;
  readonly height: number;
}

export function dataAddress(type: string, bytes: Uint8Array): string {
  return `data:${type};base64,${base64.encode(bytes)}`;
}

/** Accepts wrapped lines and missing padding, as browsers do. */
export function bytesOfAddress(address: string): Uint8Array {
  const data = address.slice(address.indexOf(',') + 1).replace(/\s/g, '');
  return (data.length % 4 === 0 ? base64 : base64nopad).decode(data);
}

const TYPES: Readonly<Record<string, Picture['type']>> = {
  png: 'png',
  jpg: 'jpeg',
  gif: 'gif',
  webp: 'webp',
};

/** `null` for bytes that are none of the four types. */
export function readPicture(bytes: Uint8Array): Picture | null {
  const meta = orNull(() => imageMeta(bytes));
  const type = TYPES[meta?.type ?? ''];
  return type && meta?.height ? { type, bytes, width: meta.width, height: meta.height } : null;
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
