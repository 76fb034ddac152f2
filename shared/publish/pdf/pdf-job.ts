// Gathers what goes into a PDF: the document, the meeting to embed, and the papers of a pack.

import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { previewOf } from '../../domain/files/file-kinds.ts';
import { agendaItems } from '../../domain/plan/find-item.ts';
import { message } from '../../i18n/message.ts';
import { layOut } from '../build-printable.ts';
import { embeddedRecord } from '../embedded-record.ts';
import { ExportError, type ExportWarning } from '../exported.ts';
import { bytesOfAddress } from '../images.ts';
import { words } from '../layout/blocks.ts';
import { isExtract } from '../publish-options.ts';
import type { Copy } from '../redact.ts';
import { writeBundle } from '../write-bundle.ts';
import type { PackPaper } from './append-papers.ts';
import type { PdfJob } from './write-pdf.ts';

/** The bytes of an attachment by its hash; `null` where they are not on this computer. */
export type ReadAttachment = (sha256: string) => Promise<Uint8Array | null>;

/** A pack is put together in memory. */
const MAX_PACK_MB = 200;

export async function preparePdf(
  copy: Copy,
  read: ReadAttachment,
): Promise<{ job: PdfJob; warnings: readonly ExportWarning[] }> {
  const { record, options, isConfidential } = copy;
  const order = [...agendaItems(record.days).map(({ id }) => id), null];
  const files = record.attachments
    .filter(({ name }) => options.what === 'pack' && previewOf(name) === 'pdf')
    .sort((a, b) => order.indexOf(a.item) - order.indexOf(b.item));
  if (files.reduce((sum, { size }) => sum + (size ?? 0), 0) > MAX_PACK_MB * 1e6) {
    throw new ExportError(message('publish.error.packTooLarge', { limit: MAX_PACK_MB }));
  }
  const papers: PackPaper[] = [];
  const warnings: ExportWarning[] = record.attachments
    .filter(
      (file) =>
        options.what === 'pack' && !files.includes(file) && !copy.pictures.some(({ id }) => id === file.id),
    )
    .map(({ name }) => ({ code: 'not-in-pack', subject: name }));
  for (const { name, item, sha256: hash } of files) {
    const bytes = hash === null ? null : await read(hash);
    if (bytes)
      papers.push({ name, title: words(' ', (item && copy.itemNumbers.get(item)) ?? '', name), bytes });
    else warnings.push({ code: 'file-missing', subject: name });
  }
  const embedded = options.embed && !isExtract(options.what) ? bundleOf(copy) : null;
  return { job: { document: layOut(copy), now: options.now, embedded, papers, isConfidential }, warnings };
}

/** Pictures go in as they are printed, which may be scaled down. Other attachments are only listed. */
function bundleOf(copy: Copy): Uint8Array {
  const record = embeddedRecord(copy);
  const files = new Map<string, Uint8Array>();
  const attachments = record.attachments.map((file) => {
    const address = copy.pictures.some(({ id }) => id === file.id) && copy.options.images?.get(file.id);
    if (!address) return { ...file, sha256: null };
    const bytes = bytesOfAddress(address);
    const hash = bytesToHex(sha256(bytes));
    files.set(hash, bytes);
    return { ...file, sha256: hash, size: bytes.length };
  });
  return writeBundle({ ...record, attachments }, files);
}
