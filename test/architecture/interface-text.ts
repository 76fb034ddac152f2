// Finds, in one source file, the calls that use a message and the text that should have been one.
import { parseAst } from 'vite';

// biome-ignore lint/suspicious/noExplicitAny: the walk visits every kind of ESTree node
type Node = any;

/** `ancestors` starts with the parent. */
export function walk(file: string, source: string, visit: (node: Node, ancestors: Node[]) => void): void {
  const step = (node: Node, ancestors: Node[]): void => {
    if (typeof node?.type !== 'string') return;
    visit(node, ancestors);
    const path = [node, ...ancestors];
    for (const child of Object.values(node).flat()) step(child, path);
  };
  step(parseAst(source, { lang: file.endsWith('x') ? 'tsx' : 'ts' }), []);
}

/** The text of a literal, with `{}` for each interpolation. */
export function literalText(node: Node): string | null {
  if (node.type === 'TemplateLiteral') return node.quasis.map((part: Node) => part.value.cooked).join('{}');
  return /^(Literal|JSXText)$/.test(node.type) && typeof node.value === 'string' ? node.value : null;
}

const PROSE =
  /(^|[ “(])[A-Z][a-z’]+([ ,:…?]|\.?$|\. )|(^| )[a-z’]{2,},? ([a-z]{2,}|“?\{\})|\} [a-z]{2,}([ .,:]|$)/;
const NOT_PROSE =
  /^(Quorum|noopener noreferrer|Enter|Esc|Escape|Tab|Backspace|(\{\} )?((Ctrl|Control|Shift|Meta|Mod|Alt)( |$))+([A-Z]\w*|[^a-z]*))$/;
const SHOWN_NAME = /^(aria-(label|description|valuetext|roledescription)|alt|label|title|placeholder|hint)$/;
const CODE_NAME =
  /^(className|class|style|key|keys|id|rel|sandbox|placement|content|group|aria-(keyshortcuts|labelledby|describedby)|data-.*)$/;
const CODE_CALL =
  /^(Error|TypeError|RangeError|DOMException|RegExp|warn|error|querySelector(All)?|closest|matches|matchMedia)$/;
const PASSES_THROUGH = /^(ConditionalExpression|LogicalExpression|JSXExpressionContainer|TSAsExpression)$/;

export function isInterfaceText(node: Node, ancestors: Node[]): boolean {
  const text = literalText(node)?.trim();
  if (!text || !/[a-z]{2}/i.test(text) || NOT_PROSE.test(text)) return false;
  if (/^[a-z]+\.[\w.{}-]+$/.test(text)) return false;
  const parent = ancestors.find(({ type }) => !PASSES_THROUGH.test(type));
  if (/^(Import|Export|TS|SwitchCase)/.test(parent.type) || parent.key === node) return false;
  if (parent.type === 'BinaryExpression' && parent.operator !== '+') return false;
  if (CODE_CALL.test(parent.callee?.name ?? parent.callee?.property?.name ?? '')) return false;
  const name = parent.name?.name ?? parent.key?.name ?? parent.key?.value ?? '';
  if (CODE_NAME.test(name)) return false;
  return /^JSX(Element|Fragment)$/.test(parent.type) || SHOWN_NAME.test(name) || PROSE.test(text);
}

export interface MessageCall {
  readonly line: number;
  readonly key: string;
  /** `null` if the source does not spell them out. */
  readonly values: readonly string[] | null;
}

export interface TextUse {
  /** Text outside the catalogs. An `i18n-ignore: reason` comment above a statement or property exempts it. */
  readonly hardCoded: string[];
  /** Translations made while the module loads, before the language is known. */
  readonly early: string[];
  readonly calls: MessageCall[];
  readonly literals: string[];
}

function keysOf(node: Node): string[] {
  if (node?.type === 'ConditionalExpression') return [node.consequent, node.alternate].flatMap(keysOf);
  const key = node && literalText(node);
  return key ? [key] : [];
}

export function readTextUse(file: string, source: string): TextUse {
  const use: TextUse = { hardCoded: [], early: [], calls: [], literals: [] };
  const lines = source.split('\n');
  const lineOf = (node: Node): number => source.slice(0, node.start).split('\n').length;
  const isExempt = (node: Node): boolean => /i18n-ignore: \w/.test(lines[lineOf(node) - 2] ?? '');
  walk(file, source, (node, ancestors) => {
    const text = literalText(node);
    if (text) use.literals.push(text);
    if (isInterfaceText(node, ancestors) && ![node, ...ancestors.slice(0, -1)].some(isExempt))
      use.hardCoded.push(`${file}:${lineOf(node)}: ${text?.trim()}`);
    if (node.type !== 'CallExpression' || !/^(t|rich|message)$/.test(node.callee.name ?? '')) return;
    if (
      node.callee.name !== 'message' &&
      !ancestors.some(({ type }) => /Function|PropertyDefinition/.test(type))
    )
      use.early.push(`${file}:${lineOf(node)}`);
    const [keys, given] = node.arguments;
    const names = given ? given.properties?.map((property: Node) => property.key?.name) : [];
    for (const key of keysOf(keys))
      use.calls.push({ line: lineOf(node), key, values: names?.every(Boolean) ? names : null });
  });
  return use;
}
