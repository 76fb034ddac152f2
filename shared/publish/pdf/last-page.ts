// Saves a last page that has only a few lines, such as the close and the next date. Only a finished layout shows whether
// there is one, so such a document is set a second time.

import { strFromU8 } from 'fflate';
import { MARGIN } from '../layout/pages.ts';
import { capture, inflated, type PdfObjects } from './pdf-objects.ts';
import { lowestBaseline } from './text-layer/text-items.ts';

/** The share of the usual space between blocks that is still easy to read. */
const LEAST_SPACING = 0.7;
/** In points: the closing line, a heading and a few next meetings. */
const FEW_LINES = 150;

/** Keeps the usual spacing unless less of it saves a page. */
export async function withFittedEnd(setWith: (spacing: number) => Promise<PdfObjects>): Promise<PdfObjects> {
  const usual = await setWith(1);
  const pages = pagesOf(usual);
  const { entries } = usual.read(pages.at(-1) ?? 0);
  const height = Number(capture(entries, /\/MediaBox \[\S+ \S+ \S+ ([\d.]+)/));
  const lowest = lowestBaseline(strFromU8(inflated(usual.follow(entries, 'Contents')), true));
  if (pages.length === 1 || height - MARGIN - lowest > FEW_LINES) return usual;
  const tight = await setWith(LEAST_SPACING);
  return pagesOf(tight).length < pages.length ? tight : usual;
}

function pagesOf(pdf: PdfObjects): readonly number[] {
  const kids = capture(pdf.follow(pdf.catalog.entries, 'Pages').entries, /\/Kids \[([^\]]*)/);
  return Array.from(kids.matchAll(/(\d+) 0 R/g), ([, id]) => Number(id));
}
