// The pages of a PDF one below the other. A page is drawn when it comes near, and again when the zoom changes.

import { type RefObject, useEffect, useRef, useState } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import { type OpenPdf, openPdf, type PageSize } from './pdf.ts';
import styles from './pdf-view.module.css';

export interface PdfViewProps {
  readonly bytes: Blob;
  readonly name: string;
  /** 1 is as large as there is room. */
  readonly zoom: number;
  /** Takes a sentence for the user: why it cannot be shown, and what to do. */
  readonly onProblem: (problem: string) => void;
  /** Beside a form: it leaves the focus where it is, and pages keep about their real size. */
  readonly embedded?: boolean;
}

export function PdfView({ bytes, name, zoom, onProblem, embedded = false }: PdfViewProps) {
  const [pdf, setPdf] = useState<OpenPdf | null>(null);
  useEffect(() => {
    const looking = new AbortController();
    const open = async () => {
      const opened = await openPdf(new Uint8Array(await bytes.arrayBuffer()), looking.signal);
      if (!looking.signal.aborted) setPdf(opened);
    };
    open().catch((error: unknown) => {
      if (!looking.signal.aborted) onProblem(whyNot(error));
    });
    return () => looking.abort();
  }, [bytes, onProblem]);
  const place = useRef<HTMLDivElement>(null);
  const [room, setRoom] = useState({ width: 0, height: 0 });
  useEffect(() => {
    const element = place.current;
    if (!element) return;
    if (!embedded) element.focus();
    const watcher = new ResizeObserver(() =>
      setRoom({ width: element.clientWidth, height: element.clientHeight }),
    );
    watcher.observe(element);
    return () => watcher.disconnect();
  }, [embedded]);
  const shown = useShownPage(place, pdf?.pageCount ?? 0);
  const scale = pdf ? Math.min(fitTo(room, pdf.size), embedded ? 1.1 : WIDEST_FIT) * zoom : 1;
  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keys that scroll need a place to go to */}
      <section ref={place} className={styles.pages} aria-label={name} tabIndex={0}>
        {pdf &&
          room.width > 0 &&
          Array.from({ length: pdf.pageCount }, (_, index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: a page is its number
            <Page key={index} pdf={pdf} number={index + 1} zoom={scale} />
          ))}
      </section>
      {pdf && (
        <p className={styles.count} role="status">
          {t('common.pdf.page', { page: shown, total: pdf.pageCount })}
        </p>
      )}
    </>
  );
}

/** Room around a page, in CSS pixels. */
const MARGINS = 40;
/** A page as wide as a large screen would show a third of itself. */
const WIDEST_FIT = 1.6;

/** A slide is seen whole; a page of text as wide as there is room, to be read. */
function fitTo(room: PageSize, page: PageSize): number {
  const wide = (room.width - MARGINS) / page.width;
  const high = page.width > page.height ? (room.height - MARGINS) / page.height : WIDEST_FIT;
  return Math.max(0.2, Math.min(wide, high, WIDEST_FIT));
}

function Page(props: { readonly pdf: OpenPdf; readonly number: number; readonly zoom: number }) {
  const { pdf, number, zoom } = props;
  const place = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const words = useRef<HTMLDivElement>(null);
  const [size, setSize] = useState<PageSize>(pdf.size);
  const [isNear, setNear] = useState(false);
  useEffect(() => {
    const element = place.current;
    if (!element) return;
    const watcher = new IntersectionObserver(([entry]) => setNear(entry?.isIntersecting ?? false), {
      root: element.parentElement,
      rootMargin: '100%',
    });
    watcher.observe(element);
    return () => watcher.disconnect();
  }, []);
  useEffect(() => {
    if (!canvas.current || !words.current) return;
    if (!isNear) {
      // Frees its memory, and leaves nothing of an earlier version of the file.
      canvas.current.width = 0;
      return words.current.replaceChildren();
    }
    const given = new AbortController();
    const parts = { canvas: canvas.current, words: words.current };
    pdf.draw(number, zoom, parts, given.signal).then((drawn) => drawn && setSize(drawn), console.warn);
    return () => given.abort();
  }, [pdf, number, zoom, isNear]);
  return (
    <div
      ref={place}
      data-page={number}
      className={styles.page}
      style={{ width: size.width * zoom, height: size.height * zoom }}
    >
      <canvas ref={canvas} aria-hidden />
      <div
        ref={words}
        className={styles.words}
        translate="no"
        style={{ '--total-scale-factor': zoom * (96 / 72) } as object}
      />
    </div>
  );
}

function whyNot(error: unknown): string {
  const cause = error instanceof Error ? error.name : '';
  if (cause === 'PasswordException') return t('common.pdf.password');
  if (cause === 'NetworkError') return t('common.pdf.notLoaded');
  return t('common.pdf.damaged');
}

/** The page, from 1, that takes the middle of what is on screen. */
function useShownPage(place: RefObject<HTMLElement | null>, pageCount: number): number {
  const [shown, setShown] = useState(1);
  useEffect(() => {
    const element = place.current;
    if (!element || pageCount === 0) return;
    const look = () => {
      const box = element.getBoundingClientRect();
      const middle = box.top + box.height / 2;
      const pages = [...element.querySelectorAll<HTMLElement>('[data-page]')];
      const at = pages.findLast((page) => page.getBoundingClientRect().top <= middle);
      setShown(Number(at?.dataset.page ?? 1));
    };
    look();
    element.addEventListener('scroll', look, { passive: true });
    return () => element.removeEventListener('scroll', look);
  }, [place, pageCount]);
  return shown;
}
