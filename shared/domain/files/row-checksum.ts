// Each row of a generated Word table has a hidden bookmark that is named after a checksum of its text. The importer
// tells by it whether the row or its line in the minutes was edited.

import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';

/** Word hides a bookmark whose name begins with an underscore. */
export const ROW_BOOKMARK = '_row';

/** Ignores spaces and invisible characters, which word processors rewrite. */
export function rowChecksum(text: string): string {
  return bytesToHex(sha256(utf8ToBytes(text.replace(/[\s\p{C}]/gu, '')))).slice(0, 8);
}
