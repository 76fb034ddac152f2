// The pictures of a Word or OpenDocument file, which become attachments of the items that show them.

import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { withoutCameraData } from '../../domain/files/camera-data.ts';
import { mediaType, previewOf } from '../../domain/files/file-kinds.ts';
import { MAX_FILE_SIZE } from '../../domain/files/file-pieces.ts';
import { filesInTexts } from '../../domain/files/text-files.ts';
import type { AttachmentId } from '../../domain/ids.ts';
import type { Attachment } from '../../domain/meeting.ts';
import { agendaItems } from '../../domain/plan/find-item.ts';
import { message } from '../../i18n/message.ts';
import type { ImportedMeeting, ImportResult } from '../import-page.ts';
import { countRecord } from '../report/count-record.ts';
import { createFinding, type Finding } from '../report/fidelity-report.ts';
import { PICTURE, type Picture } from '../tree/page.ts';
import { type CropOf, cropPicture } from './crop-picture.ts';
import type { ReadOptions } from './pdf.ts';
import { zipDirectory } from './unzip.ts';

const MOST_PICTURES = 200;
const MAX_PICTURE_BYTES = 2 * MAX_FILE_SIZE;

/**
 * `take` gives the attributes for the `<img>` of a part of the package; none if it cannot be kept. `findings` tells of the
 * pictures that the document crops, since it still holds what was cut off.
 */
export function collectPictures(bytes: Uint8Array, { newId, redraw }: Pick<ReadOptions, 'newId' | 'redraw'>) {
  const entries = zipDirectory(bytes);
  const pictures: Picture[] = [];
  const findings: Finding[] = [];
  let total = 0;
  const take = async (path: string, crop?: CropOf): Promise<Record<string, string>> => {
    if (crop) findings.push(createFinding('unseen', null, '', message('import.finding.cropped')));
    const entry = previewOf(path) === 'image' ? entries.get(path) : undefined;
    const room = Math.min(MAX_FILE_SIZE, MAX_PICTURE_BYTES - total);
    if (!entry || entry.size > room || pictures.length >= MOST_PICTURES) return {};
    total += entry.size;
    try {
      const [id, file] = [newId() as AttachmentId, entry.read()];
      const shown = crop
        ? await cropPicture(file, crop, redraw)
        : { content: withoutCameraData(file) ?? file, ending: path.slice(path.lastIndexOf('.')) };
      if (!shown || shown.content.length > room) return {};
      const { content, ending } = shown;
      const name = `image${pictures.length + 1}${ending}`;
      pictures.push({ id, name, bytes: content, sha256: bytesToHex(sha256(content)) });
      return { [PICTURE]: id };
    } catch {
      // A damaged picture is reported like one in an unknown format.
      return {};
    }
  };
  return { pictures, findings, take };
}

/** A picture that is in no text, such as a letterhead, stays in the original only. */
export function withPictures(
  { earlier, ...newest }: ImportResult,
  pictures: readonly Picture[],
): ImportResult & { readonly attachments: ReadonlyMap<string, Uint8Array> } {
  const left = new Set(pictures);
  const attachments = new Map<string, Uint8Array>();
  const attach = <Meeting extends ImportedMeeting>(meeting: Meeting): Meeting => {
    const { record, report } = meeting;
    const shown = filesInTexts(record);
    if (shown.size === 0) return meeting;
    const texts = agendaItems(record.days).map(({ id, prep, minutes }) => ({
      id,
      json: JSON.stringify([prep, minutes]),
    }));
    const files = pictures
      .filter(({ id }) => shown.has(id))
      .map((picture): Attachment => {
        const { bytes, ...file } = picture;
        const item = texts.find(({ json }) => json.includes(`"${file.id}"`))?.id ?? null;
        left.delete(picture);
        // A copy, since the caller may hand its buffer to another thread.
        attachments.set(file.sha256, bytes.slice());
        const type = mediaType(file.name);
        return { ...file, label: '', author: '', date: null, type, size: bytes.length, item };
      });
    const whole = { ...record, attachments: [...record.attachments, ...files] };
    return { ...meeting, record: whole, report: { ...report, counts: countRecord(whole) } };
  };
  const [first, others] = [attach(newest), earlier?.map(attach)];
  const findings = [...left].map(() => createFinding('image', null, '', message('import.finding.image')));
  const report = { ...first.report, findings: [...first.report.findings, ...findings] };
  return { ...first, report, ...(others && { earlier: others }), attachments };
}
