// Images that stand in texts, for whatever shows a text. A text holds the id of a file and nothing of its bytes; who
// knows where those are gives them here.

import { createContext, type ReactNode, useContext, useEffect, useState } from 'react';
import type { Dispose } from '../../../shared/base/disposer.ts';
import type { AttachmentId } from '../../../shared/domain/ids.ts';
import type { Attachment } from '../../../shared/domain/meeting.ts';
import { t } from '../../../shared/i18n/translate.ts';
import styles from './text-images.module.css';

export interface TextImage {
  /** For `<img>`; '' while the bytes are not here. */
  readonly url: string;
  /** What is shown in its place then: the name of the file, and what is known of it. */
  readonly words: string;
  /** Others have it, and it is not on its way yet. */
  readonly canFetch: boolean;
}

export interface TextImages {
  /** Calls with what is known now, and after each change. */
  watch(id: AttachmentId, onChange: (image: TextImage) => void): Dispose;
  fetch(id: AttachmentId): void;
  /** Whether it is a file of this meeting. */
  has(id: AttachmentId): boolean;
  /** A `data:` address for each image of a copy, as exports have it. '' for one that is left out, which is said to the user. */
  forCopy(ids: readonly AttachmentId[]): readonly string[];
  /** Shows it large. */
  open(id: AttachmentId): void;
  /** Keeps images with the item to which `place` belongs. What could not be kept is said to the user, and left out. */
  keep(files: readonly File[], place: Element): Promise<readonly { readonly id: AttachmentId }[]>;
  /** The same for an earlier state of the meeting, whose files may have been removed since. */
  among(files: readonly Attachment[]): TextImages;
  /** Tells the user of images that did not reach the text. */
  warn(text: string): void;
}

export const NO_IMAGE: TextImage = {
  url: '',
  get words() {
    return t('common.image');
  },
  canFetch: false,
};

const NONE: TextImages = {
  watch: (_id, onChange) => {
    onChange(NO_IMAGE);
    return () => {};
  },
  fetch: () => {},
  has: () => true,
  forCopy: () => [],
  open: () => {},
  keep: async () => [],
  among: () => NONE,
  warn: () => {},
};

const TextImagesContext = createContext(NONE);

export function TextImagesProvider(props: { readonly images: TextImages; readonly children: ReactNode }) {
  return <TextImagesContext value={props.images}>{props.children}</TextImagesContext>;
}

export function useTextImages(): TextImages {
  return useContext(TextImagesContext);
}

export interface TextImageViewProps {
  readonly file: AttachmentId | null;
  /** What is to be seen on it, in words; '' where nobody said. */
  readonly alt: string;
  /** Percent of the text's width; `null` is its own size, as far as there is room. */
  readonly width: number | null;
}

/** An image in a text that is only read. */
export function TextImageView({ file, alt, width }: TextImageViewProps) {
  const images = useTextImages();
  const [image, setImage] = useState(NO_IMAGE);
  useEffect(() => (file === null ? undefined : images.watch(file, setImage)), [images, file]);
  return (
    <figure
      className={styles.figure}
      data-shows={file ?? undefined}
      style={width === null ? undefined : { width: `${width}%` }}
    >
      {image.url === '' ? (
        <span className={styles.missing}>
          {alt || image.words}
          {file !== null && image.canFetch && (
            <button type="button" className={styles.fetch} onClick={() => images.fetch(file)}>
              {t('common.download')}
            </button>
          )}
        </span>
      ) : (
        <button
          type="button"
          className={styles.open}
          aria-label={t('common.enlarge', { name: alt || image.words })}
          onClick={() => file !== null && images.open(file)}
        >
          <img src={image.url} alt={alt} />
        </button>
      )}
    </figure>
  );
}
