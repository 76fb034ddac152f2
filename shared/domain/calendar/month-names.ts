/** For each month, the source of a pattern for its names in English, German, French and Spanish. */
export const MONTHS: readonly string[] = [
  'january|januar|jänner|janvier|enero|janv?\\.?',
  'february|februar|f[ée]vrier|febrero|(?:feb|févr)\\.?',
  'march|märz|maerz|mars|marzo|m[aä]r\\.?',
  'april|avril|abril|a[pvb]r\\.?',
  'mayo?|mai',
  'june|junio?|juin|jun\\.?',
  'july|julio?|juillet|jui?l\\.?',
  'august|ao[uû]t|agosto|aug\\.?',
  'september|septi?embre|sept?\\.?',
  'o[ck]tober|oct[ou]bre|o[ck]t\\.?',
  'november|novi?embre|nov\\.?',
  'de[cz]ember|d[ée]cembre|diciembre|(?:de[cz]|déc|dic)\\.?',
];
