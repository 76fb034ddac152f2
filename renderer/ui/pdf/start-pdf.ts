// Starts pdf.js with a worker of its own, from the page or from another worker.

import pdfCode from 'pdfjs-dist/legacy/build/pdf.min.mjs?url';
import type { PDFDocumentProxy } from 'pdfjs-dist/legacy/build/pdf.mjs';
import type { DocumentInitParameters } from 'pdfjs-dist/types/src/display/api.js';

export type PdfJs = typeof import('pdfjs-dist/legacy/build/pdf.mjs');

export interface PdfTask {
  readonly promise: Promise<PDFDocumentProxy>;
  destroy(): Promise<void>;
}

/** What a worker may take to end by itself. One that a file keeps busy for ever would never. */
const END_MS = 1_000;

/** Rejects with a `NetworkError`: what is missing is no fault of the file. */
export async function loadPdfJs(): Promise<PdfJs> {
  try {
    return await import(/* @vite-ignore */ pdfCode);
  } catch {
    throw new DOMException('pdf.js could not be fetched', 'NetworkError');
  }
}

/** `base` is the address of the page. */
export function startPdf(
  { getDocument, PDFWorker }: PdfJs,
  base: string,
  parameters: DocumentInitParameters,
): PdfTask {
  const port = new Worker(new URL('./pdf-worker.ts', import.meta.url), { type: 'module' });
  const worker = PDFWorker.create({ port });
  // Fonts and decoders that files leave to the program (build/pdf-data.ts).
  const data = new URL('pdf/', base).href;
  const task = getDocument({
    worker,
    cMapUrl: `${data}cmaps/`,
    standardFontDataUrl: `${data}standard_fonts/`,
    wasmUrl: `${data}wasm/`,
    useWorkerFetch: true,
    // Their letters have other widths than those the file was set with.
    useSystemFonts: false,
    // The content policy lets no WebAssembly run.
    useWasm: false,
    verbosity: 0,
    ...parameters,
  });
  const end = (): void => {
    worker.destroy();
    port.terminate();
  };
  return {
    promise: task.promise,
    async destroy() {
      setTimeout(end, END_MS);
      task.destroy().then(end, end);
    },
  };
}
