import type { AttachmentId } from '../../../shared/domain/ids.ts';
import type { TextImages } from '../../ui/text/text-images.tsx';

/**
 * The browser itself copies a text that is only read, and its pictures have addresses that mean nothing outside this page.
 * For the moment of the copy, this gives them the addresses that hold their bytes.
 */
export function copyShownImages(event: Event, images: TextImages): void {
  if (event.defaultPrevented) return;
  const figures = [...document.querySelectorAll<HTMLElement>('figure[data-shows]')].filter((figure) =>
    getSelection()?.containsNode(figure.querySelector('img') ?? figure),
  );
  const addresses = images.forCopy(figures.map(({ dataset }) => dataset.shows as AttachmentId));
  for (const [index, figure] of figures.entries()) {
    const [img, address] = [figure.querySelector('img'), addresses[index]];
    if (!img || !address) continue;
    const { src } = img;
    img.src = address;
    setTimeout(() => img.setAttribute('src', src));
  }
}
