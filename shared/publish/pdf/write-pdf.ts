// The PDF pipeline: document -> JSON and fonts -> Typst -> PDF/UA. The command line runs it with Typst's native build, the app
// with its WebAssembly build in a worker.

import { strToU8 } from 'fflate';
import { EMBEDDED_NAME } from '../../domain/files/embedded-meeting.ts';
import { BUNDLE_TYPE } from '../../domain/files/file-kinds.ts';
import type { Instant } from '../../domain/time.ts';
import type { Exported, ExportWarning } from '../exported.ts';
import { cleanText } from '../html-text.ts';
import { LOGO_ROOM } from '../images.ts';
import { translator } from '../labels/labels.ts';
import { descendants } from '../layout/blocks.ts';
import type { Printable } from '../layout/model.ts';
import { PAPER_SIZES } from '../layout/pages.ts';
import type { PackPaper } from './append-papers.ts';
import { declareAccessible } from './declare-accessible.ts';
import { createFontPicker, type ReadFont } from './fonts.ts';
import { withFittedEnd } from './last-page.ts';
import { createLinkNotes } from './link-notes.ts';
import { findKeeps } from './page-breaks.ts';
import { pageRuns } from './page-runs.ts';
import { openPdf, type PdfObjects } from './pdf-objects.ts';
import { TEMPLATE } from './template.ts';
import { rebuildTextLayer } from './text-layer/rebuild-text-layer.ts';
import { createTypstData, mapInOrder } from './typst-data.ts';

/** Plain data, so that it can be posted to a worker. */
export interface PdfJob {
  readonly document: Printable;
  readonly now: Instant;
  /** A `.quorum` bundle to carry along. */
  readonly embedded: Uint8Array | null;
  /** PDFs to append. */
  readonly papers: readonly PackPaper[];
  /** The papers' pages then say so too. */
  readonly isConfidential: boolean;
}

export type PdfStage = 'fonts' | 'layout' | 'papers';

export interface Typesetter {
  readonly readFont: ReadFont;
  /** Compiles `source`, which reads `files` by name. Rejects with an `ExportError`. */
  compile(
    source: string,
    files: ReadonlyMap<string, Uint8Array>,
    fonts: readonly Uint8Array[],
  ): Promise<Uint8Array>;
  onStage?(stage: PdfStage): void;
}

export async function writePdf(job: PdfJob, typesetter: Typesetter): Promise<Exported> {
  const { logo, blocks } = job.document;
  const writeOwnPages = (pagesAfter: number): Promise<Exported> =>
    typeset(job, typesetter, false, pagesAfter).catch((error: unknown) => {
      // One damaged picture fails the whole document. Only then is each tried by itself.
      if (logo === null && !descendants(blocks).some(({ type }) => type === 'image')) throw error;
      return typeset(job, typesetter, true, pagesAfter);
    });
  if (job.papers.length === 0) return writeOwnPages(0);
  typesetter.onStage?.('papers');
  const { writePack } = await import('./append-papers.ts');
  return writePack(job.papers, writeOwnPages, translator(job.document.language), job.isConfidential);
}

async function typeset(
  { document: doc, now, embedded, papers }: PdfJob,
  typesetter: Typesetter,
  probePictures: boolean,
  pagesAfter: number,
): Promise<Exported> {
  typesetter.onStage?.('fonts');
  const files = new Map<string, Uint8Array>(embedded ? [[EMBEDDED_NAME, embedded]] : []);
  const warnings: ExportWarning[] = [];
  const fonts = await createFontPicker(typesetter.readFont);
  const probe = (path: string, bytes: Uint8Array) =>
    typesetter.compile(`#image("${path}")`, new Map([[path, bytes]]), []).catch(() => null);
  const linkNotes = createLinkNotes();
  const data = createTypstData(fonts, doc, linkNotes, async (picture, alt) => {
    const path = `picture-${files.size}.${picture?.type}`;
    if (picture && (!probePictures || (await probe(path, picture.bytes)))) {
      files.set(path, picture.bytes);
      return path;
    }
    warnings.push({ code: 'picture-left-out', subject: alt });
    return null;
  });
  const line = (text: string) => data.spans([{ text }]);
  const t = translator(doc.language);
  const [width, height] = PAPER_SIZES[doc.paper];
  const date = new Date(now);
  const { footer, ...json } = {
    title: cleanText(`${doc.title} · ${doc.status}`),
    authors: doc.authors.map(cleanText),
    description: cleanText(doc.description),
    date: { year: date.getUTCFullYear(), month: date.getUTCMonth() + 1, day: date.getUTCDate() },
    language: doc.language,
    mainLanguage: doc.mainLanguage,
    onPage: t('onPage'),
    font: fonts.textFont,
    width,
    height,
    embedded: embedded && { name: EMBEDDED_NAME, type: BUNDLE_TYPE },
    logo: await data.blocks(doc.logo ? [doc.logo] : [], LOGO_ROOM),
    masthead: await mapInOrder(doc.masthead, line),
    footer: { lines: await mapInOrder(doc.footer, line), page: t('page'), pageOf: t('pageOf'), pagesAfter },
    runs: await mapInOrder(pageRuns(doc, fonts.measure), async ({ landscape, width, height, blocks }) => ({
      landscape,
      blocks: await data.blocks(blocks, { width, height, keeps: findKeeps(blocks, width) }),
    })),
    linkNotes: await mapInOrder(linkNotes.addresses, line),
    spareLines: linkNotes.spareLines(),
  };
  files.set('footer.json', strToU8(JSON.stringify(footer)));
  const fontFiles = await fonts.files();
  warnings.push(...fonts.warnings());
  typesetter.onStage?.('layout');
  const setWith = async (spacing: number): Promise<PdfObjects> => {
    files.set('data.json', strToU8(JSON.stringify({ ...json, spacing })));
    return openPdf(await typesetter.compile(TEMPLATE, files, fontFiles));
  };
  const pdf = await withFittedEnd(setWith);
  rebuildTextLayer(pdf, fonts.shapedFonts());
  // Other people's pages are not tagged, so a pack does not claim PDF/UA.
  if (papers.length === 0) declareAccessible(pdf, doc.mainLanguage);
  return { bytes: pdf.save(), warnings };
}
