// Clerks number minutes by year, month and item: "19.09.03 Finance". Three that differ only in their last part are no dates.

import type { ReportDraft } from '../../report/fidelity-report.ts';
import { leadOf, splitTitle } from '../../tree/lead.ts';
import { withoutHead } from '../../tree/lines.ts';
import { type Page, type PagePart, partsOf } from '../../tree/page.ts';
import { partText } from '../../tree/sections.ts';

const NUMBER = /^(\d\d\.\d\d\.|\d\d?\/\d\d?\/)\d\d[.:]? (?=\p{L})/u;

/** Makes a heading of each line with such a number, which is set aside so that it is not read as a date. */
export function withoutMinuteNumbers(page: Page, report: ReportDraft): Page {
  const found = page.parts.map((part) => (part.kind === 'table' ? null : NUMBER.exec(partText(part))));
  const runs = [...Map.groupBy(found, (match) => match?.[1] ?? '')];
  const counted = runs.flatMap(([stem, run]) => (new Set(run.map((one) => one?.[0])).size > 2 ? stem : []));
  const [level = 2] = page.parts.flatMap((part, i) =>
    found[i] && part.kind === 'heading' ? part.level : [],
  );
  const parts = page.parts.flatMap((part, i): PagePart[] => {
    const [written = '', stem = ''] = found[i] ?? [];
    if (!counted.includes(stem) || part.kind === 'table') return [part];
    report.read(part.line, written, 'number');
    const nodes = withoutHead(part.nodes, written);
    const { first, rest } = splitTitle(nodes, leadOf(nodes));
    return [{ ...part, ...first, kind: 'heading', level, minute: written }, ...partsOf(rest, part.line)];
  });
  return { ...page, parts };
}
