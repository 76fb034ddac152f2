// The only place that knows pdf.js. It draws pages and gives their words; scripts, forms and links in a PDF do nothing.

import pdfCode from 'pdfjs-dist/legacy/build/pdf.min.mjs?url';
import type { PDFDocumentProxy, PDFPageProxy } from 'pdfjs-dist/legacy/build/pdf.mjs';
import { preloadModule } from 'react-dom';

type PdfJs = typeof import('pdfjs-dist/legacy/build/pdf.mjs');

/**
 * Fetches pdf.js ahead, as whoever serves it may be gone later. It is run only for the first PDF that is looked at: it holds
 * the page for a tenth of a second.
 */
export function preloadPdfJs(): void {
  preloadModule(pdfCode, { as: 'script' });
}

/** Rejects with a `NetworkError`: what is missing is no fault of the file. */
async function loadPdfJs(): Promise<PdfJs> {
  try {
    return await import(/* @vite-ignore */ pdfCode);
  } catch {
    throw new DOMException('pdf.js could not be fetched', 'NetworkError');
  }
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
  /** From 1. Resolves to the size once the page is drawn, `null` when `signal` gave it up before. */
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

/** What a worker may take to end by itself. One that a file keeps busy for ever would never. */
const END_MS = 1_000;

/** Open until `signal`, also where it is still being read. Rejects where the file is no PDF, is damaged or asks for a password. */
export async function openPdf(bytes: Uint8Array<ArrayBuffer>, signal: AbortSignal): Promise<OpenPdf> {
  const { getDocument, PDFWorker, TextLayer } = await loadPdfJs();
  signal.throwIfAborted();
  const port = new Worker(new URL('./pdf-worker.ts', import.meta.url), { type: 'module' });
  const worker = PDFWorker.create({ port });
  // Fonts and decoders that files leave to the program (build/pdf-data.ts).
  const data = new URL('pdf/', document.baseURI).href;
  const task = getDocument({
    worker,
    data: bytes,
    cMapUrl: `${data}cmaps/`,
    standardFontDataUrl: `${data}standard_fonts/`,
    wasmUrl: `${data}wasm/`,
    useWorkerFetch: true,
    // Their letters have other widths than those the file was set with.
    useSystemFonts: false,
    // The content policy lets no WebAssembly run.
    useWasm: false,
    verbosity: 0,
  });
  const close = () => {
    const end = () => {
      worker.destroy();
      port.terminate();
    };
    setTimeout(end, END_MS);
    task.destroy().then(end, end);
  };
  signal.addEventListener('abort', close, { once: true });
  try {
    const pdf = await task.promise;
    const size = sizeOf(await pdf.getPage(1));
    return { pageCount: pdf.numPages, size, draw: (...page) => draw(pdf, TextLayer, ...page) };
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
