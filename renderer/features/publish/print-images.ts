// The images of the texts as they go into a document that is one file: a camera's pictures made as small as paper needs.

import { mediaType, previewOf } from '../../../shared/domain/files/file-kinds.ts';
import { filesInTexts } from '../../../shared/domain/files/text-files.ts';
import type { AttachmentId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import type { MeetingFiles } from '../../session/files.ts';

/** Pixels: 17 cm at 240 dots per inch. */
const WIDEST = 1600;
/** Bytes up to which a file goes in as it is. */
const SMALL = 500_000;

/** `data:` addresses by file. Those that are not here, or are no images, are left out. */
export async function readPrintImages(
  record: MeetingRecord,
  files: Pick<MeetingFiles, 'read'>,
): Promise<ReadonlyMap<AttachmentId, string>> {
  const shown = filesInTexts(record);
  const images = new Map<AttachmentId, string>();
  for (const { id, name, sha256 } of record.attachments) {
    if (!shown.has(id) || sha256 === null || previewOf(name) !== 'image') continue;
    const bytes = await files.read(sha256);
    const fit = bytes && (await fitForPrint(new Blob([bytes], { type: mediaType(name) })));
    if (fit) images.set(id, await dataAddress(fit));
  }
  return images;
}

/** `null` for what no browser can draw. */
async function fitForPrint(image: Blob): Promise<Blob | null> {
  let drawn: ImageBitmap;
  try {
    drawn = await createImageBitmap(image);
  } catch {
    return null;
  }
  const scale = Math.min(1, WIDEST / drawn.width);
  if (scale === 1 && image.size <= SMALL) return image;
  const canvas = new OffscreenCanvas(Math.round(drawn.width * scale), Math.round(drawn.height * scale));
  const context = canvas.getContext('2d');
  if (!context) return image;
  // JPEG knows nothing transparent; paper is white.
  context.fillStyle = 'white';
  context.fillRect(0, 0, canvas.width, canvas.height);
  context.drawImage(drawn, 0, 0, canvas.width, canvas.height);
  drawn.close();
  return canvas.convertToBlob({ type: 'image/jpeg', quality: 0.85 });
}

function dataAddress(bytes: Blob): Promise<string> {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result));
    reader.onerror = () => reject(reader.error);
    reader.readAsDataURL(bytes);
  });
}
