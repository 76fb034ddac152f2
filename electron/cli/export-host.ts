// Exporting in Node: Typst's native build, and the page's fonts. Each large library is loaded only when its
// format is asked for.

import { existsSync, globSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { previewOf } from '../../shared/domain/files/file-kinds.ts';
import { message } from '../../shared/i18n/message.ts';
import type { ExportHost } from '../../shared/publish/export-copy.ts';
import { ExportError } from '../../shared/publish/exported.ts';
import type { Typesetter } from '../../shared/publish/pdf/write-pdf.ts';
import { fitPicture } from '../../shared/publish/pictures/fit-picture.ts';
import { CommandError } from './command-error.ts';
import { addonError } from './native-addon.ts';
import { redraw } from './redraw.ts';

const ROOT = join(import.meta.dirname, '..', '..');

/** A checkout has the font packages, and may not be built. An installed copy has only the files that the build took from them. */
function fontFile(path: string): string {
  if (existsSync(join(ROOT, 'renderer'))) return createRequire(import.meta.url).resolve(path);
  const [folder] = globSync('dist/renderer/assets/typst-fonts-*', { cwd: ROOT });
  if (!folder) throw new CommandError('The PDF fonts are missing. Install Quorum again.');
  return join(ROOT, folder, path);
}

/** The root of Typst's file system. It does not exist on disk: all files are handed over in memory. */
const WORKSPACE = join(import.meta.dirname, 'typst-workspace');

const toBuffer = (bytes: Uint8Array): Buffer => Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);

export const typesetter: Typesetter = {
  readFont: async (path) => readFile(fontFile(path)),
  compile: async (source, files, fonts) => {
    const { NodeCompiler } = await import('@myriaddreamin/typst-ts-node-compiler').catch((error: unknown) => {
      throw addonError('The PDF typesetter', error);
    });
    const compiler = NodeCompiler.create({
      workspace: WORKSPACE,
      fontArgs: [{ fontBlobs: fonts.map(toBuffer) }],
    });
    const mainFilePath = join(WORKSPACE, 'main.typ');
    compiler.addSource(mainFilePath, source);
    for (const [name, bytes] of files) compiler.mapShadow(join(WORKSPACE, name), toBuffer(bytes));
    const compiled = compiler.compile({ mainFilePath });
    const document = compiled.result;
    // The layout cache is larger than the document, and of no use from here on.
    compiler.evictCache(0);
    if (!document)
      throw new ExportError(
        message('publish.error.pdf', { detail: String(compiled.takeError()?.shortDiagnostics[0]?.message) }),
      );
    return compiler.pdf(document);
  },
};

/** `attachments` are bytes by SHA-256. */
export function createExportHost(attachments: ReadonlyMap<string, Uint8Array>): ExportHost {
  return {
    readAttachment: async (hash) => attachments.get(hash) ?? null,
    readPicture: async ({ name, sha256 }) => {
      const bytes = attachments.get(sha256 ?? '');
      return bytes && previewOf(name) === 'image' ? fitPicture(bytes, redraw, false) : null;
    },
    fitLogo: (bytes) => fitPicture(bytes, redraw, false),
    writePdf: async (job) =>
      (await import('../../shared/publish/pdf/write-pdf.ts')).writePdf(job, typesetter),
    writeDocx: async (document) =>
      (await import('../../shared/publish/docx/write-docx.ts')).writeDocx(document),
  };
}
