// A web page in a MIME envelope, through postal-mime: Confluence's "Export to Word" and a browser's "single file".

import PostalMime from 'postal-mime';
import { MAX_NODES } from '../tree/html-tree.ts';
import type { Page } from '../tree/page.ts';
import { readHtmlPage } from './html-page.ts';

export async function readPages(bytes: Uint8Array): Promise<Page[]> {
  const { html } = await PostalMime.parse(bytes);
  if (html === undefined) throw new Error('No HTML part');
  return [readHtmlPage(html, { nodes: MAX_NODES })];
}
