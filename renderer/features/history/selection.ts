// What history shows, as its address says it: `12` is version 12 against the one before it, `12-9` against version 9,
// `12-whole` all of it as it read. `now` is the meeting itself, and `v2` a published version.

export const NOW = 'now';
const WHOLE = 'whole';

export interface Selection {
  /** A version, or `NOW`. */
  readonly to: string;
  /** What it is compared with; `null` is the version before it. */
  readonly from: string | null;
  readonly whole: boolean;
}

export function readSelection(text: string): Selection {
  const [to = '', from = ''] = text.split('-');
  return { to: to || NOW, from: from === '' || from === WHOLE ? null : from, whole: from === WHOLE };
}

export function writeSelection({ to, from = null, whole = false }: Partial<Selection>): string {
  const rest = whole ? WHOLE : from;
  return rest === null ? (to ?? NOW) : `${to ?? NOW}-${rest}`;
}
