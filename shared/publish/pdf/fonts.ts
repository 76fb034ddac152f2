// Font fallback: finds a bundled font for every character of a text, and notes those that have none.

import { strFromU8 } from 'fflate';
import { message } from '../../i18n/message.ts';
import { ExportError, type ExportWarning } from '../exported.ts';
import { type FontFile, unpackFont } from './font-file.ts';
import {
  CODE_FONT,
  EAST_ASIAN_FONTS,
  EMOJI_FONT,
  FALLBACK_FONTS,
  type Face,
  type FontFamily,
  SCRIPT_FONTS,
  TEXT_FONT,
} from './font-packages.ts';
import type { Measure } from './line-breaks.ts';

/** Reads a font package's file by its module path; `null` where it cannot be had now, as in a browser that is offline. */
export type ReadFont = (path: string) => Promise<Uint8Array | null>;

export interface FontRun {
  text: string;
  /** Families to try in order; missing where the document's own font has all of it. */
  font?: string[];
}

export interface FontPicker {
  readonly textFont: string;
  /** Characters of other fonts than the text font get a generous estimate. */
  readonly measure: Measure;
  /** `lang` decides the shapes of Han characters. */
  split(text: string, isCode: boolean, lang?: string): Promise<readonly FontRun[]>;
  /** The files of all families that were handed out. */
  files(): Promise<readonly Uint8Array[]>;
  /** PostScript names of the fonts in which glyphs may not match characters one to one. */
  shapedFonts(): ReadonlySet<string>;
  /** Characters that are printed as a box, and faces that `files` left out. */
  warnings(): readonly ExportWarning[];
}

interface Font {
  /** The family name under which Typst knows it. */
  readonly id: string;
  readonly family: FontFamily;
  readonly subset: string;
  has(codePoint: number): boolean;
}

const PLACEHOLDER = '□';
const ASCII = /^[ -~\n]*$/;
const INVISIBLE = /[\n\p{Default_Ignorable_Code_Point}]/gu;
const EMOJI = /\p{Emoji_Presentation}|\p{Emoji}\ufe0f/u;
const EAST_ASIAN = /^[\u2e80-\ud7ff\uf900-\ufaff\uff00-\uffef\u{20000}-\u{3ffff}]/u;
const NEUTRAL = /^[\s\p{P}\p{Cf}]/u;
const COMBINING = /[\p{M}\p{Cf}]/u;
const WHOLE = [{ subset: '', covers: () => true }];
const GRAPHEMES = new Intl.Segmenter('en');

const idOf = ({ name }: FontFamily, subset: string): string => `${name}-${subset.replace(/\W/g, '')}-subset`;
const postScriptName = ({ name }: FontFamily, face: Face): string => `${name}-${face}`;
const codesOf = (text: string): number[] =>
  Array.from(text.replace(INVISIBLE, ''), (each) => each.codePointAt(0) ?? 0);
const isEastAsian = ({ family }: Font): boolean => Object.values(EAST_ASIAN_FONTS).includes(family);

function memoize<A extends readonly (string | FontFamily)[], R>(make: (...key: A) => R): (...key: A) => R {
  const known = new Map<string, R>();
  return (...parts) => {
    const key = parts.map((part) => (typeof part === 'string' ? part : part.name)).join();
    const value = known.get(key) ?? make(...parts);
    known.set(key, value);
    return value;
  };
}

export async function createFontPicker(read: ReadFont): Promise<FontPicker> {
  const used = new Map<string, Font>();
  const shaped = new Set<FontFamily>();
  const missing = new Set<string>();
  /** Characters for which a font could not be tried. */
  const untried = new Set<string>();
  const incomplete = new Set<FontFamily>();
  const load = memoize(async (family: FontFamily, subset: string, face: Face): Promise<FontFile | null> => {
    const file = await read(family.path(face, subset));
    return file && unpackFont(file, idOf(family, subset), postScriptName(family, face));
  });
  const subsetsOf = memoize(async (family: FontFamily) => {
    if (!family.index) return WHOLE;
    const json = await read(family.index);
    return json && parseSubsets(json);
  });
  const find = memoize(async (cluster: string, preferred: FontFamily): Promise<Font | null> => {
    const codes = codesOf(cluster);
    const ofScript = SCRIPT_FONTS.filter(({ script }) => script?.test(cluster));
    for (const family of new Set([preferred, TEXT_FONT, ...ofScript, ...FALLBACK_FONTS])) {
      const subsets = await subsetsOf(family);
      if (subsets === null) untried.add(cluster);
      for (const { subset, covers } of subsets ?? []) {
        if (!covers(codes[0] ?? 0)) continue;
        const file = await load(family, subset, '400-normal');
        if (file === null) untried.add(cluster);
        // The listed ranges promise more than the files have.
        else if (codes.every(file.has)) return { id: idOf(family, subset), family, subset, has: file.has };
      }
      if (family === CODE_FONT && family === preferred && untried.has(cluster)) incomplete.add(family);
    }
    return null;
  });
  // Without it there is no text at all.
  const regular = await load(TEXT_FONT, '', '400-normal');
  const textFont = regular && (await find('a', TEXT_FONT));
  if (!regular || !textFont) throw new ExportError(message('publish.error.notLoaded'));
  used.set(textFont.id, textFont);

  const measure: Measure = (text) => {
    let width = 0;
    for (const character of text) {
      const code = character.codePointAt(0) ?? 0;
      width += regular.advance(code) ?? (code >= 0x2100 ? 1.1 : COMBINING.test(character) ? 0.3 : 0.8);
    }
    return width;
  };

  const fontFor = async (cluster: string, previous: Font, usual: FontFamily, lang: string) => {
    if (EMOJI.test(cluster)) return find(cluster, EMOJI_FONT);
    // Readers find a phrase only if its spaces and punctuation are in the font of its words.
    if (previous.family.script && NEUTRAL.test(cluster) && codesOf(cluster).every(previous.has))
      return previous;
    if (!EAST_ASIAN.test(cluster)) return find(codesOf(cluster).length === 0 ? 'a' : cluster, usual);
    return find(cluster, EAST_ASIAN_FONTS[lang === 'ja' || lang === 'ko' ? lang : 'zh']);
  };

  const split: FontPicker['split'] = async (text, isCode, lang = '') => {
    // Outside plain Latin, its kerning can be as wide as a space: "її".
    if (lang && isPlain(text, textFont)) shaped.add(TEXT_FONT);
    if (!isCode && (ASCII.test(text) || isPlain(text, textFont))) return [{ text }];
    const runs: { text: string; fonts: Set<Font['id']> }[] = [];
    let previous = textFont;
    for (const cluster of ASCII.test(text) ? text : Array.from(GRAPHEMES.segment(text), (at) => at.segment)) {
      const found = await fontFor(cluster, previous, isCode ? CODE_FONT : TEXT_FONT, lang);
      if (found === null) missing.add(cluster);
      const font: Font = found ?? (await find(PLACEHOLDER, TEXT_FONT)) ?? textFont;
      used.set(font.id, font);
      if (font.family.script || (found && COMBINING.test(cluster))) shaped.add(font.family);
      // East Asian text changes its subset with nearly every character. An emoji stays alone: beside it, its parts could
      // form another ligature.
      const continues =
        (font.id === previous.id && font.family !== EMOJI_FONT) ||
        (isEastAsian(font) && isEastAsian(previous));
      const run = (continues && runs.at(-1)) || { text: '', fonts: new Set() };
      if (run !== runs.at(-1)) runs.push(run);
      run.text += found === null ? PLACEHOLDER : cluster;
      run.fonts.add(font.id);
      previous = font;
    }
    return runs.map(({ text, fonts }) => (fonts.has(textFont.id) ? { text } : { text, font: [...fonts] }));
  };

  const files: FontPicker['files'] = async () => {
    const faces = [...used.values()].flatMap(({ family, subset }) =>
      family.faces.map(async (face) => {
        const font = await load(family, subset, face);
        if (font === null) incomplete.add(family);
        return font ? [font.bytes] : [];
      }),
    );
    return (await Promise.all(faces)).flat();
  };
  const shapedFonts: FontPicker['shapedFonts'] = () =>
    new Set([...shaped].flatMap((family) => family.faces.map((face) => postScriptName(family, face))));
  const warnings: FontPicker['warnings'] = () => [
    ...[...missing].map(
      (subject): ExportWarning => ({
        code: untried.has(subject) ? 'glyph-not-loaded' : 'missing-glyph',
        subject,
      }),
    ),
    ...[...incomplete].map(
      ({ name }): ExportWarning => ({ code: 'font-not-loaded', subject: displayName(name) }),
    ),
  ];
  return { textFont: textFont.id, measure, split, files, shapedFonts, warnings };
}

const isPlain = (text: string, font: Font): boolean =>
  !COMBINING.test(text) && !EMOJI.test(text) && codesOf(text).every(font.has);

/** "Noto Sans JP". */
function displayName(name: string): string {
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
