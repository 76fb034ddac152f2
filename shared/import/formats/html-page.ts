import { readStyles, sheetsOf } from '../../text/style-sheets.ts';
import { hasPlainColors } from '../tree/html-colors.ts';
import { contains, isElement, textOf } from '../tree/html-text.ts';
import { charactersOf, parseHtmlDocument, type TreeBudget } from '../tree/html-tree.ts';
import { type Page, partsOf } from '../tree/page.ts';
import { fromStorage, isConfluenceStorage, storageAsHtml } from './confluence.ts';
import { unseenFindings } from './margins.ts';
import { readMarkdownPage } from './markdown-page.ts';
import { withSemanticTags } from './styled-html.ts';

/** An HTML file or a copied piece of one. */
export function readHtmlPage(html: string, budget: TreeBudget): Page {
  const isStorage = isConfluenceStorage(html);
  const sheets = sheetsOf(html);
  const isPlain = hasPlainColors(html, sheets);
  const { styleOf, isWhole } = readStyles(sheets, isPlain);
  const styled = parseHtmlDocument(
    isStorage ? storageAsHtml(html) : html,
    budget,
    styleOf,
    isPlain && isWhole,
  );
  // Style sheets that hide all of a page wait for its script.
  const isBlank = styled.unseen.length > 0 && textOf(styled.body) === '';
  const { title, body, unseen } =
    isBlank && html.includes('<script') ? parseHtmlDocument(html, budget) : styled;
  const most = textOf(body).length * 0.8;
  return {
    title,
    findings: unseenFindings(unseen),
    parts: partsOf(withSemanticTags(isStorage ? body.flatMap(fromStorage) : body, styleOf), 1).flatMap(
      (part) => {
        // A page that is hardly more than one preformatted block is plain text.
        const [block] = part.kind === 'text' ? part.nodes : [];
        if (
          !isElement(block, 'pre') ||
          textOf([block]).length < most ||
          contains(block, ({ tag }) => /^(?:a|code)$/.test(tag))
        )
          return part;
        return readMarkdownPage('\n'.repeat(block.line - 1) + charactersOf(block), budget, true).parts;
      },
    ),
  };
}
