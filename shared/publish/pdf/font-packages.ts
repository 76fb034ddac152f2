// The font families that PDFs are set in, and where their files are in the font packages. The build copies those.

export type Face = '400-normal' | '600-normal' | '400-italic' | '600-italic';

export interface FontFamily {
  /** "noto-sans-bengali" */
  readonly name: string;
  readonly package: string;
  readonly licence: string;
  readonly faces: readonly Face[];
  /** For a family that is cut into subsets, the JSON file that lists them. A document loads only those that it needs. */
  readonly index?: string;
  /** The script that it is there for. */
  readonly script?: RegExp;
  /** 5 MB or more. A browser downloads of it only what a document needs. */
  readonly isLarge?: boolean;
  /** A module path. */
  path(face: Face, subset: string): string;
}

const REGULAR: readonly Face[] = ['400-normal'];
const UPRIGHT: readonly Face[] = [...REGULAR, '600-normal'];
const STYLES: Readonly<Record<Face, string>> = {
  '400-normal': '400Regular',
  '600-normal': '600SemiBold',
  '400-italic': '400Regular_Italic',
  '600-italic': '600SemiBold_Italic',
};

const scriptOf = (name: string): RegExp => new RegExp(`\\p{Script_Extensions=${name}}`, 'u');

/** One file for each face. Web subsets would part letters from their accents, and words from their punctuation. */
function whole(title: string, faces: readonly Face[], script?: string): FontFamily {
  const name = title.toLowerCase().replaceAll(' ', '-');
  const folder = `@expo-google-fonts/${name}`;
  return {
    name,
    package: folder,
    licence: `${folder}/LICENSE_FONT`,
    faces,
    ...(script && { script: scriptOf(script) }),
    path: (face) => `${folder}/${STYLES[face]}/${title.replaceAll(' ', '')}_${STYLES[face]}.ttf`,
  };
}

function subsets(name: string, faces: readonly Face[]): FontFamily {
  const folder = `@fontsource/${name}`;
  return {
    name,
    package: folder,
    licence: `${folder}/LICENSE`,
    faces,
    index: `${folder}/unicode.json`,
    path: (face, subset) => `${folder}/files/${name}-${subset.replace(/[[\]]/g, '')}-${face}.woff`,
  };
}

/** The one subset that holds all of a script. */
function oneScript(script: string, faces = UPRIGHT, style = 'sans'): FontFamily {
  const subset = script.toLowerCase().replace('_', '-');
  const { index: _, ...family } = subsets(`noto-${style}-${subset}`, faces);
  return { ...family, script: scriptOf(script), path: (face) => family.path(face, subset) };
}

const large = (name: string, faces: readonly Face[]): FontFamily => ({
  ...subsets(name, faces),
  isLarge: true,
});

export const TEXT_FONT: FontFamily = whole('Inter', [...UPRIGHT, '400-italic', '600-italic']);
export const CODE_FONT: FontFamily = subsets('noto-sans-mono', REGULAR);
export const EMOJI_FONT: FontFamily = large('noto-color-emoji', REGULAR);
export const EAST_ASIAN_FONTS: Readonly<Record<'zh' | 'ja' | 'ko', FontFamily>> = {
  zh: large('noto-sans-sc', UPRIGHT),
  ja: large('noto-sans-jp', UPRIGHT),
  ko: large('noto-sans-kr', UPRIGHT),
};
const NOTO_SANS = whole('Noto Sans', UPRIGHT, 'Devanagari');

/** Each is tried for its own script only. */
export const SCRIPT_FONTS: readonly FontFamily[] = [
  NOTO_SANS,
  whole('Noto Sans Arabic', UPRIGHT, 'Arabic'),
  whole('Noto Sans Hebrew', UPRIGHT, 'Hebrew'),
  ...[
    ...['Bengali', 'Gujarati', 'Gurmukhi', 'Kannada', 'Malayalam', 'Oriya', 'Tamil', 'Telugu'],
    ...['Meetei_Mayek', 'Ol_Chiki', 'Sinhala', 'Thaana', 'Khmer', 'Lao', 'Myanmar', 'Thai'],
    ...['Armenian', 'Ethiopic', 'Georgian'],
  ].map((script) => oneScript(script)),
  oneScript('Tifinagh', REGULAR),
  oneScript('Tibetan', REGULAR, 'serif'),
];

/** Tried for any character, in this order. */
export const FALLBACK_FONTS: readonly FontFamily[] = [
  NOTO_SANS,
  subsets('noto-sans-math', REGULAR),
  subsets('noto-sans-symbols-2', REGULAR),
  ...Object.values(EAST_ASIAN_FONTS),
  CODE_FONT,
  EMOJI_FONT,
];

export const ALL_FONTS: readonly FontFamily[] = [...new Set([TEXT_FONT, ...SCRIPT_FONTS, ...FALLBACK_FONTS])];
