import { opensSafely } from '../../shared/domain/files/file-kinds.ts';
import type { MarkOrigin } from './mark-origin.ts';
import type { SaveFile } from './save-file.ts';

/**
 * Saves what came from others of a meeting. What could run when it is opened is never opened from here: its folder is shown,
 * and the system asks whoever opens it there.
 */
export function createSaveForeign(
  saveFile: SaveFile,
  markOrigin: MarkOrigin,
  showInFolder: (path: string) => void,
): SaveFile {
  return async (path, content) => {
    const saved = await saveFile(path, content);
    if (!saved.ok) return saved;
    await markOrigin(path);
    if (!opensSafely(path)) showInFolder(path);
    return saved;
  };
}
