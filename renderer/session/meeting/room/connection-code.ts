// The code that connects: fetched when a meeting is in a room, or somebody is about to join one.

type Code = typeof import('./connection.ts');

let code: Promise<Code> | null = null;

/**
 * Resolves at once when it is here. (`import()` answers only after what the page has to do by then, such as making the next
 * screen.) Rejects when it could not be fetched; the next call tries again.
 */
export function fetchConnection(): Promise<Code> {
  // All at once: a guest's code comes from the relay, which may be down when the rest is needed.
  code ??= Promise.all([
    import('./connection.ts'),
    import('../../access/sync-hub.ts'),
    import('../../access/background-sync.ts'),
    import('../../access/manage-access.ts'),
  ]).then(
    ([connection]) => connection,
    (error: unknown) => {
      code = null;
      throw error;
    },
  );
  return code;
}
