// Opens exports with a recipient's programs. Slow tier only; each start takes seconds, so pass all files at once.

import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { libreOffice, veraPdf } from '../../build/scripts/recipient-tools.ts';

/** Has LibreOffice print Word files of one folder. Returns the paths of the PDFs, which it writes into a new subfolder. */
export function printWithLibreOffice(documents: readonly string[]): readonly string[] {
  const source = dirname(documents[0] ?? '');
  const target = mkdtempSync(join(source, 'printed-'));
  // With the user's profile, the files would be handed to a LibreOffice that is already running.
  const profile = mkdtempSync(join(tmpdir(), 'quorum-office-'));
  try {
    const options = [`-env:UserInstallation=${pathToFileURL(profile)}`, '--headless', '--convert-to', 'pdf'];
    execFileSync(libreOffice(), [...options, '--outdir', target, ...documents], { stdio: 'pipe' });
  } finally {
    rmSync(profile, { recursive: true, force: true });
  }
  return documents.map((path) => {
    const pdf = path.replace(source, () => target).replace(/\.\w+$/, '.pdf');
    // It exits with 0 all the same.
    if (!existsSync(pdf)) throw new Error(`LibreOffice could not open ${path}`);
    return pdf;
  });
}

/** veraPDF's report on each file that breaks PDF/UA-1: its path, then the rules. */
export function accessibilityFailures(pdfs: readonly string[]): readonly string[] {
  const { stdout, stderr } = spawnSync(veraPdf(), ['-f', 'ua1', '--format', 'text', '-v', ...pdfs], {
    encoding: 'utf8',
    // For so short a run, Java's optimising compiler costs more than it gains.
    env: { ...process.env, JAVA_OPTS: '-XX:TieredStopAtLevel=1 -XX:+UseSerialGC' },
  });
  const reports = stdout.match(/^(?:PASS|FAIL) .*(?:\n +\S.*)*/gm) ?? [];
  if (reports.length !== pdfs.length) throw new Error(`veraPDF did not read every file: ${stdout}${stderr}`);
  return reports.filter((report) => report.startsWith('FAIL'));
}
