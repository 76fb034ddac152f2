// Confluence's storage format: XHTML with elements of its own for tasks, mentions, links and macros.

import { DONE_MARK, OPEN_MARK } from '../tree/clean-nodes.ts';
import { isBlank, isElement, textOf } from '../tree/html-text.ts';
import { element, type HtmlNode } from '../tree/html-tree.ts';

export function isConfluenceStorage(html: string): boolean {
  return /<(?:ac|ri):[a-z]/.test(html);
}

/** XML that an HTML parser would misread: CDATA sections and self-closing elements. */
export function storageAsHtml(xml: string): string {
  return xml
    .replace(/<!\[CDATA\[([\s\S]*?)(?:\]\]>|$)/g, (_, text: string) =>
      text.replaceAll('&', '&amp;').replaceAll('<', '&lt;'),
    )
    .replace(/<((?:ac|ri):[\w-]+|time)(\s[^<>]*)?\/>/g, '<$1$2></$1>');
}

export function fromStorage(node: HtmlNode): HtmlNode[] {
  if (node.type === 'text') return [node];
  const { tag, attrs, line } = node;
  const child = (name: string): HtmlNode[] => node.children.filter((one) => isElement(one, name));
  const inner = (): HtmlNode[] => node.children.flatMap(fromStorage);
  const words = (text = ''): HtmlNode[] => [{ type: 'text', text }];
  switch (tag) {
    case 'ac:task-list':
      return [element('ul', inner(), line)];
    case 'ac:task': {
      const mark = textOf(child('ac:task-status')) === 'complete' ? DONE_MARK : OPEN_MARK;
      return [element('li', [...words(`${mark} `), ...child('ac:task-body').flatMap(fromStorage)], line)];
    }
    case 'ac:link': {
      const label = [...child('ac:link-body'), ...child('ac:plain-text-link-body')];
      return label.length > 0 ? label.flatMap(fromStorage) : inner();
    }
    case 'ri:user': {
      // The format holds account ids, not names.
      const id = (attrs['ri:account-id'] ?? attrs['ri:userkey'] ?? '').slice(-12);
      return [
        element('a', words(attrs['ri:username'] ?? `Unknown User (${id})`), line, { class: 'user-mention' }),
      ];
    }
    case 'ri:page':
    case 'ri:attachment':
      return words(attrs['ri:content-title'] ?? attrs['ri:filename']);
    case 'time':
      return isBlank(node.children) ? words(attrs.datetime) : inner();
    case 'ac:image':
      return [element('img', [], line, { alt: textOf(inner()) || 'Image' })];
    case 'ac:emoticon':
      return words(attrs['ac:emoji-fallback']);
    case 'ac:parameter':
      return ['title', 'key'].includes(attrs['ac:name'] ?? '') ? [...inner(), ...words(' ')] : [];
    case 'ac:plain-text-body':
      return [element('pre', inner(), line)];
    case 'ac:adf-node':
      return attrs.type === 'decision-item'
        ? [element('p', words(`Decision: ${textOf(inner())}`), line)]
        : inner();
    case 'ac:placeholder':
    case 'ac:adf-attribute':
    case 'ac:adf-fallback':
      return [];
    default:
      return tag.includes(':') ? inner() : [{ ...node, children: inner() }];
  }
}
