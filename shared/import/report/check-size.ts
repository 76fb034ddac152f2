import { plainText } from '../../domain/registers/registers.ts';
import type { RichDoc } from '../../text/rich-text.ts';
import { TooComplex } from '../tree/html-tree.ts';

/** The limits of a stored meeting (shared/doc/check-document.ts), in characters and entries. */
const MAX_FIELD = 200_000;
const MAX_TEXT = 2_000_000;
const MAX_ENTRIES = 20_000;

/** Throws `TooComplex` for a meeting that could be imported, but then neither shared nor reopened. */
export function checkSize(value: unknown): void {
  if (typeof value === 'string' && value.length > MAX_FIELD) throw new TooComplex('field', MAX_FIELD);
  if (typeof value !== 'object' || value === null) return;
  if ('type' in value && value.type === 'doc') {
    if (plainText(value as RichDoc).length > MAX_TEXT) throw new TooComplex('text', MAX_TEXT);
    return;
  }
  const entries = Object.values(value);
  if (entries.length > MAX_ENTRIES) throw new TooComplex('entries', MAX_ENTRIES);
  entries.forEach(checkSize);
}
