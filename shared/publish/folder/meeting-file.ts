// A meeting as a file of a Markdown folder. Its name, front matter and pictures all come from the redacted copy.

import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type { DisclosureTest } from '../../domain/files/confidential-quotes.ts';
import { fileName } from '../../domain/files/file-name.ts';
import type { Attachment, MeetingRecord } from '../../domain/meeting.ts';
import { statedDate } from '../../domain/run/held-dates.ts';
import type { ExportHost } from '../export-copy.ts';
import { folderCopy } from '../gate/copies.ts';
import { bytesOfAddress } from '../images.ts';
import { defaultPublishOptions, type PublishOptions } from '../publish-options.ts';
import { writeReadable } from '../readable/write-readable.ts';

export interface MeetingFile {
  /** The file's name without its extension: "2026-03-10-web-team-weekly". */
  readonly stem: string;
  readonly text: string;
  readonly pictures: readonly { readonly path: string; readonly bytes: Uint8Array }[];
}

export function fingerprint(...values: readonly unknown[]): string {
  return bytesToHex(sha256(utf8ToBytes(JSON.stringify(values)))).slice(0, 16);
}

/** Keeps only letters and digits, which every file system, shell and wiki link accepts. */
function slug(title: string): string {
  const words =
    title
      .normalize('NFKC')
      .toLowerCase()
      .match(/[\p{L}\p{N}][\p{L}\p{M}\p{N}]*/gu) ?? [];
  return fileName([...words.join('-')].slice(0, 60).join(''), 'meeting')
    .replaceAll(' ', '-')
    .replace(/-$/, '');
}

/** JSON is valid YAML, except for the characters that YAML forbids or reads as line breaks. */
function quoted(text: string): string {
  return JSON.stringify(text.replace(/[\p{Cc}\p{Cs}\u2028\u2029\ufeff\ufffe\uffff]+/gu, ' ').trim());
}

/** `record` includes what it takes from its series. `id` keeps its pictures apart from those of other meetings. */
export async function writeMeetingFile(
  id: string,
  record: MeetingRecord,
  layout: Partial<PublishOptions>,
  readPicture: ExportHost['readPicture'],
  discloses: DisclosureTest | null = null,
): Promise<MeetingFile> {
  const defaults = defaultPublishOptions('minutes', record.run.at(-1)?.at ?? record.meta.createdAt);
  const copy = folderCopy(record, { ...defaults, ...layout }, discloses);
  const found = new Map<Attachment, MeetingFile['pictures'][number]>();
  for (const picture of copy.pictures) {
    const address = (await readPicture(picture)) ?? '';
    const type = /^data:image\/(png|jpeg|gif);/.exec(address)?.[1];
    if (type)
      found.set(picture, {
        path: `images/${fingerprint(id, picture.id)}.${type}`,
        bytes: bytesOfAddress(address),
      });
  }
  const { markdown, pictures } = writeReadable(copy, (picture) => found.get(picture)?.path ?? null);
  const { meta, days } = copy.record;
  const title = meta.title.trim() || copy.t('untitledMeeting');
  const date = statedDate(days[0] && copy.days.get(days[0].id));
  const fields = [
    `title: ${quoted(title)}`,
    date && `date: ${date}`,
    meta.series && `series: ${quoted(meta.series)}`,
    `language: ${copy.language}`,
  ];
  return {
    stem: `${date ?? 'undated'}-${slug(title)}`,
    text: `---\n${fields.filter(Boolean).join('\n')}\n---\n\n${markdown}`,
    pictures: pictures.flatMap((picture) => found.get(picture) ?? []),
  };
}
