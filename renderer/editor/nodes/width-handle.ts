// The edge of an image by which it is made wider and narrower: by the pointer, or by the arrows as a slider.

import { t } from '../../../shared/i18n/translate.ts';
import styles from './image.module.css';

/** Percent of the text's width. */
const [LEAST, MOST, STEP] = [10, 100, 5];

export interface WidthHandle {
  readonly handle: HTMLElement;
  /** `null` is the image's own size, as far as there is room. */
  readonly show: (width: number | null) => void;
}

export function widthHandle(figure: HTMLElement, onWidth: (width: number | null) => void): WidthHandle {
  const handle = document.createElement('span');
  handle.className = styles.handle ?? '';
  handle.tabIndex = 0;
  handle.setAttribute('role', 'slider');
  handle.setAttribute('aria-label', t('editor.image.width'));
  handle.setAttribute('aria-valuemin', String(LEAST));
  handle.setAttribute('aria-valuemax', String(MOST));

  const room = () => figure.parentElement?.clientWidth || 1;
  const shown = () => Math.round((figure.offsetWidth / room()) * 100);
  const show = (width: number | null) => {
    figure.style.width = width === null ? '' : `${width}%`;
    handle.setAttribute('aria-valuenow', String(width ?? MOST));
    handle.setAttribute(
      'aria-valuetext',
      width === null ? t('editor.image.originalSize') : t('editor.image.percent', { width }),
    );
  };

  handle.addEventListener('pointerdown', (event) => {
    event.preventDefault();
    handle.setPointerCapture(event.pointerId);
    const { left } = figure.getBoundingClientRect();
    const widthAt = (x: number) => within(((x - left) / room()) * 100);
    const move = (moved: PointerEvent) => show(widthAt(moved.clientX));
    const end = (ended: PointerEvent) => {
      handle.removeEventListener('pointermove', move);
      onWidth(widthAt(ended.clientX));
    };
    handle.addEventListener('pointermove', move);
    handle.addEventListener('pointerup', end, { once: true });
  });
  handle.addEventListener('keydown', (event) => {
    const next = widthAfter(event.key, shown());
    if (next === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    onWidth(next);
  });
  return { handle, show };
}

function within(width: number): number {
  return Math.min(MOST, Math.max(LEAST, Math.round(width)));
}

/** What a key makes of a width of `now`; `undefined` for one that means something else. */
function widthAfter(key: string, now: number): number | null | undefined {
  switch (key) {
    case 'ArrowLeft':
    case 'ArrowDown':
      return within(now - STEP);
    case 'ArrowRight':
    case 'ArrowUp':
      return within(now + STEP);
    case 'Home':
      return LEAST;
    case 'End':
      return MOST;
    case 'Backspace':
      return null;
    default:
      return undefined;
  }
}
