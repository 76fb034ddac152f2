// The inline writer escapes every character that can be syntax. This pass sees the finished line, and removes the
// backslashes that GitHub Flavored Markdown does not need there: "user_id", "#12", "a -> b", "~5 min", "[sic]".

import type { MarkdownPlace } from '../markdown/markdown-inline.ts';

/** Code spans and link targets are copied unchanged. */
const VERBATIM = /(?<fence>`+).*?(?<!`)\k<fence>(?!`)|\]\((?:<[^>]*>|[^)]*)\)|<https?:[^>]*>/u;

/** Applies `change` to each match of `pattern` that is outside of code and link targets, and does not split an escape. */
function inWords(pattern: RegExp, change: (found: string) => string): (line: string) => string {
  const tokens = new RegExp(String.raw`(${pattern.source})|\\.|${VERBATIM.source}`, 'gu');
  return (line) => line.replace(tokens, (token, found?: string) => (found ? change(found) : token));
}

const unescaped = (text: string): string => text.replace(/\\(.)/gu, '$1');

const NEEDLESS: readonly RegExp[] = [
  /(?<=[\p{L}\p{N}])\\_(?=[\p{L}\p{N}])/u,
  /(?<= )\\\*(?= )/u,
  /\\\\(?=[\p{L}\p{N}])/u,
  /\\#(?=[\p{L}\p{N}])|(?<=[\p{L}\p{N}])\\#/u,
  /(?<!^)\\>|\\<(?= |[\d=-][^\s@]{0,40}(?: |$))/u,
  /^\\[-+](?=[\p{L}\p{N}])|(?<=^\d+)\\\.(?=\d)/u,
  /\\\[(?![xX]\\)[\p{L}\p{N}][^\\[\]`]*\\\](?![(:[])/u,
];
const dropNeedless = inWords(new RegExp(NEEDLESS.map(({ source }) => source).join('|'), 'u'), unescaped);
/** No list or quotation can start inside a heading or a cell. */
const dropLineStart = inWords(/^(?:\\[-+=:>]|\d+\\[.)])/u, unescaped);
const dropPipes = inWords(/(?<!^)\\\|/u, unescaped);
/** A tilde at the start of a word can only open a strikethrough, so it is safe in a text where nothing closes one. */
const dropTildes = inWords(/(?<=^|[ (])\\~(?=[\p{L}\p{N}])/u, unescaped);

const ADDRESS = /https?:\/\/(?:[^\s\\[\]<>`*~_]|\\[_#~*[\]])+/u.source;
const LINK = /\[(?:[^\\[\]`]|\\.)*\]\((?:<[^>]*>|[^)]*)\)/u.source;
/** A link that shows its own address, and a bare address with escapes, are both shorter between angle brackets. */
const shortenLinks = inWords(
  new RegExp(String.raw`${LINK}|(?<=^| )(?=\S*\\)${ADDRESS}(?<=[\p{L}\p{N}/])(?=[.,]?(?: |$))`, 'u'),
  (found) => {
    const [words = '', target] = found.startsWith('[') ? found.slice(1, -1).split('](') : [found];
    const address = unescaped(words);
    // A brace may need an entity, which an address between angle brackets cannot have.
    if (address.includes('{')) return found;
    return (target ?? address) === address && address.startsWith('http') ? `<${address}>` : found;
  },
);

/** GitHub links a bare address up to the next space, and would take a backslash or a mark there for a part of it. */
const BARE_ADDRESS = /(?::(?=\/\/)|(?<=www)\.)(?=[^\s<]{0,2000}?(?:[\\`*~[$]|\{[{%:.#]|_(?![\p{L}\p{N}])))/u;
/** GitHub and Obsidian typeset what stands between two dollar signs. */
const FORMULA = /\$(?=[^\s$][^$]*(?<! )\$(?!\d)|\$)/u;
const addEscapes = inWords(
  new RegExp(`${BARE_ADDRESS.source}|${FORMULA.source}`, 'u'),
  (sign) => `\\${sign}`,
);

export function withFewerEscapes(markdown: string, place: MarkdownPlace): string {
  const steps = [
    shortenLinks,
    dropNeedless,
    ...(place === 'paragraph' ? [] : [dropLineStart]),
    // Jekyll would take a paragraph with a pipe for a table.
    ...(place !== 'line' || /\{[{%]/u.test(markdown) ? [] : [dropPipes]),
    ...(markdown.includes('~~') ? [] : [dropTildes]),
    addEscapes,
  ];
  return markdown
    .split('\n')
    .map((line) => steps.reduce((text, step) => step(text), line))
    .join('\n');
}
