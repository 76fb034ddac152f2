// Guesses the language of a text from its script, so that screen readers pronounce it and fonts choose its letter forms.

export interface LanguageRun {
  readonly text: string;
  /** Missing for Latin text, whose script does not tell. */
  readonly lang?: string;
}

/** The script's most read language, and letters that tell its languages apart, in the order of trying. */
type Languages = readonly [usual: string, telling?: Readonly<Record<string, RegExp>>];

const LANGUAGES: Readonly<Record<string, Languages>> = {
  Arabic: [
    'ar',
    {
      sd: /[ڪٻڀٺٽ]/,
      ps: /[ټځڅډړښږ]/,
      ur: /[ٹڈڑںہے]/,
      ckb: /[ڕڵێ]/,
      ug: /[ۇۈۋڭ]/,
      fa: /[یکپچژگ]/,
      ar: /[ةيكى]/,
    },
  ],
  Cyrillic: [
    'ru',
    {
      tg: /[ӣӯҷ]/i,
      kk: /[әғқұ]/i,
      be: /ў/i,
      uk: /[іїєґ]/i,
      mk: /[ѓќѕ]/i,
      sr: /[ђћџљњј]/i,
      ru: /[ыэё]/i,
      bg: /ъ[^еюя]/i,
    },
  ],
  'Han Hiragana Katakana Hangul': ['zh', { ja: /[\u3041-\u30fa]/, ko: /\p{Script=Hangul}/u }],
  Devanagari: ['hi', { mr: /ळ|आहे|आणि/, ne: /छन्|हरू|भयो/, hi: /है|में/ }],
  Bengali: ['bn', { as: /[ৰৱ]/ }],
  Armenian: ['hy'],
  Ethiopic: ['am'],
  Georgian: ['ka'],
  Greek: ['el'],
  Gujarati: ['gu'],
  Gurmukhi: ['pa'],
  Hebrew: ['he'],
  Kannada: ['kn'],
  Khmer: ['km'],
  Lao: ['lo'],
  Malayalam: ['ml'],
  Meetei_Mayek: ['mni'],
  Myanmar: ['my'],
  Ol_Chiki: ['sat'],
  Oriya: ['or'],
  Sinhala: ['si'],
  Tamil: ['ta'],
  Telugu: ['te'],
  Thaana: ['dv'],
  Thai: ['th'],
  Tibetan: ['bo'],
  Tifinagh: ['zgh'],
};

/** Each match starts with a letter of the script, and ends before the next letter of another. */
const STRETCHES = Object.keys(LANGUAGES).map((scripts) => {
  const own = scripts.replace(/\w+ ?/g, (name) => `\\p{Script=${name.trim()}}`);
  // A single Greek letter is a symbol.
  return `([${own}]${scripts === 'Greek' ? `(?= ?[${own}])` : ''}[${own}\\P{L}\\p{Lm}\\u0640]*)`;
});
let stretch: RegExp | undefined;

const NOT_LATIN = /[^\0-\u036f\u1e00-\u2bff]/;
/** Letters that no other widely written language has. */
const VIETNAMESE = /[ơưạảấ-ặẻế-ệỉỏố-ợủứ-ựỷ]/gi;

/** `main` is the language of the document, for text whose letters do not tell. */
export function languageRuns(text: string, main = ''): readonly LanguageRun[] {
  if (!NOT_LATIN.test(text)) return [latinRun(text)];
  stretch ??= new RegExp(STRETCHES.join('|'), 'gu');
  const runs: LanguageRun[] = [];
  let position = 0;
  for (const match of text.matchAll(stretch)) {
    const [usual = '', telling = {}] = Object.values(LANGUAGES)[match.indexOf(match[0], 1) - 1] ?? [];
    const told = Object.keys(telling).find((lang) => telling[lang]?.test(text));
    runs.push(latinRun(text.slice(position, match.index)));
    runs.push({ text: match[0], lang: told ?? (main in telling ? main : usual) });
    position = match.index + match[0].length;
  }
  return [...runs, latinRun(text.slice(position))].filter((run) => run.text !== '');
}

export const isRightToLeft = (language: string): boolean =>
  ['he', 'dv'].includes(language) || language in (LANGUAGES.Arabic?.[1] ?? {});

/** A Vietnamese name does not make a sentence Vietnamese. */
function latinRun(text: string): LanguageRun {
  return (text.match(VIETNAMESE)?.length ?? 0) * 16 > text.length ? { text, lang: 'vi' } : { text };
}

/** The language that most letters of these texts are in, if their script tells. */
export function dominantLanguage(texts: readonly string[]): string | undefined {
  const letters = new Map<string | undefined, number>();
  for (const { text, lang } of texts.flatMap((each) => languageRuns(each))) {
    // One East Asian character says as much as about three letters.
    const weight = lang === 'zh' || lang === 'ja' || lang === 'ko' ? 3 : 1;
    letters.set(lang, (letters.get(lang) ?? 0) + weight * text.replace(/[^\p{L}\p{M}]+/gu, '').length);
  }
  return [...letters].sort((a, b) => b[1] - a[1])[0]?.[0];
}
