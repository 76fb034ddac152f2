// Converts a Hunspell dictionary to BDIC 2, the only format that Chromium's spell checker reads.
// Layout (Chromium's third_party/hunspell/google/bdict.h), little-endian: a header, four offsets to lists of C strings
// (flag groups, affix rules, replacements, other commands), then a trie of the words' UTF-8 bytes.
import { createHash } from 'node:crypto';

const HEADER_BYTES = 32;
const LIST_OFFSETS_BYTES = 16;
/** Trie node tags. A leaf's own 13-bit flag group is marked unused: all of them follow as a list. */
const LEAF = [0x3f, 0xff] as const;
const LEAF_HAS_SUFFIX = 0x40;
const TABLE = 0xc2;
const TABLE_HAS_WORD = 0x01;
const MAX_GROUPS_PER_WORD = 31;

interface Word {
  readonly bytes: Buffer;
  readonly groups: number[];
}

/** Throws a RangeError when the dictionary's character set is unknown. */
export function toBdic(aff: Buffer, dic: Buffer): Buffer {
  const decoder = new TextDecoder(/^SET\s+(\S+)/m.exec(aff.toString().trimStart())?.[1] ?? 'latin1');
  const commands = decoder
    .decode(aff)
    .split('\n')
    .map((line) => line.trim().split(/\s+/));
  const named = (pattern: RegExp): string[][] => commands.filter(([name = '']) => pattern.test(name));

  // BDIC refers to flags only by group number. A dictionary with AF commands has numbered them already.
  const aliases = named(/^AF$/)
    .slice(1)
    .map(([, flags = '']) => flags);
  const numbers = new Map<string, number>();
  const groupOf = (flags: string): number => {
    if (aliases.length > 0 || flags === '') return Number(flags);
    if (!numbers.has(flags)) numbers.set(flags, numbers.size + 1);
    return numbers.get(flags) ?? 0;
  };
  const rules = named(/^[PS]FX$/).map((rule) =>
    rule
      .slice(0, 5)
      .join(' ')
      .replace(/\/(\S+)/, (_, flags) => `/${groupOf(flags)}`),
  );
  const words = readWords(decoder.decode(dic), groupOf);
  const groups = [...aliases, ...numbers.keys()];
  const lists = [
    [groups.length, ...groups].map((group) => `AF ${group}`),
    rules,
    named(/^REP$/).flatMap(([, from, to]) => (from && to ? [from, to.replaceAll('_', ' ')] : [])),
    named(/^(?!(?:AF|AM|[PS]FX|REP|SET)$)[A-Z]/).map((command) => command.join(' ')),
  ];

  const header = Buffer.alloc(HEADER_BYTES);
  const offsets = Buffer.alloc(LIST_OFFSETS_BYTES);
  const chunks: Buffer[] = [offsets];
  let size = HEADER_BYTES + LIST_OFFSETS_BYTES;
  const append = (chunk: Buffer): number => {
    chunks.push(chunk);
    size += chunk.length;
    return size - chunk.length;
  };
  for (const [index, list] of lists.entries()) {
    offsets.writeUInt32LE(append(Buffer.from([...list, '\0'].join('\0'))), index * 4);
  }
  header.write('BDic\x02');
  header.writeUInt32LE(HEADER_BYTES, 8);
  header.writeUInt32LE(writeTrie(words, 0, append), 12);
  const body = Buffer.concat(chunks);
  createHash('md5').update(body).digest().copy(header, 16);
  return Buffer.concat([header, body]);
}

function readWords(dic: string, groupOf: (flags: string) => number): Word[] {
  const words = new Map<string, Word>();
  // The first line is the word count; indented lines are comments.
  for (const line of dic.split('\n').slice(1)) {
    const [, text, flags = ''] = /^([^\s/\\]+)(?:\/(\S*))?(?:\s|$)/.exec(line) ?? [];
    if (!text) continue;
    const word = words.get(text) ?? { bytes: Buffer.from(text), groups: [] };
    if (word.groups.length < MAX_GROUPS_PER_WORD) word.groups.push(groupOf(flags));
    words.set(text, word);
  }
  if (words.size === 0) throw new RangeError('The dictionary has no words.');
  return [...words.values()];
}

/** Writes the node for words that share their first `depth` bytes, and returns its offset. */
function writeTrie(words: readonly Word[], depth: number, append: (chunk: Buffer) => number): number {
  const [only] = words;
  if (only && words.length === 1) {
    const suffix = only.bytes.subarray(depth);
    const head = suffix.length > 0 ? [LEAF[0] | LEAF_HAS_SUFFIX, LEAF[1], ...suffix, 0] : LEAF;
    const groups = [...only.groups, 0xffff].flatMap((group) => [group & 0xff, group >> 8]);
    return append(Buffer.from([...head, ...groups]));
  }
  const children = Map.groupBy(words, (word) => word.bytes[depth] ?? 0);
  const bytes = [...children.keys()].filter((byte) => byte > 0);
  const first = Math.min(...bytes);
  const span = Math.max(...bytes) - first + 1;
  // A word that ends at this node has an extra slot before the table.
  const extra = children.has(0) ? 1 : 0;
  const node = Buffer.alloc(3 + 4 * (extra + span));
  node.set([extra ? TABLE | TABLE_HAS_WORD : TABLE, first, span]);
  const offset = append(node);
  for (const [byte, child] of children) {
    node.writeUInt32LE(writeTrie(child, depth + 1, append), 3 + 4 * (byte === 0 ? 0 : extra + byte - first));
  }
  return offset;
}
