import { parseHtmlDocument, type TreeBudget } from '../tree/html-tree.ts';
import { type Page, partsOf } from '../tree/page.ts';
import { fromStorage, isConfluenceStorage, storageAsHtml } from './confluence.ts';
import { classStyles, withSemanticTags } from './styled-html.ts';

/** An HTML file or a copied piece of one. */
export function readHtmlPage(html: string, budget: TreeBudget): Page {
  const isStorage = isConfluenceStorage(html);
  const { title, body } = parseHtmlDocument(isStorage ? storageAsHtml(html) : html, budget);
  return {
    title,
    parts: partsOf(withSemanticTags(isStorage ? body.flatMap(fromStorage) : body, classStyles(html)), 1),
  };
}
