import { message } from '../../i18n/message.ts';
import type { ReportDraft } from '../report/fidelity-report.ts';
import { cleanNodes } from '../tree/clean-nodes.ts';
import { isBlank } from '../tree/html-text.ts';
import type { HtmlNode } from '../tree/html-tree.ts';

/** Cleaned nodes of a text, [] for a blank one, and the tickets in it; what was taken out is reported. */
export function cleanText(
  nodes: readonly HtmlNode[],
  line: number,
  report: ReportDraft,
): { readonly nodes: readonly HtmlNode[]; readonly tickets: readonly string[] } {
  const cleaned = cleanNodes(nodes, line);
  for (const { line: at, text } of cleaned.removed) {
    report.find('furniture', at, text, message('import.finding.ticketPlaceholder'));
  }
  const isEmpty =
    isBlank(cleaned.nodes) && !cleaned.nodes.some((node) => node.type === 'element' && node.tag === 'hr');
  return { nodes: isEmpty ? [] : cleaned.nodes, tickets: cleaned.tickets };
}
