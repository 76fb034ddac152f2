import { foldWord } from '../../../shared/domain/search/search-words.ts';
import type { PassageIndex } from './passage-index.ts';

/** Everybody whom a meeting names, once however their name is written, by name. */
export function listPeople({ all }: PassageIndex): readonly string[] {
  const names = new Map<string, string>();
  for (const entries of all.values()) {
    for (const { passage } of entries) {
      if (passage.kind !== 'people') continue;
      for (const name of passage.text.split('\n')) names.set(foldWord(name), name);
    }
  }
  return Array.from(names.values()).sort((a, b) => a.localeCompare(b));
}
