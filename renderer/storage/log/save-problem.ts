// What can keep a change from being saved, in a closed set of codes.

export type SaveProblemCode = 'disk-full' | 'cleared' | 'closed' | 'unavailable' | 'storage-broken';

export interface SaveProblem {
  readonly code: SaveProblemCode;
  /** For *Details*: what the browser said. Holds no text of the meeting. */
  readonly detail: string;
}

/** The name of the error for a database that was deleted under an open window. */
export const CLEARED = 'DatabaseClearedError';

const CODES: Readonly<Record<string, SaveProblemCode>> = {
  QuotaExceededError: 'disk-full',
  [CLEARED]: 'cleared',
  VersionError: 'closed',
  VersionChangeError: 'closed',
  DatabaseClosedError: 'closed',
  UnknownError: 'storage-broken',
  MissingAPIError: 'unavailable',
  SecurityError: 'unavailable',
};

/** Dexie wraps the cause (an aborted transaction, a failed open): the innermost known name decides. */
export function saveProblem(error: unknown): SaveProblem {
  let code: SaveProblemCode = 'storage-broken';
  const seen: string[] = [];
  for (let cause = error; cause instanceof Error || cause instanceof DOMException; cause = innerOf(cause)) {
    seen.push(`${cause.name}: ${cause.message}`);
    // Chromium may report a full disk as an UnknownError.
    if (cause.message.includes('FILE_ERROR_NO_SPACE')) return { code: 'disk-full', detail: seen.join(' < ') };
    code = CODES[cause.name] ?? code;
    if (seen.length >= 8) break;
  }
  return { code, detail: seen.join(' < ') || String(error) };
}

function innerOf(error: Error): unknown {
  if ('inner' in error && error.inner !== error) return error.inner;
  return error.cause;
}
