// The numbers that Word shows before paragraphs. The file holds only the rules for counting, and mammoth drops those.

import { formatNumber, LIST_LABEL } from '../../text/list-numbers.ts';

const TYPES: Readonly<Record<string, string>> = {
  lowerLetter: 'a',
  upperLetter: 'A',
  lowerRoman: 'i',
  upperRoman: 'I',
};
const LONGEST_LABEL = 100;
/** Noncharacters, which carry a label through mammoth as text. */
const [OPEN, CLOSE] = ['\ufdd0', '\ufdd1'];

export const readValue = (xml: string | undefined, tag: string): string | undefined =>
  new RegExp(`<w:${tag} w:val="([^"]*)"`).exec(xml ?? '')?.[1];

/** The XML of each such element, by its `key` attribute. */
export function elementsBy(
  xml: string | undefined,
  tag: string,
  key: string,
): ReadonlyMap<string | undefined, string> {
  const id = new RegExp(`^[^>]*w:${key}="([^"]*)"`);
  const elements = (xml ?? '').split(`<w:${tag} `).slice(1);
  return new Map(elements.map((part) => [id.exec(part)?.[1] ?? '', part.split(`</w:${tag}>`, 1)[0] ?? '']));
}

/** Writes each paragraph's number into its text. `labelsAsAttributes` takes it out again. */
export function withLabels(document: string, numbering: string, styles: string): string {
  const labelOf = createCounter(numbering);
  const styleOf = elementsBy(styles, 'style', 'styleId');
  const paragraphs = document.split(/(?=<w:p[ >])/).map((paragraph) => {
    const end = paragraph.lastIndexOf('</w:pPr>');
    const own = paragraph.slice(0, Math.max(end, 0)).split('<w:pPrChange', 1)[0];
    const style = styleOf.get(readValue(own, 'pStyle'));
    const inherited = `${own}${style}${styleOf.get(readValue(style, 'basedOn'))}`;
    const isDeleted = own?.includes('<w:del ');
    const label = isDeleted
      ? ''
      : labelOf(readValue(inherited, 'numId'), Number(readValue(inherited, 'ilvl') ?? 0));
    if (label === '' || label.length > LONGEST_LABEL || !/<w:t[ >]/.test(paragraph)) return paragraph;
    const at = end + '</w:pPr>'.length;
    return `${paragraph.slice(0, at)}<w:r><w:t>${OPEN}${label}${CLOSE}</w:t></w:r>${paragraph.slice(at)}`;
  });
  return paragraphs.join('');
}

/** Before anything but a list item, the label stays as text. */
export function labelsAsAttributes(html: string): string {
  return html
    .replace(/<li>\ufdd0([^\ufdd0\ufdd1"]*)\ufdd1/g, `<li ${LIST_LABEL}="$1">`)
    .replaceAll(OPEN, '')
    .replaceAll(CLOSE, ' ');
}

/** Lists that share a definition count on from each other, unless one overrides the start. '' is no number. */
function createCounter(numbering: string): (numId: string | undefined, level: number) => string {
  const definitions = elementsBy(numbering, 'abstractNum', 'abstractNumId');
  const lists = elementsBy(numbering, 'num', 'numId');
  const counters = new Map<string | undefined, number[]>();
  const begun = new Set<string>();
  const parsed = new Map<string | undefined, ReadonlyMap<string | undefined, string>>();
  const levelIn = (xml: string | undefined, tag: string, level: number): string => {
    if (!parsed.has(xml)) parsed.set(xml, elementsBy(xml, tag, 'ilvl'));
    return parsed.get(xml)?.get(String(level)) ?? '';
  };
  return (numId, level) => {
    const list = lists.get(numId);
    if (list === undefined || !(Number.isInteger(level) && level >= 0 && level < 9)) return '';
    const id = readValue(list, 'abstractNumId');
    const rule = (at: number) => levelIn(list, 'lvlOverride', at) + levelIn(definitions.get(id), 'lvl', at);
    const start = (at: number) =>
      Number(readValue(rule(at), 'startOverride') ?? readValue(rule(at), 'start')) || 0;
    const before = counters.get(id) ?? [];
    const restarts = !begun.has(`${numId} ${level}`) && rule(level).includes('<w:startOverride');
    begun.add(`${numId} ${level}`);
    const last = restarts ? undefined : before[level];
    const counts = Array.from({ length: level }, (_, at) => before[at] ?? start(at));
    counts.push(last === undefined ? start(level) : last + 1);
    counters.set(id, counts);
    if (/^(?:bullet|none)$/.test(readValue(rule(level), 'numFmt') ?? '')) return '';
    return (readValue(rule(level), 'lvlText') ?? '').trim().replace(/%([1-9])/g, (_, place: string) => {
      const [at, count] = [Number(place) - 1, counts[Number(place) - 1] ?? 1];
      const format = rule(level).includes('<w:isLgl') ? '' : (readValue(rule(at), 'numFmt') ?? '');
      return formatNumber(count, TYPES[format] ?? '1').padStart(format === 'decimalZero' ? 2 : 1, '0');
    });
  };
}
