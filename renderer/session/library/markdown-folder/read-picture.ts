import { previewOf } from '../../../../shared/domain/files/file-kinds.ts';
import type { Redraw } from '../../../../shared/domain/files/redraw.ts';
import type { Attachment } from '../../../../shared/domain/meeting.ts';
import { dataAddress } from '../../../../shared/publish/images.ts';
import { fitPicture } from '../../../../shared/publish/pictures/fit-picture.ts';
import type { MeetingShelf } from '../../../storage/files/meeting-files.ts';

/** A worker has no canvas element. */
export const redraw: Redraw = async (bytes, plan) => {
  const image = await createImageBitmap(new Blob([bytes as BlobPart]));
  const { width, height, transform, type } = plan(image);
  const context = new OffscreenCanvas(width, height).getContext('2d') as OffscreenCanvasRenderingContext2D;
  context.fillStyle = type === 'image/jpeg' ? 'white' : 'transparent';
  context.fillRect(0, 0, width, height);
  context.setTransform(...transform);
  context.drawImage(image, 0, 0);
  image.close();
  const drawn = await context.canvas.convertToBlob({ type, quality: 0.85 });
  return dataAddress(type, new Uint8Array(await drawn.arrayBuffer()));
};

/** Gives a picture upright and without its camera data, as a `data:` address; `null` where it has not arrived. */
export async function readPicture(
  shelf: Pick<MeetingShelf, 'get'>,
  { name, sha256 }: Attachment,
): Promise<string | null> {
  const blob = sha256 && previewOf(name) === 'image' ? await shelf.get(sha256) : null;
  return blob && fitPicture(new Uint8Array(await blob.arrayBuffer()), redraw, true);
}
