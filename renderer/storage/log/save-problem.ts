// What can keep a change from being saved, in a closed set of codes.

export type SaveProblemCode = 'disk-full' | 'closed' | 'unavailable' | 'storage-broken';

export interface SaveProblem {
  readonly code: SaveProblemCode;
  /** For *Details*: what the browser said. Holds no text of the meeting. */
  readonly detail: string;
}

const CODES: Readonly<Record<string, SaveProblemCode>> = {
  QuotaExceededError: 'disk-full',
  VersionError: 'closed',
  VersionChangeError: 'closed',
  DatabaseClosedError: 'closed',
  MissingAPIError: 'unavailable',
  SecurityError: 'unavailable',
};

/** Dexie wraps the cause (an aborted transaction, a failed open): the innermost known name decides. */
export function saveProblem(error: unknown): SaveProblem {
  let code: SaveProblemCode = 'storage-broken';
  const seen: string[] = [];
  for (let cause = error; cause instanceof Error || cause instanceof DOMException; cause = innerOf(cause)) {
    seen.push(`${cause.name}: ${cause.message}`);
    code = CODES[cause.name] ?? code;
    if (seen.length >= 8) break;
  }
  return { code, detail: seen.join(' < ') || String(error) };
}

function innerOf(error: Error): unknown {
  if ('inner' in error && error.inner !== error) return error.inner;
  return error.cause;
}
