// Lays out an app as the package has it (dist/electron, dist/renderer, package.json) in a folder of its own: the main
// process and preload of the current build, with any page for a renderer.

import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ROOT } from '../../build/scripts/project.ts';

const COPY = { recursive: true, filter: (file: string): boolean => !/\.(map|br)$/.test(file) };

export interface StagedApp {
  readonly folder: string;
  readonly mainFile: string;
  remove(): void;
}

/** `renderer` is the folder of the built page; `checkout` has the rest. */
export async function stageApp(renderer: string, checkout = ROOT): Promise<StagedApp> {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-app-'));
  const dist = join(folder, 'dist');
  mkdirSync(dist);
  cpSync(join(checkout, 'dist', 'electron'), join(dist, 'electron'), COPY);
  cpSync(renderer, join(dist, 'renderer'), COPY);
  const { name, version, type, main } = JSON.parse(readFileSync(join(checkout, 'package.json'), 'utf8'));
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ name, version, type, main }));
  return {
    folder,
    mainFile: join(folder, main),
    remove: () => rmSync(folder, { recursive: true, force: true }),
  };
}
