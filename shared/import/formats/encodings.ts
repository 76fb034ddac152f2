// The encodings that the review offers for a text that is not valid Unicode. The detector is not loaded for this list.

/** Code page 850. The other names are those of `TextDecoder`. */
export const DOS = 'cp850';

/** By the languages that are written in them. */
export const ENCODINGS: Readonly<Record<string, readonly string[]>> = {
  western: ['windows-1252', 'iso-8859-15', 'macintosh', DOS],
  central: ['windows-1250', 'iso-8859-2', 'iso-8859-16'],
  baltic: ['windows-1257', 'iso-8859-13'],
  cyrillic: ['windows-1251', 'koi8-r', 'koi8-u', 'ibm866'],
  greek: ['windows-1253', 'iso-8859-7'],
  turkish: ['windows-1254'],
  hebrew: ['windows-1255'],
  arabic: ['windows-1256'],
  vietnamese: ['windows-1258'],
  thai: ['windows-874'],
  chinese: ['gb18030', 'big5'],
  japanese: ['shift_jis', 'euc-jp'],
  korean: ['euc-kr'],
  unicode: ['utf-8'],
};
