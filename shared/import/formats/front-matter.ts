// The fields above a Markdown or HTML page become labelled lines like any other. Each is parsed by itself: people write
// "title: Board: March", and one such field would spoil the others. The strings and arrays of TOML are valid YAML too.

import { Lexer, parse } from 'yaml';
import { orNull } from '../../base/result.ts';
import { isCallLink } from '../../domain/plan/call-links.ts';
import { message } from '../../i18n/message.ts';
import { textNode } from '../recognise/agenda/agenda-draft.ts';
import { zoneOf } from '../recognise/vocabulary.ts';
import { createFinding } from '../report/fidelity-report.ts';
import { element, type HtmlNode } from '../tree/html-tree.ts';
import type { Page, PagePart } from '../tree/page.ts';
import { unseenFindings } from './margins.ts';

type Value = string | null | Value[] | { [key: string]: Value };

const BLOCK = /^(---|\+\+\+)[ \t]*\n((?:.*\n){0,1000}?)(?:\1|\.\.\.)[ \t]*$/my;
const FIELD = /^([\p{L}\d_][\p{L}\d_ -]*)[:=](.*)$/su;
/** The heading of a table in TOML, such as "[taxonomies]". */
const TABLE = /^\[[\w.]+\]\s*$/;
/** A site generator writes a date as a timestamp. */
const MIDNIGHT = /(?<=\d{4}-\d\d-\d\d)T00:00:00(?:\.0+)?(?:Z|[+-][\d:]{4,5})?/;
const LONGEST_FIELD = 10_000;
/** A comment's sign stands alone, and not before a number: "bug #123" and "Room # 2" are words. */
const COMMENT = /(?<=\s)#+(?=\s|$)(?! \d+(?![\w./:-])).*/g;
/** The place before a sign that is part of a value's words. */
const WORD_SIGN = /(?=#(?:[^\s#]| \d+(?![\w./:-])))(?<=\S[ \t]+)|(?=!(?!!))(?<=[-:,[] )/g;
/** A noncharacter, which makes YAML read the sign behind it as text. */
const SHIELD = '\ufdd0';
const NULL = /^(?:~|null|Null|NULL)$/;
const YAML_OPTIONS: Parameters<typeof parse>[2] = {
  schema: 'failsafe',
  customTags: ['null'],
  logLevel: 'error',
};
/** What site generators and note apps keep for themselves. */
const SETTING =
  /^(?:layout|template|theme|tags|categor(?:y|ies)|keywords|alias(?:es)?|slug|permalink|url|id|weight|menu|(?:grand )?parent|editor|lang(?:uage)?|robots|css ?class(?:es)?|date (?:created|modified)|lastmod|(?:nav|sidebar|redirect|toc)\b.*)$/i;

/** `read` gets the text with empty lines in place of the front matter, so that the others keep their numbers. */
export function withFrontMatter(written: string, read: (text: string) => Page): Page {
  const text = /^(?:---|\+\+\+)/.test(written) ? written.replace(/\r\n?/g, '\n') : '';
  const [block, , inside = ''] = new RegExp(BLOCK).exec(text) ?? [];
  const fields = inside.split(/\n(?=[^\s\]}-])/);
  // Without a title field, "# Roof" between two rules is a heading and no comment.
  const hasTitle = fields.some((field) => /^title ?[:=]/.test(field));
  const isField = (field: string): boolean =>
    FIELD.test(field) || field.trim() === '' || (hasTitle && (field.startsWith('#') || TABLE.test(field)));
  if (!block || !fields.every(isField)) return read(written);
  const page = read(block.replace(/[^\n]/g, '') + text.slice(block.length));
  const parts: PagePart[] = [];
  const findings = [...(page.findings ?? [])];
  let [title, line] = [page.title, 2];
  for (const field of fields) {
    const [, key = '', rest = field] = FIELD.exec(field) ?? [];
    const label = key.replace(/_|(?<=\p{Ll})(?=\p{Lu})/gu, ' ').trim();
    const { value, comments } = parseValue(rest.replace(MIDNIGHT, ''));
    findings.push(...unseenFindings(comments.map((text) => ({ kind: 'comment', line, text }))));
    const isSwitch = /^(?:true|false)$/.test(wordsOf(value)) && !/quor|approved|confidential/i.test(label);
    const isSetting = SETTING.test(label) && !isCallLink(wordsOf(value));
    if (/^title$/i.test(label)) title = wordsOf(value) || title;
    else if (isSetting || isSwitch || field.startsWith('#') || TABLE.test(field))
      findings.push(createFinding('furniture', line, field.trim(), message('import.finding.setting')));
    else if (value === null)
      findings.push(createFinding('furniture', line, field.trim(), message('import.finding.emptyField')));
    else
      for (const nodes of linesOf(label, value, line))
        parts.push({ kind: 'text', line, isMetadata: true, nodes });
    line += field.split('\n').length;
  }
  return { ...page, title, findings, parts: [...parts, ...page.parts] };
}

/** Words stay as they are, also where YAML would see a comment or a tag: "Room #2", "!important". */
function parseValue(written: string): { readonly value: Value; readonly comments: readonly string[] } {
  if (written.length > LONGEST_FIELD) return { value: written, comments: [] };
  if (/^\s*["'[{|>]|^\s*(?:#.*)?\n/.test(written))
    for (const text of [written.replace(WORD_SIGN, SHIELD), written]) {
      const yaml = `value: ${text.replace(/^(?=[\]}])/gm, ' ')}`;
      // What is no YAML is text.
      const parsed = orNull(() => parse(yaml, unshield, YAML_OPTIONS));
      if (!parsed) continue;
      const comments = [...new Lexer().lex(yaml)].filter((token) => token.startsWith('#'));
      return { value: parsed.value, comments: comments.map((one) => one.replaceAll(SHIELD, '')) };
    }
  const plain = written.replace(COMMENT, '');
  return { value: NULL.test(plain.trim()) ? null : plain, comments: written.match(COMMENT) ?? [] };
}

const unshield = (_key: unknown, value: unknown): unknown =>
  typeof value === 'string' ? value.replaceAll(SHIELD, '') : value;

/** An entry such as `{name: Ann Lee, role: Chair}` is "Ann Lee (Chair)". */
function wordsOf(value: Value): string {
  if (typeof value === 'string')
    return value
      .replace(/\[\[([^[\]]+)\]\]/g, '$1')
      .replace(/\s+/g, ' ')
      .trim();
  if (Array.isArray(value)) return value.map(wordsOf).filter(Boolean).join('; ');
  const { name, ...others } = value ?? {};
  const words = Object.entries(others).map(([key, one]) => (name ? '' : `${key}: `) + wordsOf(one));
  return name ? wordsOf(name) + (words.length > 0 ? ` (${words.join(', ')})` : '') : words.join(', ');
}

function linesOf(label: string, value: Value, line: number): HtmlNode[][] {
  if (wordsOf(value) === '') return [];
  if (Array.isArray(value) && /agenda|actions|decisions/.test(zoneOf(label) ?? '')) {
    const entries = value.map((one) => element('li', [textNode(wordsOf(one))], line));
    return [[textNode(`${label}:`)], [element('ul', entries, line)]];
  }
  if (value && typeof value === 'object' && !Array.isArray(value) && !value.name)
    return Object.entries(value).flatMap(([key, one]) =>
      linesOf(zoneOf(key) ? key : `${label} ${key}`, one, line),
    );
  return [[textNode(label ? `${label}: ${wordsOf(value)}` : wordsOf(value))]];
}
