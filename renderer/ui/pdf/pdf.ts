// Draws the pages of a PDF with pdf.js and gives their words; scripts, forms and links in a PDF do nothing.

import pdfCode from 'pdfjs-dist/legacy/build/pdf.min.mjs?url';
import type { PDFDocumentProxy, PDFPageProxy } from 'pdfjs-dist/legacy/build/pdf.mjs';
import { preloadModule } from 'react-dom';
import { loadPdfJs, type PdfJs, startPdf } from './start-pdf.ts';

/**
 * Fetches pdf.js ahead, as whoever serves it may be gone later. It is run only for the first PDF that is looked at: it holds
 * the page for a tenth of a second.
 */
export function preloadPdfJs(): void {
  preloadModule(pdfCode, { as: 'script' });
}

export interface PageSize {
  /** In CSS pixels at a zoom of 1. */
  readonly width: number;
  readonly height: number;
}

export interface OpenPdf {
  readonly pageCount: number;
  /** Of the first page; most have the same. */
  readonly size: PageSize;
  /** From 1. Resolves to the size once the page is drawn, `null` if `signal` gave it up or the PDF was closed before. */
  draw(page: number, zoom: number, into: PageParts, signal: AbortSignal): Promise<PageSize | null>;
}

export interface PageParts {
  readonly canvas: HTMLCanvasElement;
  /** For selecting, copying and reading aloud. */
  readonly words: HTMLElement;
}

/** CSS pixels of a point, in which PDF counts. */
const PER_POINT = 96 / 72;
/** More pixels than that no screen shows and no browser draws at once. */
const MOST_PIXELS = 16_000_000;

/** Open until `signal`, also where it is still being read. Rejects where the file is no PDF, is damaged or asks for a password. */
export async function openPdf(bytes: Uint8Array<ArrayBuffer>, signal: AbortSignal): Promise<OpenPdf> {
  const pdfJs = await loadPdfJs();
  signal.throwIfAborted();
  const task = startPdf(pdfJs, document.baseURI, { data: bytes });
  const close = () => void task.destroy();
  signal.addEventListener('abort', close, { once: true });
  try {
    const pdf = await task.promise;
    const size = sizeOf(await pdf.getPage(1));
    // Pages are drawn in turn, so that the first does not share its time with one that is still out of view.
    let queue: Promise<unknown> = Promise.resolve();
    const drawInTurn: OpenPdf['draw'] = (page, zoom, into, ofPage) => {
      const givenUp = AbortSignal.any([ofPage, signal]);
      const drawn = queue.then(() => draw(pdf, pdfJs.TextLayer, page, zoom, into, givenUp));
      queue = drawn.catch(() => {});
      return drawn;
    };
    return { pageCount: pdf.numPages, size, draw: drawInTurn };
  } catch (error) {
    close();
    throw error;
  }
}

function sizeOf(page: PDFPageProxy): PageSize {
  const { width, height } = page.getViewport({ scale: PER_POINT });
  return { width, height };
}

async function draw(
  pdf: PDFDocumentProxy,
  TextLayer: PdfJs['TextLayer'],
  number: number,
  zoom: number,
  { canvas, words }: PageParts,
  signal: AbortSignal,
): Promise<PageSize | null> {
  if (signal.aborted) return null;
  const page = await pdf.getPage(number);
  if (signal.aborted) return null;
  const size = sizeOf(page);
  const dense = Math.min(
    globalThis.devicePixelRatio,
    Math.sqrt(MOST_PIXELS / (size.width * size.height * zoom * zoom)),
  );
  const viewport = page.getViewport({ scale: PER_POINT * zoom * dense });
  // Drawn aside: what is on screen stays until the new picture is whole.
  const fresh = document.createElement('canvas');
  fresh.width = Math.floor(viewport.width);
  fresh.height = Math.floor(viewport.height);
  const drawing = page.render({ canvas: fresh, viewport });
  const stop = () => drawing.cancel();
  signal.addEventListener('abort', stop);
  try {
    await drawing.promise;
  } catch (error) {
    if (signal.aborted) return null;
    throw error;
  } finally {
    signal.removeEventListener('abort', stop);
  }
  canvas.width = fresh.width;
  canvas.height = fresh.height;
  canvas.getContext('2d')?.drawImage(fresh, 0, 0);
  words.replaceChildren();
  const layer = new TextLayer({
    textContentSource: page.streamTextContent(),
    container: words,
    viewport: page.getViewport({ scale: PER_POINT * zoom }),
  });
  await layer.render();
  return signal.aborted ? null : size;
}
