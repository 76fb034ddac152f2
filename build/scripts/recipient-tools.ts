// The programs that the slow tier opens exports with, besides poppler: LibreOffice and veraPDF. A test that needs one fails
// without it.
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from './project.ts';
import { canInstall, optionalTool, which } from './tools.ts';

const VERAPDF_VERSION = '1.31.79';
const VERAPDF_PREFIX = join(ROOT, 'node_modules', '.cache', `verapdf-${VERAPDF_VERSION}`);

export const libreOffice = (): string => findLibreOffice() ?? missing('LibreOffice Writer', 'soffice');
export const veraPdf = (): string => findVeraPdf() ?? missing('veraPDF', 'verapdf');

/** Installs both where that is allowed. Called before tests run in parallel, because apt runs one install at a time. */
export function installRecipientTools(): void {
  findLibreOffice();
  findVeraPdf();
}

const findLibreOffice = (): string | null => optionalTool(['soffice'], ['libreoffice-writer-nogui']);

/** Debian has no veraPDF. conda-forge's runs on any Java, so the JDK that it depends on is left out. */
function findVeraPdf(): string | null {
  const onPath = which(['verapdf']);
  if (onPath) return onPath;
  const program = join(VERAPDF_PREFIX, 'bin', 'verapdf');
  if (!existsSync(program) && canInstall() && which(['micromamba'])) {
    console.error('Installing veraPDF with micromamba, once ...');
    const options = ['--yes', '--quiet', '--no-deps', '--channel', 'conda-forge', '--prefix', VERAPDF_PREFIX];
    execFileSync('micromamba', ['create', ...options, `verapdf=${VERAPDF_VERSION}`], {
      stdio: ['ignore', 'ignore', 2],
      timeout: 300_000,
    });
  }
  return existsSync(program) && optionalTool(['java'], ['default-jre-headless']) ? program : null;
}

function missing(name: string, command: string): never {
  throw new Error(`This test needs ${name}, with \`${command}\` on PATH. See docs/contributing.md.`);
}
