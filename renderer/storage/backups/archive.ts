// Backup format 1: the database rows of one meeting, in lib0's `any` encoding. Attachments are only listed.
import { decodeAny, encodeAny } from 'lib0/buffer';
import * as v from 'valibot';
import type { Instant } from '../../../shared/domain/time.ts';
import { message, UserError } from '../../../shared/i18n/message.ts';

const FORMAT = 1;
/** Attachments are stored in parts of this size, so that none is in memory whole. */
export const PART_BYTES = 8 * 1024 * 1024;

const number = v.pipe(v.number(), v.finite());
const instant = v.custom<Instant>(Number.isFinite);
// Copied, because IndexedDB would store the whole buffer behind a view.
const bytes = v.pipe(
  v.instance(Uint8Array),
  v.transform((view) => view.slice()),
);
const files = v.optional(v.array(v.string()));
const stored = { at: instant, bytes, crc: number };

const ARCHIVE = v.object({
  meeting: v.object({
    createdAt: instant,
    deletedAt: v.optional(v.nullable(instant)),
    invitedAs: v.optional(v.string()),
  }),
  updates: v.array(v.object({ ...stored, seq: number })),
  snapshots: v.array(
    v.object({
      ...stored,
      files,
      through: number,
      floor: number,
      kind: v.string(),
      good: v.optional(v.picklist([0, 1])),
      vector: v.optional(bytes),
      version: v.optional(v.looseObject({ why: v.string(), name: v.string(), by: v.string() })),
    }),
  ),
  kept: v.array(v.object({ ...stored, files, state: v.string(), keptAt: instant, reason: v.string() })),
  attachments: v.array(
    v.object({
      sha256: v.string(),
      type: v.string(),
      size: v.pipe(number, v.minValue(0), v.maxValue(2 ** 36)),
    }),
  ),
  // Validated where they are used, as every setting is.
  room: v.unknown(),
  identity: v.unknown(),
  signingKey: v.unknown(),
  // Absent from backups of releases before 0.3.
  userName: v.optional(v.string()),
  /** Those of the meeting's addresses at which this computer hosted it on its network. */
  hostedAt: v.optional(v.array(v.string())),
});

export type Archive = v.InferOutput<typeof ARCHIVE>;

export function encodeArchive(rows: { readonly [Key in keyof Archive]: unknown }): Uint8Array {
  // Parsed first: what a restore would refuse must not pass for a backup.
  return encodeAny({ format: FORMAT, ...v.parse(ARCHIVE, rows) });
}

export function decodeArchive(encoded: Uint8Array): Archive {
  const rows = decodeAny(encoded);
  if (rows?.format > FORMAT) throw new UserError(message('desktop.backup.tooNew'));
  const parsed = v.safeParse(ARCHIVE, rows);
  if (!parsed.success) throw new UserError(message('desktop.backup.damaged'));
  // The keys in these are views too.
  const { room, signingKey } = parsed.output;
  return { ...parsed.output, ...decodeAny(encodeAny({ room, signingKey })) };
}

export function partNames({ sha256, size }: Archive['attachments'][number]): string[] {
  return Array.from({ length: Math.ceil(size / PART_BYTES) }, (_, index) => `${sha256}.${index}.part`);
}
