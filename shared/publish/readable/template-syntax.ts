// Hugo and Jekyll run their templates over a file before they read it as Markdown, and so also inside code.

import type { MarkdownPlace } from '../markdown/markdown-inline.ts';
import { codeBlock } from '../markdown/markdown-text.ts';

const TEMPLATE = /\{[{%]/u;
/** In running text, a brace may also open kramdown's or Goldmark's attributes. */
const OPENING = /\{(?=[{%:.]|\\?#)/u;
const TOKENS = new RegExp(
  String.raw`\\.|(\x60+)(.*?)(?<!\x60)\1(?!\x60)|(\]\((?:<[^>]*>|[^)]*)\))|${OPENING.source}`,
  'gu',
);

const entity = (sign: string): string => `&#${sign.charCodeAt(0)};`;

/** Markdown's code has no escapes, but HTML's has. Readers differ in what they parse inside it, so all punctuation is escaped. */
const htmlCode = (text: string): string => `<code>${text.replace(/[!-$&'*\-.:<>@[-`{|~]/gu, entity)}</code>`;

/** Takes finished inline Markdown, and gives Markdown that reads the same. */
export function withoutTemplates(markdown: string, place: MarkdownPlace): string {
  if (!OPENING.test(markdown)) return markdown;
  return markdown.replace(TOKENS, (token, _, code?: string, target?: string) => {
    if (token === '{') return entity(token);
    if (!TEMPLATE.test(token)) return token;
    if (target) return target.replaceAll('{', '%7B');
    const text = (code ?? '').replace(/^ (.*) $/u, '$1');
    return htmlCode(place === 'cell' ? text.replaceAll('\\|', '|') : text);
  });
}

/** Comments switch Liquid off around a block. Nothing does that for Hugo, which also drops HTML blocks, so its syntax becomes lines of code. */
export function inertCodeBlock(text: string, language?: string | null): string {
  if (!TEMPLATE.test(text)) return codeBlock(text, language);
  // Liquid looks for the end of each tag even where it is switched off.
  const isLiquid =
    !/\{\{[<%]|endraw/u.test(text) && !TEMPLATE.test(text.replace(/\{\{[^{}]*\}\}|\{%[^{}]*%\}/gu, ' '));
  if (isLiquid) return `<!-- {% raw %} -->\n\n${codeBlock(text, language)}\n\n<!-- {% endraw %} -->`;
  return text
    .split('\n')
    .map((line) => htmlCode(line.replaceAll('\t', '    ').replace(/(?<=^| ) /gu, '\u00a0')))
    .join('  \n');
}
