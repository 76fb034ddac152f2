// Writes PDF and Word files off the page's thread. This file's name gives it a content policy of its own, which allows
// WebAssembly and still no `eval` (electron/security/csp.ts).

import init, {
  TypstCompilerBuilder,
} from '@myriaddreamin/typst-ts-web-compiler/pkg/typst_ts_web_compiler.mjs';
import engineUrl from '@myriaddreamin/typst-ts-web-compiler/wasm?url';
import { message } from '../../../../shared/i18n/message.ts';
import { writeDocx } from '../../../../shared/publish/docx/write-docx.ts';
import { ExportError, type Exported } from '../../../../shared/publish/exported.ts';
import { type Typesetter, writePdf } from '../../../../shared/publish/pdf/write-pdf.ts';
import { createDownloader } from './download.ts';
import { NOT_LOADED, type WorkerAnswer, type WorkerRequest } from './messages.ts';

const answer = (data: WorkerAnswer): void => postMessage(data);
const FULL_DIAGNOSTICS = 3;
let memory: WebAssembly.Memory | null = null;

/**
 * The constructor makes placeholder callbacks for reading files and packages with `new Function`, which the policy forbids.
 * All files are handed over in memory, so callbacks that refuse will do.
 */
function createBuilder(): TypstCompilerBuilder {
  const original = Function;
  const refuse = (): never => {
    throw new Error('The typesetter has no file system.');
  };
  // The minifier drops `new`.
  globalThis.Function = new Proxy(original, { construct: () => refuse, apply: () => refuse });
  try {
    return new TypstCompilerBuilder();
  } finally {
    globalThis.Function = original;
  }
}

const compile: Typesetter['compile'] = async (source, files, fonts) => {
  const builder = createBuilder();
  for (const font of fonts) await builder.add_raw_font(font);
  const compiler = await builder.build();
  try {
    compiler.add_source('/main.typ', source);
    for (const [name, bytes] of files) compiler.map_shadow(`/${name}`, bytes);
    const { result, diagnostics } = compiler.compile('/main.typ', null, 'pdf', FULL_DIAGNOSTICS);
    if (result instanceof Uint8Array) return result;
    throw new ExportError(message('publish.error.pdf', { detail: String(diagnostics?.[0]?.message) }));
  } finally {
    compiler.free();
  }
};

async function write(request: WorkerRequest): Promise<Exported> {
  if (request.kind === 'docx') return writeDocx(request.document);
  const download = createDownloader();
  if (memory === null) {
    answer({ kind: 'stage', stage: 'engine' });
    const engine = await download(engineUrl);
    if (engine === null) throw new ExportError(NOT_LOADED);
    ({ memory } = await init({ module_or_path: engine }));
  }
  return writePdf(request.job, {
    compile,
    readFont: (path) => download(request.fonts + path),
    onStage: (stage) => answer({ kind: 'stage', stage }),
  });
}

addEventListener('message', ({ data }: MessageEvent<WorkerRequest>) => {
  write(data).then(
    (result) => answer({ kind: 'done', result, memory: memory?.buffer.byteLength ?? 0 }),
    (error: unknown) =>
      answer({
        kind: 'failed',
        reason:
          error instanceof ExportError
            ? error.reason
            : message('publish.error.unexpected', { detail: String(error) }),
      }),
  );
});
