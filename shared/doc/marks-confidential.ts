import * as Y from 'yjs';
import { keyOfType } from '../crdt/internals.ts';
import { SEED } from '../crdt/ranks.ts';
import { findSecrets } from './confidential.ts';
import { SECRET } from './follow-up/review.ts';
import { readRows } from './rows.ts';

/** The fields through which an entity inherits another's mark. */
const LINKS = ['parent', 'item', 'mergedInto', 'splitFrom'];

/** Whether a transaction may have made something confidential that existed before it. Cheap for typing. */
export function marksConfidential({ doc, changed }: Y.Transaction): boolean {
  const moved: string[] = [];
  for (const [type, keys] of changed) {
    for (const key of keys) {
      if (key?.startsWith(SECRET)) return true;
      if (!key || !(type instanceof Y.Map)) continue;
      if (key === 'confidential' && type.get(key) === true) return true;
      if (LINKS.includes(key.replace(SEED, '')) && type.get(key)) moved.push(keyOfType(type) ?? '');
    }
  }
  if (moved.length === 0) return false;
  return Object.values(findSecrets(readRows(doc))).some((ids) => moved.some((id) => ids.has(id)));
}
