// The backup folder, as the shell offers it to the page. The page decides what goes in; the shell checksums, verifies
// and rotates. The layout is described in docs/desktop-internals.md.
import * as v from 'valibot';

export const MAX_BACKUP_BYTES = 256 * 1024 * 1024;
/** `TIME.backup` holds a meeting with its history; `SHA256.INDEX.part` holds a part of an attachment. */
export const BACKUP_NAME = /^(?:\d{1,15}\.backup|[0-9a-f]{64}\.\d{1,5}\.part)$/;

const meeting = v.pipe(v.string(), v.regex(/^[\w-]{1,64}$/));
const name = v.pipe(v.string(), v.regex(BACKUP_NAME));
/** `restore` is a folder that the user chose to restore from, and `earlier` the default folder before 0.10.0. */
const source = v.picklist(['backups', 'restore', 'earlier']);
const text = v.pipe(v.string(), v.maxLength(200));
/** What a list shows without reading the whole backup. `state` changes whenever the meeting does. */
export const BACKUP_LABEL = v.object({
  title: text,
  state: text,
  deleted: v.boolean(),
  /** The meeting's first day, or `null`. Absent from backups of releases before 0.3. */
  date: v.optional(v.fallback(v.nullable(v.pipe(v.string(), v.isoDate())), null)),
  /** The profile that made this automatic backup, and that alone may rotate it out. An export names none. */
  device: v.optional(text),
  /** Set for a series' own documents, whose `title` is the series' name. Absent from backups of releases before 0.6. */
  kind: v.optional(v.picklist(['series', 'tasks', 'closed'])),
  /** Absent from backups of releases up to 0.10.0, as `createdAt` is. */
  template: v.optional(v.boolean()),
  /** When the meeting first came into a library. A restore keeps this time. */
  createdAt: v.optional(v.number()),
  /** When it was made, if its name is later than that: names keep growing when the clock is set back. */
  madeAt: v.optional(v.pipe(v.number(), v.minValue(0), v.maxValue(1e15))),
});

export const BACKUP_ENTRY = { meeting, name, label: v.nullable(BACKUP_LABEL) };

export const BACKUP_CHECKS = {
  'backup:settings': v.nullable(v.boolean()),
  'backup:choose': v.picklist(['backups', 'restore']),
  'backup:list': source,
  'backup:move': text,
  'backup:read': v.strictObject({ source, meeting, name }),
  'backup:remove': meeting,
  'backup:write': v.strictObject({
    ...BACKUP_ENTRY,
    bytes: v.custom<Uint8Array>((bytes) => bytes instanceof Uint8Array && bytes.length <= MAX_BACKUP_BYTES),
  }),
};

/** An export is for another device. */
export type BackupTarget = 'backups' | 'export';
export type BackupSource = v.InferOutput<typeof source>;
export type BackupLabel = v.InferOutput<typeof BACKUP_LABEL>;

export interface BackupSettings {
  readonly folder: string;
  readonly enabled: boolean;
}

export interface MeetingBackups {
  readonly meeting: string;
  /** Of the newest backup; `null` when that cannot be read. */
  readonly label: BackupLabel | null;
  /** Newest first. */
  readonly times: readonly number[];
  /** The true dates of those `times` that are too late. */
  readonly madeAt?: Readonly<Record<number, number>>;
  readonly names: readonly string[];
}

export interface BackupAnswers {
  /** A boolean payload first switches automatic backups on or off. */
  'backup:settings': BackupSettings;
  /** Asks the user for that folder; false when they cancel. */
  'backup:choose': boolean;
  'backup:list': readonly MeetingBackups[];
  /** Moves that device's backups from `earlier` to the default folder. Answers with the folder if it moved any. */
  'backup:move': string | null;
  'backup:read': Uint8Array;
  'backup:remove': null;
  'backup:write': null;
}

export type BackupChannel = keyof typeof BACKUP_CHECKS;

/** One function per channel. Each rejects with a message for the user. */
export type BackupFolder = {
  readonly [C in BackupChannel as C extends `backup:${infer Name}` ? Name : never]: (
    payload: v.InferOutput<(typeof BACKUP_CHECKS)[C]>,
  ) => Promise<BackupAnswers[C]>;
};
