// Compares the message catalogs with each other and with the source.
import { globSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { type MessageFormatElement, parse, TYPE } from '@formatjs/icu-messageformat-parser';
import { ROOT } from '../../build/scripts/project.ts';
import { readTextUse, type TextUse } from './interface-text.ts';

type Messages = Readonly<Record<string, string>>;

export function readTextUses(): ReadonlyMap<string, TextUse> {
  const files = globSync('{shared,renderer,electron}/**/*.{ts,tsx}', { cwd: ROOT }).map((file) =>
    file.replaceAll(sep, '/'),
  );
  return new Map(files.map((file) => [file, readTextUse(file, readFileSync(join(ROOT, file), 'utf8'))]));
}

function names(elements: readonly MessageFormatElement[]): string[] {
  return elements.flatMap((element) => {
    if (element.type === TYPE.literal || element.type === TYPE.pound) return [];
    if (element.type === TYPE.tag) return [element.value, ...names(element.children)];
    const options = 'options' in element ? Object.values(element.options) : [];
    return [element.value, ...options.flatMap(({ value }) => names(value))];
  });
}

function argumentsOf(pattern: string): string[] {
  try {
    return [...new Set(names(parse(pattern)))].sort();
  } catch (cause) {
    throw new Error(`Not an ICU message: ${pattern}`, { cause });
  }
}

/** The keys that a literal or a template such as `plan.kind.{}` can stand for. */
function keysMatching(english: Messages, literal: string): string[] {
  if (Object.hasOwn(english, literal)) return [literal];
  if (!/^[a-z]+\.[\w.-]*\{\}[\w.{}-]*$/.test(literal)) return [];
  const pattern = new RegExp(`^${literal.replaceAll('.', '\\.').replaceAll('{}', '[^.]+')}$`);
  return Object.keys(english).filter((key) => pattern.test(key));
}

/** Keys that only one catalog has, or whose arguments differ. */
export function mismatchedKeys(english: Messages, other: Messages): string[] {
  return Object.keys({ ...english, ...other }).filter(
    (key) =>
      !english[key] || !other[key] || argumentsOf(english[key]).join() !== argumentsOf(other[key]).join(),
  );
}

export function missingValues(english: Messages, uses: ReadonlyMap<string, TextUse>): string[] {
  return [...uses].flatMap(([file, { calls }]) =>
    calls.flatMap(({ line, key, values }) =>
      keysMatching(english, key)
        .flatMap((match) => argumentsOf(english[match] ?? ''))
        .filter((name) => values && !values.includes(name))
        .map((name) => `${file}:${line}: ${key} needs ${name}`),
    ),
  );
}

export function unusedKeys(english: Messages, uses: ReadonlyMap<string, TextUse>): string[] {
  const literals = new Set([...uses.values()].flatMap((use) => use.literals));
  const used = new Set([...literals].flatMap((literal) => keysMatching(english, literal)));
  return Object.keys(english).filter((key) => !used.has(key));
}
