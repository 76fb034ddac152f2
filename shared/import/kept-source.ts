// The copy of an imported document that is attached to its meeting, where everybody who is invited can open it.

import { canKeepSource } from '../domain/files/import-source.ts';
import type { OpenedFile } from './open-file.ts';
import { isUnseen } from './report/fidelity-report.ts';

/**
 * `null` if none is kept. A file in Quorum's own format is in the meeting completely. A document with comments or hidden
 * text is not cleaned, because it may repeat them anywhere, for example in a formula's cached result.
 */
export function keptSource(
  { kind, report }: Pick<OpenedFile, 'kind' | 'report'>,
  bytes: Uint8Array,
): Uint8Array | null {
  return kind === 'page' && canKeepSource(bytes) && !report.findings.some(isUnseen) ? bytes : null;
}
