// The images of texts, out of the files of the meeting. An address is made when an image is first shown, and is good
// until `dispose`.

import type { Dispose } from '../../../shared/base/disposer.ts';
import type { AttachedFile } from '../../../shared/doc/commands/attachments.ts';
import { mediaType, previewOf } from '../../../shared/domain/files/file-kinds.ts';
import type { AttachmentId, ItemId } from '../../../shared/domain/ids.ts';
import type { Attachment } from '../../../shared/domain/meeting.ts';
import { t } from '../../../shared/i18n/translate.ts';
import type { FileState } from '../../session/library/files/files.ts';
import { readPicture } from '../../session/library/markdown-folder/read-picture.ts';
import type { OpenMeeting } from '../../session/meeting/open-meeting.ts';
import type { TextImage, TextImages } from '../../ui/text/text-images.tsx';
import { whereabouts, whereWords } from './file-words.ts';

export interface TextImagesHost {
  readonly open: Pick<OpenMeeting, 'meeting' | 'files'>;
  readonly show: (id: AttachmentId) => void;
  readonly warn: TextImages['warn'];
  readonly attach: (files: readonly File[], item: ItemId | null) => Promise<readonly AttachedFile[]>;
}

/** Megabytes of pictures in one copy, as they stand in its HTML. Mail servers refuse much more. */
const COPY_LIMIT = 10;

export function createTextImages(host: TextImagesHost): TextImages & { readonly dispose: Dispose } {
  const { meeting, files } = host.open;
  /** By hash; '' while it is read, or where it cannot be. */
  const urls = new Map<string, string>();
  const watchers = new Set<() => void>();
  /** The pictures as exports have them. A copy cannot wait, so each is prepared once it is shown, one after the other. */
  const copies = new Map<AttachmentId, string>();
  let preparing = Promise.resolve();

  function prepareCopy(file: Attachment): void {
    copies.set(file.id, '');
    preparing = preparing
      .then(() => (copies.has(file.id) ? readPicture({ get: files.read }, file) : null))
      .then((address) => void copies.set(file.id, address ?? ''), console.warn);
  }

  async function load(sha256: string, name: string): Promise<void> {
    urls.set(sha256, '');
    const bytes = await files.read(sha256);
    // A damaged one may come again.
    if (!bytes) urls.delete(sha256);
    if (!bytes || !urls.has(sha256)) return;
    urls.set(sha256, URL.createObjectURL(new Blob([bytes], { type: mediaType(name) })));
    for (const look of watchers) look();
  }

  const imagesBy = (find: (id: AttachmentId) => Attachment | undefined): TextImages => ({
    among: (listed) => imagesBy((id) => listed.find((file) => file.id === id)),
    watch: (id, onChange) => {
      let last: TextImage | null = null;
      const look = () => {
        const file = find(id);
        const sha256 = file?.sha256 ?? '';
        const state = files.states.getState().get(sha256);
        if (file && state?.here && previewOf(file.name) === 'image' && !urls.has(sha256)) {
          load(sha256, file.name).catch(console.warn);
        }
        if (file && urls.get(sha256) && !copies.has(id)) prepareCopy(file);
        const next = imageOf(file, state, urls.get(sha256) ?? '');
        const isSame = last?.url === next.url && last.words === next.words && last.canFetch === next.canFetch;
        if (isSame) return;
        last = next;
        onChange(next);
      };
      watchers.add(look);
      const offs = [meeting.subscribe(look), files.states.subscribe(look)];
      look();
      return () => {
        watchers.delete(look);
        for (const off of offs) off();
      };
    },
    fetch: (id) => {
      const sha256 = find(id)?.sha256;
      if (sha256) files.fetch(sha256);
    },
    has: (id) => find(id) !== undefined,
    forCopy: (ids) => {
      let room = COPY_LIMIT * 1024 * 1024;
      const addresses = ids.map((id) => {
        const address = copies.get(id) ?? '';
        if (address.length > room) return '';
        room -= address.length;
        return address;
      });
      const count = addresses.filter((address) => address === '').length;
      if (count > 0) host.warn(t('attachments.notCopied', { count, limit: COPY_LIMIT }));
      return addresses;
    },
    open: host.show,
    warn: host.warn,
    keep: (given, place) => {
      const item = place.closest<HTMLElement>('[data-files-of]')?.dataset.filesOf;
      return host.attach(given, (item || null) as ItemId | null);
    },
  });

  return {
    ...imagesBy((id) => meeting.getState().attachments.find((file) => file.id === id)),
    dispose: () => {
      for (const url of urls.values()) if (url) URL.revokeObjectURL(url);
      urls.clear();
      copies.clear();
    },
  };
}

function imageOf(file: Attachment | undefined, state: FileState | undefined, url: string): TextImage {
  if (!file) return { url: '', words: t('attachments.imageRemoved'), canFetch: false };
  const where = whereabouts(file, state, false);
  const about = whereWords(where);
  return {
    url,
    words: about === '' ? file.name : `${file.name} · ${about}`,
    canFetch: where.kind === 'elsewhere',
  };
}
