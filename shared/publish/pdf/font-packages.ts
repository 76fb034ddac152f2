// The @fontsource packages that PDFs are set in. Each is cut into subsets, listed in its `unicode.json`; a document loads only
// those that it needs.

const REGULAR = ['400-normal'] as const;
const UPRIGHT = [...REGULAR, '600-normal'] as const;

/** Package -> its faces, in order of preference. */
export const FONT_PACKAGES = {
  inter: [...UPRIGHT, '400-italic', '600-italic'],
  'noto-sans': UPRIGHT,
  'noto-sans-arabic': UPRIGHT,
  'noto-sans-hebrew': UPRIGHT,
  'noto-sans-thai': UPRIGHT,
  'noto-sans-math': REGULAR,
  'noto-sans-symbols-2': REGULAR,
  'noto-sans-sc': UPRIGHT,
  'noto-sans-jp': UPRIGHT,
  'noto-sans-kr': UPRIGHT,
  'noto-sans-mono': REGULAR,
  'noto-color-emoji': REGULAR,
} as const;
export type FontPackage = keyof typeof FONT_PACKAGES;

/** 5 MB or more each. A browser downloads of these only what a document needs. */
export const LARGE_PACKAGES: readonly FontPackage[] = [
  'noto-sans-sc',
  'noto-sans-jp',
  'noto-sans-kr',
  'noto-color-emoji',
];

/** Paths are relative to `@fontsource/`. */
export const subsetsPath = (name: string): string => `${name}/unicode.json`;
export const facePath = (name: string, subset: string, face: string): string =>
  `${name}/files/${name}-${subset.replace(/[[\]]/g, '')}-${face}.woff`;
