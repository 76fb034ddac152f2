// The name of a meeting without its own dates, for the next one and for their series. Pure.

import { MONTHS } from '../calendar/month-names.ts';

const DAY = String.raw`\d{1,2}(?:st|nd|rd|th|er|º)?`;
const MONTH = `(?:${MONTHS.join('|')})`;
const TO = String.raw`\s*(?:to|and|until|bis|und|au|et|al|y|[-–—/&])\s*`;
const YEAR = String.raw`(?:,?\s+(?:del?\s+)?\d{4})`;
const OF_MONTH = String.raw`\s+(?:(?:of|de)\s+)?${MONTH}${YEAR}?`;
const PREPOSITION = String.raw`(?:(?:on|of|from|am|vom|im|du|le|del?|el)\s+|d['’])`;
/** "10.03.2026", "10/03/2026". */
const YEAR_LAST = String.raw`\d\d?[./]\d\d?[./]\d{4}`;
/** "2020-02-25", "2020-02-25 to 27". */
const NUMBERS = String.raw`\d{4}-\d\d-\d\d(?:${TO}(?:(?:\d{4}-)?\d\d-)?\d\d)?`;
/** "10-12 March 2026", "30 March to 2 April". */
const DAY_FIRST = String.raw`(?:${DAY}\.?(?:${OF_MONTH})?${TO})?${DAY}\.?${OF_MONTH}`;
/** "March 10-12, 2026", "March 30 to April 2". */
const MONTH_FIRST = String.raw`${MONTH}\s+${DAY}(?:${TO}(?:${MONTH}\s+)?${DAY})?${YEAR}?`;
const MONTH_ALONE = `${MONTH}${YEAR}`;
const DATES = new RegExp(
  String.raw`(?<![\wÀ-ÿ])${PREPOSITION}?(?:${NUMBERS}|${YEAR_LAST}|${DAY_FIRST}|${MONTH_FIRST}|${MONTH_ALONE})(?![\wÀ-ÿ])`,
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

const GATHERING =
  /meeting|retreat|workshop|review|planning|conference|summit|session|call|board|committee|\bagm\b|sitzung|treffen|tagung|versammlung|klausur|r[ée]uni[oó]n|assembl[ée]|asamblea/i;
const NEXT = /^(?:next meeting|nächstes meeting|prochaine réunion|próxima reunión)$/i;

/** Whether an announcement's title can name a meeting. "Seattle" and "Virtual" only say where or how it is held. */
export function namesAnnounced(title: string): boolean {
  const isProperName = /^(?:\p{Lu}[\p{L}.'’-]*(?:,? |$)){1,3}$/u.test(title) && !GATHERING.test(title);
  return title !== '' && !isProperName && !NEXT.test(title);
}
