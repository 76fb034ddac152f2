// Quorum's own PDF, where it carries no meeting. Its tags give the text; this adds the bookmarks that the Word export has,
// so that both are read alike (own-export.ts).

import { message } from '../../../i18n/message.ts';
import { saysConfidential } from '../../confidential-copy.ts';
import { createFinding } from '../../report/fidelity-report.ts';
import { MAX_NODES } from '../../tree/html-tree.ts';
import type { Page } from '../../tree/page.ts';
import { readHtmlPage } from '../html-page.ts';
import { marginFindings } from '../margins.ts';
import { textOfHtml } from '../office-package.ts';
import { DRAWING, INNER_TARGET, type TaggedPage } from '../pdf-tags.ts';
import { withoutRepeats } from './own-export.ts';

/** From the PDF's properties: its title ends in the status, which its subject begins with. */
export function isOwnPdf({ Creator, Title, Subject }: Readonly<Record<string, unknown>>): boolean {
  const status = String(Title).split(' · ').slice(1).at(-1);
  return String(Creator).startsWith('Typst') && status !== undefined && String(Subject).includes(status);
}

const LINK = `<a href="#${INNER_TARGET}">`;
const MASTHEAD = /^(?:<wbr>)*<p>((?:(?!<\/p>).)*)<\/p>(?=<h1>)/;
const CONTENTS_ENTRY = new RegExp(`<p>${LINK}((?:(?!</p>).)*)</a></p><p>\\d+</p>`, 'g');
/** A table whose rows link to their lines. */
const SUMMARY = new RegExp(
  `<h2>(?=[^<]*</h2><table><thead>(?:(?!</thead>).)*</thead><tr><td><p>(?:${DRAWING}|\\s)*${LINK})`,
  'g',
);
/** The other tables that Quorum generates, in the four languages. */
const GENERATED =
  /<h2>(?=(?:Planned vs\. actual|Plan und Verlauf|Prévu et réel|Previsto y real|Approval|Genehmigung|Approbation|Aprobación|Amendments since approval|Änderungen seit der Genehmigung|Modifications depuis l’approbation|Modificaciones desde la aprobación)<\/h2><table>)/g;
/** For paper, a link has a raised number. Up to 0.10.0, its item ends in the targets. */
const LINK_NOTES =
  /(?<=<\/a>)<small>\d{1,4}<\/small>|<p><small>\d{1,3}(?:<\/small>\s*<small>| )(?:https?|mailto):.*?<\/p>/g;
/** In bold, the title of the preparation would claim the minutes below it too: where its box ends is not tagged. */
const PREPARATION = /<p><strong>(Preparation|Vorbereitung|Préparation|Preparación)<\/strong><\/p>/g;
const NUMBER = '\\d+[b-z]*';
const ACTION = new RegExp(`<p>${DRAWING}(?=<strong>A${NUMBER}</strong>)`, 'g');
/** Bold words come in pieces where the font or the line changes. A line's number and its assignees stand alone. */
const BOLD_SEAM = new RegExp(
  `(?<!:|<strong>[A-Z]${NUMBER})</strong>(\\s*)<strong>(?![A-Z]${NUMBER}</strong>)`,
  'g',
);

export function readOwnPdf(pages: readonly TaggedPage[]): Page {
  const whole = pages.map(({ html }) => html).reduce(joinPages);
  const masthead = textOfHtml(MASTHEAD.exec(whole)?.[1] ?? '');
  const marked = whole
    .replace(MASTHEAD, '')
    .replace(LINK_NOTES, '')
    .replace(/<\/?small>/g, '')
    .replace(PREPARATION, '<p>$1</p>')
    .replace(CONTENTS_ENTRY, '<nav>$1</nav>')
    .replace(SUMMARY, '<h2><a id="actions"></a>')
    .replace(GENERATED, '<h2><a id="approval"></a>')
    .replace(ACTION, '<p>☐ ')
    .replace(/\s*<wbr>\s*(?=<strong>)/g, ' ')
    .replaceAll(DRAWING, '')
    .replace(BOLD_SEAM, '$1')
    .replace(/(?<=<h[34]>)\d+ /g, '<a id="item_0"></a>$&');
  const { html, findings } = withoutRepeats(`${marked}<a id="${INNER_TARGET}"></a>`);
  const page = readHtmlPage(html.replace(/<\/(?:p|h\d)>/g, '$&\n'), { nodes: MAX_NODES });
  return {
    ...page,
    isOwn: true,
    isConfidential: saysConfidential(masthead),
    findings: [
      createFinding('pdf', null, '', message('import.finding.ownPdf')),
      ...findings,
      ...marginFindings([masthead, pages[0]?.margin ?? ''], 'furniture'),
    ],
  };
}

/** Joins a table, a nested list or a sentence that goes on over the page. */
function joinPages(before: string, after: string): string {
  // A page that begins inside a nested list opens the lists around it again.
  const opened = /^(?:<[uo]l[^>]*>){2,}/.exec(after)?.[0].match(/<[^>]+>/g) ?? [];
  const closed = (/(?:<\/[uo]l>)+$/.exec(before.slice(-500))?.[0].match(/<[^>]+>/g) ?? []).reverse();
  const other = opened.findIndex((tag, at) => closed[at] !== `</${tag.slice(1, 3)}>`);
  const depth = other < 0 ? opened.length : other;
  if (depth > 0)
    return before.slice(0, -depth * '</ul>'.length) + after.slice(opened.slice(0, depth).join('').length);
  if (before.endsWith('</table>') && after.startsWith('<table><tr>'))
    return before.slice(0, -'</table>'.length) + after.slice('<table>'.length);
  const goesOn = before.endsWith('</p>') && /^<p>\p{Ll}/u.test(after) && !/[.:!?]/.test(before.at(-5) ?? '');
  return goesOn ? `${before.slice(0, -'</p>'.length)} ${after.slice('<p>'.length)}` : before + after;
}
