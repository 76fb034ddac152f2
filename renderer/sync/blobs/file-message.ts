// What is said about files over their channel. Reading never throws; `null` is nothing that an app of
// ours says.

import { bytesToHex, hexToBytes } from '@noble/hashes/utils.js';
import * as decoding from 'lib0/decoding';
import * as encoding from 'lib0/encoding';
import {
  countPieces,
  type FileManifest,
  MAX_FILE_SIZE,
  PIECE_SIZE,
} from '../../../shared/domain/files/file-pieces.ts';

export type FileMessage =
  /** All files of the meeting that the sender has whole. `asks`: it has yet to hear what the other has. */
  | { readonly kind: 'have'; readonly asks: boolean; readonly files: readonly string[] }
  | { readonly kind: 'ask-manifest'; readonly sha256: string }
  | { readonly kind: 'manifest'; readonly sha256: string; readonly manifest: FileManifest }
  | { readonly kind: 'ask-piece'; readonly sha256: string; readonly index: number }
  | {
      readonly kind: 'piece';
      readonly sha256: string;
      readonly index: number;
      readonly bytes: Uint8Array<ArrayBuffer>;
    }
  /** The answer where a file is not, or no longer, to be had. */
  | { readonly kind: 'lacks'; readonly sha256: string };

const KINDS: readonly FileMessage['kind'][] = [
  'have',
  'ask-manifest',
  'manifest',
  'ask-piece',
  'piece',
  'lacks',
];
const HASH_BYTES = 32;
/** Files that one computer names. */
export const MAX_FILES = 2_000;

export function writeFileMessage(message: FileMessage): Uint8Array {
  return encoding.encode((encoder) => {
    const hash = (hex: string) => encoding.writeUint8Array(encoder, hexToBytes(hex));
    encoding.writeUint8(encoder, KINDS.indexOf(message.kind));
    if (message.kind === 'have') {
      encoding.writeUint8(encoder, message.asks ? 1 : 0);
      for (const file of message.files.slice(0, MAX_FILES)) hash(file);
      return;
    }
    hash(message.sha256);
    if (message.kind === 'manifest') {
      encoding.writeVarUint(encoder, message.manifest.size);
      for (const piece of message.manifest.pieces) hash(piece);
    }
    if ('index' in message) encoding.writeVarUint(encoder, message.index);
    if (message.kind === 'piece') encoding.writeUint8Array(encoder, message.bytes);
  });
}

export function readFileMessage(bytes: Uint8Array): FileMessage | null {
  try {
    const decoder = decoding.createDecoder(bytes);
    const kind = KINDS[decoding.readUint8(decoder)];
    const message = kind ? readFields(kind, decoder) : null;
    return decoding.hasContent(decoder) ? null : message;
  } catch (error) {
    if (error instanceof Error) return null;
    throw error;
  }
}

function readFields(kind: FileMessage['kind'], decoder: decoding.Decoder): FileMessage | null {
  const hash = () => bytesToHex(decoding.readUint8Array(decoder, HASH_BYTES));
  const left = () => decoder.arr.length - decoder.pos;
  const hashes = (most: number) => {
    if (left() > most * HASH_BYTES) throw new Error('Too many');
    return Array.from({ length: Math.ceil(left() / HASH_BYTES) }, hash);
  };
  if (kind === 'have') return { kind, asks: decoding.readUint8(decoder) === 1, files: hashes(MAX_FILES) };
  const sha256 = hash();
  switch (kind) {
    case 'ask-manifest':
    case 'lacks':
      return { kind, sha256 };
    case 'manifest': {
      const size = decoding.readVarUint(decoder);
      const pieces = hashes(countPieces(MAX_FILE_SIZE));
      const isWhole = size <= MAX_FILE_SIZE && pieces.length === countPieces(size);
      return isWhole ? { kind, sha256, manifest: { size, pieces } } : null;
    }
    case 'ask-piece':
      return { kind, sha256, index: decoding.readVarUint(decoder) };
    case 'piece': {
      const index = decoding.readVarUint(decoder);
      if (left() > PIECE_SIZE) return null;
      return { kind, sha256, index, bytes: decoding.readUint8Array(decoder, left()).slice() };
    }
  }
}
