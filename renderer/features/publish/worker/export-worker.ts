// Writes PDF and Word files off the page's thread. This file's name gives it a content policy of its own, which allows
// WebAssembly and still no `eval` (electron/security/csp.ts).

import init, {
  TypstCompilerBuilder,
} from '@myriaddreamin/typst-ts-web-compiler/pkg/typst_ts_web_compiler.mjs';
import engineUrl from '@myriaddreamin/typst-ts-web-compiler/wasm?url';
import { message } from '../../../../shared/i18n/message.ts';
import { ExportError, type Exported } from '../../../../shared/publish/exported.ts';
import { type Typesetter, writePdf } from '../../../../shared/publish/pdf/write-pdf.ts';
import { createDownloader } from './download.ts';
import { LOAD_ENGINE, NOT_LOADED, WASM_BLOCKED, type WorkerAnswer, type WorkerRequest } from './messages.ts';

const answer = (data: WorkerAnswer): void => postMessage(data);
const FULL_DIAGNOSTICS = 3;
/** It is valid, so only a content policy can refuse it. */
const EMPTY_MODULE = Uint8Array.of(0, 0x61, 0x73, 0x6d, 1, 0, 0, 0);
// i18n-ignore: Typst source that nobody sees
const REHEARSAL = '#set page(footer: context counter(page).display())\n= A\n- *B*\n#table[C]';
let memory: WebAssembly.Memory | null = null;
let starting: Promise<void> | null = null;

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

function notLoaded(): never {
  throw new ExportError(NOT_LOADED);
}

/** The browser compiles the engine while it arrives. */
async function loadEngine(): Promise<void> {
  await WebAssembly.compile(EMPTY_MODULE).catch(() => Promise.reject(new ExportError(WASM_BLOCKED)));
  const response = (await createDownloader()(engineUrl)) ?? notLoaded();
  ({ memory } = await init({ module_or_path: response }).catch((error: unknown) =>
    // A download that breaks off is a TypeError.
    error instanceof TypeError ? notLoaded() : Promise.reject(error),
  ));
}

/** After a failure, the next call tries again. */
function startEngine(): Promise<void> {
  starting ??= loadEngine().catch((error: unknown) => {
    starting = null;
    throw error;
  });
  return starting;
}

/** The browser compiles each of the engine's functions when it is first called, and most serve every document. */
async function rehearse(): Promise<void> {
  await startEngine();
  await compile(REHEARSAL, new Map(), []);
}

async function write(request: WorkerRequest): Promise<Exported> {
  if (request.kind === 'docx') {
    const { writeDocx } = await import('../../../../shared/publish/docx/write-docx.ts').catch(notLoaded);
    return writeDocx(request.document);
  }
  const download = createDownloader();
  if (!memory) answer({ kind: 'stage', stage: 'engine' });
  const engine = startEngine();
  const writing = writePdf(request.job, {
    compile: (...input) => engine.then(() => compile(...input)),
    readFont: async (path) => {
      const bytes = await (await download(request.fonts + path))?.arrayBuffer().catch(() => null);
      return bytes ? new Uint8Array(bytes) : null;
    },
    onStage: (stage) =>
      void engine.then(
        () => answer({ kind: 'stage', stage }),
        () => {},
      ),
  });
  return (await Promise.all([writing, engine]))[0];
}

addEventListener('message', ({ data }: MessageEvent<WorkerRequest | typeof LOAD_ENGINE>) => {
  if (data === LOAD_ENGINE) return void rehearse().catch(() => {});
  write(data).then(
    (result) => answer({ kind: 'done', result, memory: memory?.buffer.byteLength ?? 0 }),
    (error: unknown) =>
      answer({
        kind: 'failed',
        script: location.href,
        reason:
          error instanceof ExportError
            ? error.reason
            : message('publish.error.unexpected', { detail: String(error) }),
      }),
  );
});
