// The name of a meeting without its own dates, for the next one and for their series. Pure.

const DAY = String.raw`\d{1,2}(?:st|nd|rd|th)?`;
const MONTH = String.raw`(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*\.?`;
const TO = String.raw`\s*(?:to|and|until|[-–—/&])\s*`;
const YEAR = String.raw`(?:,?\s+\d{4})`;
/** "2020-02-25", "2020-02-25 to 27". */
const NUMBERS = String.raw`\d{4}-\d\d-\d\d(?:${TO}(?:(?:\d{4}-)?\d\d-)?\d\d)?`;
/** "10-12 March 2026", "30 March to 2 April". */
const DAY_FIRST = String.raw`(?:${DAY}(?:\s+${MONTH}${YEAR}?)?${TO})?${DAY}\s+${MONTH}${YEAR}?`;
/** "March 10-12, 2026", "March 30 to April 2". */
const MONTH_FIRST = String.raw`${MONTH}\s+${DAY}(?:${TO}(?:${MONTH}\s+)?${DAY})?${YEAR}?`;
const MONTH_ALONE = `${MONTH}${YEAR}`;
const DATES = new RegExp(
  String.raw`(?:\b(?:on|of|from)\s+)?\b(?:${NUMBERS}|${DAY_FIRST}|${MONTH_FIRST}|${MONTH_ALONE})(?!\w)`,
  'gi',
);

/** "Plenary, 2020-02-25 to 27" is "Plenary"; a name that is nothing but a date stays as it is. */
export function undatedName(name: string): string {
  const bare = name
    .replace(DATES, '')
    .replace(/\(\s*\)|\[\s*\]/g, '')
    .replace(/\s+/g, ' ')
    .replace(/ ?([,;:]) ?(?=[,;:])/g, '')
    .replace(/ (?=[,;:])/g, '')
    .replace(/^[\s,;:–—-]+|[\s,;:–—-]+$/g, '');
  return bare === '' ? name : bare;
}
