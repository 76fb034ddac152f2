// Removes the keys from Quorum invites: whoever has one can read the whole meeting. Part of redact.ts.

/** The start of a code, after `/join/` or `quorum:` (also percent-encoded) or by itself, and the lines that a mail wrapped it into. */
const CODE =
  /(?:(?<=(?:\/|%(?:25)?2F)join(?:\/|%(?:25)?2F)|quorum:(?:\/\/)?(?:join)?[#/]{0,2})v\d{1,3}\.[\w-]*|v[12]\.A[\w-]{42,})(?:\n(?:> ?)*[\w-]{20,}(?=\n|$))*/gi;

/** Returns the same value where it has no invite. */
export function withoutInvites<T>(value: T): T {
  if (typeof value === 'string') return value.replace(CODE, '…') as T;
  if (typeof value !== 'object' || value === null) return value;
  let result: T = Array.isArray(value) ? (acrossRuns(value) as T) : value;
  for (const key in result) {
    const mapped = withoutInvites(result[key]);
    if (mapped === result[key]) continue;
    if (result === value) result = Object.assign(Array.isArray(value) ? [] : {}, value);
    result[key] = mapped;
  }
  return result;
}

interface Inline {
  readonly type?: string;
  readonly text?: string;
}

/** A change of style or a line break cuts one code into several nodes. */
function acrossRuns(nodes: readonly (Inline | null)[]): readonly (Inline | null)[] {
  if (nodes.length < 2 || !nodes.some((node) => node?.type === 'text')) return nodes;
  const texts = nodes.map((node) => node?.text ?? '\n');
  const letters = texts.join('').split('');
  const codes = [...texts.join('').matchAll(CODE)];
  if (codes.length === 0) return nodes;
  for (const { index, 0: code } of codes) letters.fill('', index, index + code.length)[index] = '…';
  let at = 0;
  return nodes.flatMap((node, i) => {
    const from = at;
    at += texts[i]?.length ?? 0;
    const text = letters.slice(from, at).join('');
    return text === '' ? [] : [node?.type === 'text' ? { ...node, text } : node];
  });
}
