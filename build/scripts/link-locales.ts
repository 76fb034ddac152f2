// Chromium brings its own few texts in 55 languages, most of which Quorum does not speak.
import { readdirSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { isLanguage } from '../../shared/domain/language.ts';

const ENGLISH = 'en-US.pak';

/**
 * Replaces those files in an unpacked app for Linux with links to the English one. Without its file, a locale would fall
 * back to en-US altogether: an Italian would get American dates, in Chromium's date fields too.
 */
export function linkUnusedLocales(app: string): void {
  const folder = join(app, 'locales');
  for (const name of readdirSync(folder)) {
    if (isLanguage(name.split(/[-_.]/)[0] ?? '')) continue;
    rmSync(join(folder, name));
    symlinkSync(ENGLISH, join(folder, name));
  }
}
