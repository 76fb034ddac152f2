import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from './project.ts';

interface LockedPackage {
  readonly version: string;
  readonly license?: string;
  readonly dev?: boolean;
}

/** The licence texts of every installed runtime dependency, and of Workbox, which the service worker bundles. */
export function thirdPartyLicenses(): string {
  const { packages } = JSON.parse(readFileSync(join(ROOT, 'package-lock.json'), 'utf8'));
  return Object.entries<LockedPackage>(packages)
    .filter(([path, { dev }]) => path && (!dev || path.includes('/workbox-')) && existsSync(join(ROOT, path)))
    .map(([path, { version, license = 'see below' }]) => {
      const texts = readdirSync(join(ROOT, path), { withFileTypes: true })
        .filter((file) => file.isFile() && /^(licen[cs]e|copying|notice|ofl)/i.test(file.name))
        .map((file) => readFileSync(join(ROOT, path, file.name), 'utf8').trim());
      return [`${path.split('node_modules/').at(-1)} ${version} (${license})`, ...texts].join('\n\n');
    })
    .join(`\n\n${'-'.repeat(80)}\n\n`);
}
