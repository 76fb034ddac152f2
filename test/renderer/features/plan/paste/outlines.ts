// Random outlines, and the clipboards that different programs make of them.

import fc from 'fast-check';
import type { Copied } from '../../../../../renderer/session/meeting/agenda/copied.ts';

export interface Outline {
  readonly words: string;
  readonly href: string | null;
  readonly isBold: boolean;
  readonly minutes: number | null;
  readonly points: readonly Outline[];
}

const words = fc
  .tuple(
    fc.constantFrom('Roof', 'Übergabe', '予算', 'Top 10', 'Q&A', 'max_size', '[draft] Rota', 'C++'),
    fc.array(fc.constantFrom('repairs', '2*3', '<b>', '(v2)', 'for 2027', '__init__', 'a|b', 'why?'), {
      maxLength: 3,
    }),
  )
  .map((parts) => parts.flat().join(' '));
const href = fc.constantFrom(
  'https://example.org/a_b_c',
  'https://example.org/Roof_(old)',
  'https://example.org/?a=1&b=%20#c',
);

export function outlines(depth = 0): fc.Arbitrary<readonly Outline[]> {
  if (depth > 3) return fc.constant([]);
  const point = fc.record({
    words,
    href: fc.option(href, { freq: 2 }),
    isBold: fc.boolean(),
    minutes: depth === 0 ? fc.option(fc.integer({ min: 1, max: 90 }), { freq: 2 }) : fc.constant(null),
    points: outlines(depth + 1),
  });
  return fc.array(point, depth === 0 ? { minLength: 2, maxLength: 4 } : { maxLength: 2 });
}

export function flatten(points: readonly Outline[], depth = 0): (readonly [Outline, number])[] {
  return points.flatMap((point) => [[point, depth] as const, ...flatten(point.points, depth + 1)]);
}

const duration = ({ minutes }: Outline): string =>
  minutes ? (minutes % 2 ? ` (${minutes} min)` : ` - ${minutes} min`) : '';
const escaped = (text: string): string => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;');

function inline(point: Outline, bold = '<b>$</b>'): string {
  const text = point.isBold ? bold.replace('$', escaped(point.words)) : escaped(point.words);
  return (point.href ? `<a href="${escaped(point.href)}">${text}</a>` : text) + duration(point);
}

function web(points: readonly Outline[], tag = 'ol'): string {
  const entries = points.map((point) => `<li>${inline(point)}\n${web(point.points, 'ul')}</li>`);
  return entries.length > 0 ? `<${tag}>\n${entries.join('\n')}</${tag}>` : '';
}

/** Google Docs puts a nested list beside its item. */
function docs(points: readonly Outline[], level = 1): string {
  const entries = points.map(
    (point) =>
      `<li aria-level="${level}" style="white-space:pre"><p>${inline(point, '<span style="font-weight:700">$</span>')}</p></li>${docs(point.points, level + 1)}`,
  );
  return entries.length > 0 ? `<ul>${entries.join('')}</ul>` : '';
}

const lines = (points: readonly Outline[], write: (point: Outline, depth: number) => string): string =>
  flatten(points)
    .map(([point, depth]) => write(point, depth))
    .join('\r\n');
const rich = (points: readonly Outline[], html: string): Copied => ({
  html,
  text: lines(points, (point) => point.words + duration(point)),
});

export const CLIPBOARDS: Readonly<Record<string, (points: readonly Outline[]) => Copied>> = {
  'a web page': (points) => rich(points, web(points)),
  'a table on a web page': (points) => {
    const rows = points.map(
      (point) =>
        `<tr><td>${inline({ ...point, minutes: null })}</td><td>${point.minutes ? `${point.minutes} min` : ''}</td><td>${web(point.points, 'ul')}</td></tr>`,
    );
    return {
      html: `<table><tr><th>Topic</th><th>Duration</th><th>Notes</th></tr>${rows.join('')}</table>`,
      text: `Topic\tDuration\tNotes\n${lines(points, (point) => `${point.words}\t${point.minutes ? `${point.minutes} min` : ''}\t`)}`,
    };
  },
  'Google Docs': (points) => rich(points, `<b style="font-weight:normal">${docs(points)}</b>`),
  Word: (points) =>
    rich(
      points,
      lines(
        points,
        (point, depth) =>
          `<p style='margin-left:${36 * (depth + 1)}pt;mso-list:l0 level${depth + 1} lfo1'><span style='mso-list:Ignore'>${'·o§·'[depth]}<span>&nbsp;&nbsp; </span></span>${inline(point)}<o:p></o:p></p>`,
      ),
    ),
  Markdown: (points) => ({
    html: '',
    text: lines(points, (point, depth) => {
      const text = point.isBold ? `**${point.words}**` : point.words;
      return `${'  '.repeat(depth)}* ${point.href ? `[${text}](${point.href})` : text}${duration(point)}`;
    }),
  }),
  'indented text': (points) => ({
    html: '',
    text: lines(
      points,
      (point, depth) => `${'\t'.repeat(depth)}${point.words}${duration(point)} ${point.href ?? ''}`,
    ),
  }),
};
