// Font fallback: finds a bundled font for every character of a text, and notes those that have none.

import { strFromU8 } from 'fflate';
import { message } from '../../i18n/message.ts';
import { ExportError, type ExportWarning } from '../exported.ts';
import { type FontFile, unpackFont } from './font-file.ts';
import { FONT_PACKAGES, type FontPackage, facePath, subsetsPath } from './font-packages.ts';

/** Reads a file below `@fontsource/`; `null` where it cannot be had now, as in a browser that is offline. */
export type ReadFont = (path: string) => Promise<Uint8Array | null>;

export interface FontRun {
  text: string;
  /** Families to try in order; missing where the document's own font has all of it. */
  font?: string[];
  lang?: string;
}

export interface FontPicker {
  readonly textFont: string;
  split(text: string, isCode: boolean): Promise<readonly FontRun[]>;
  /** The files of all families that were handed out. */
  files(): Promise<readonly Uint8Array[]>;
  /** Characters that are printed as a box, and faces that `files` left out. */
  warnings(): readonly ExportWarning[];
}

const PLACEHOLDER = '□';
const INVISIBLE = /[\n\p{Default_Ignorable_Code_Point}]/gu;
const EMOJI = /\p{Emoji_Presentation}|\p{Emoji}\ufe0f/u;
const EAST_ASIAN = /^[\u2e80-\ud7ff\uf900-\ufaff\uff00-\uffef]/u;
/** Han characters have other shapes in Japanese than in Chinese; the kana around them tell which is meant. */
const SCRIPTS: readonly (readonly [script: RegExp, lang: string, font: FontPackage])[] = [
  [/[\p{Script=Hiragana}\p{Script=Katakana}]/u, 'ja', 'noto-sans-jp'],
  [/\p{Script=Hangul}/u, 'ko', 'noto-sans-kr'],
  [/\p{Script=Han}/u, 'zh', 'noto-sans-sc'],
];
const ALL = Object.keys(FONT_PACKAGES) as FontPackage[];

const familyOf = (name: FontPackage, subset: string): string => `${name}-${subset.replace(/\W/g, '')}-subset`;
const codesOf = (text: string): number[] =>
  Array.from(text.replace(INVISIBLE, ''), (each) => each.codePointAt(0) ?? 0);

function memoize<A extends readonly string[], R>(make: (...key: A) => R): (...key: A) => R {
  const known = new Map<string, R>();
  return (...key) => {
    const value = known.get(key.join()) ?? make(...key);
    known.set(key.join(), value);
    return value;
  };
}

export async function createFontPicker(read: ReadFont): Promise<FontPicker> {
  const used = new Map<string, readonly [FontPackage, string]>();
  const missing = new Set<string>();
  /** Characters for which a font could not be tried. */
  const untried = new Set<string>();
  const incomplete = new Set<FontPackage>();
  const load = memoize(async (name: FontPackage, subset: string, face: string): Promise<FontFile | null> => {
    const woff = await read(facePath(name, subset, face));
    return woff && unpackFont(woff, familyOf(name, subset), `${name}-${face}`);
  });
  const subsetsOf = memoize(async (name: FontPackage) => {
    const json = await read(subsetsPath(name));
    return json && parseSubsets(json);
  });
  const take = (name: FontPackage, subset: string): string => {
    used.set(familyOf(name, subset), [name, subset]);
    return familyOf(name, subset);
  };
  const find = memoize(async (cluster: string, preferred: FontPackage): Promise<string | null> => {
    const codes = codesOf(cluster);
    for (const name of new Set([preferred, ...ALL])) {
      const subsets = await subsetsOf(name);
      if (subsets === null) untried.add(cluster);
      for (const { subset, covers } of subsets ?? []) {
        if (!covers(codes[0] ?? 0)) continue;
        const font = await load(name, subset, '400-normal');
        if (font === null) untried.add(cluster);
        // The listed ranges promise more than the files have.
        else if (codes.every(font.has)) return take(name, subset);
      }
    }
    return null;
  });
  const textFont = take('inter', 'latin');
  const latin = await load('inter', 'latin', '400-normal');
  // Without it there is no text at all.
  if (latin === null) throw new ExportError(message('publish.error.notLoaded'));

  const split: FontPicker['split'] = async (text, isCode) => {
    const first = isCode ? [take('noto-sans-mono', 'latin'), textFont] : [textFont];
    if (/^[ -~]*$/.test(text) || codesOf(text.replaceAll('\ufe0f', PLACEHOLDER)).every(latin.has)) {
      return [isCode ? { text, font: first } : { text }];
    }
    const [, lang, eastAsian = 'noto-sans-sc'] = SCRIPTS.find(([script]) => script.test(text)) ?? [];
    const runs: FontRun[] = [];
    let run: (FontRun & { font: string[] }) | null = null;
    for (const { segment } of new Intl.Segmenter('en').segment(text)) {
      const emoji = EMOJI.test(segment) && (await find(segment, 'noto-color-emoji'));
      if (emoji) {
        // In a run of its own: another subset may have the parts of a sequence, but not their ligature.
        runs.push({ text: segment, font: [emoji] });
        run = null;
        continue;
      }
      if (run === null) {
        run = { text: '', font: [...first], ...(lang && !/[a-z]{3} [a-z]{3}/.test(text) && { lang }) };
        runs.push(run);
      }
      const found = codesOf(segment).every(latin.has)
        ? textFont
        : await find(segment, EAST_ASIAN.test(segment) ? eastAsian : 'inter');
      if (found === null) missing.add(segment);
      const family = found ?? (await find(PLACEHOLDER, 'inter')) ?? textFont;
      if (!run.font.includes(family)) run.font.push(family);
      run.text += found === null ? PLACEHOLDER : segment;
    }
    return runs;
  };

  const files: FontPicker['files'] = async () => {
    const faces = [...used.values()].flatMap(([name, subset]) =>
      FONT_PACKAGES[name].map(async (face) => {
        const font = await load(name, subset, face);
        if (font === null) incomplete.add(name);
        return font ? [font.bytes] : [];
      }),
    );
    return (await Promise.all(faces)).flat();
  };
  const warnings: FontPicker['warnings'] = () => [
    ...[...missing].map(
      (subject): ExportWarning => ({
        code: untried.has(subject) ? 'glyph-not-loaded' : 'missing-glyph',
        subject,
      }),
    ),
    ...[...incomplete].map(
      (name): ExportWarning => ({ code: 'font-not-loaded', subject: displayName(name) }),
    ),
  ];
  return { textFont, split, files, warnings };
}

/** "Noto Sans JP". */
function displayName(name: FontPackage): string {
  return name.replaceAll('-', ' ').replace(/\b(?:\w\w$|\w)/g, (letters) => letters.toUpperCase());
}

/** `{ "latin": "U+0000-00FF,U+0131" }`. The only subset of a package is its whole font, whatever range it lists. */
function parseSubsets(json: Uint8Array): readonly { subset: string; covers(code: number): boolean }[] {
  const subsets = Object.entries<string>(JSON.parse(strFromU8(json)));
  return subsets.map(([subset, list]) => {
    const ranges = list.split(',').map((range) =>
      range
        .slice(2)
        .split('-')
        .map((hex) => Number.parseInt(hex, 16)),
    );
    return {
      subset,
      covers: (code) =>
        subsets.length === 1 || ranges.some(([from = 0, to = from]) => from <= code && code <= to),
    };
  });
}
