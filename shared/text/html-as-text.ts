// Parts of HTML that the schema has no node for, as plain text that says the same. Pasting and importing share them.

import { safeHref } from './safe-href.ts';
import { scriptText } from './scripts.ts';

/** A MathML element, given the text of each child. By its characters alone, 10⁶ would be 106 and ½ would be 12. */
export function formulaText(tag: string, parts: readonly string[]): string {
  const [first = '', second = '', third = ''] = parts;
  switch (tag) {
    case 'annotation':
    case 'annotation-xml':
      return '';
    case 'msup':
      return first + scriptText(second, 'superscript');
    case 'msub':
      return first + scriptText(second, 'subscript');
    case 'msubsup':
      return first + scriptText(second, 'subscript') + scriptText(third, 'superscript');
    case 'mfrac':
      return `(${grouped(first)}/${grouped(second)})`;
    case 'msqrt':
      return `√${grouped(parts.join(''))}`;
    case 'mroot':
      return `${scriptText(second, 'superscript')}√${grouped(first)}`;
    case 'mtr':
      return parts.join(', ');
    case 'mtable':
      return parts.join('; ');
    default:
      return parts.join('');
  }
}

function grouped(text: string): string {
  return /^[\p{L}\p{N}.,]+$/u.test(text) ? text : `(${text})`;
}

/** What an `input` shows as text; nothing for boxes, buttons, passwords and hidden fields. */
export function fieldText({ type = 'text', value = '' }: Readonly<Record<string, string>>): string {
  return /^(?:text|number|date|time|email|tel|url)$/i.test(type) && value !== '' ? ` ${value} ` : '';
}

/** A file, a share or a place in another app. Word's own bookmarks begin with "_". */
const OTHER_ADDRESS =
  /^(?!javascript|vbscript|data|about|blob|cid|applewebdata|.*#_)(?:[a-z][\w+.-]*:.|\\\\)/i;

/** What follows the words of a link that the editor cannot keep, so that its address is not lost; `null` for any other link. */
export function addressText(href: string, words: string): string | null {
  const address = href.trim();
  if (safeHref(address) !== null || !OTHER_ADDRESS.test(address)) return null;
  return words.includes(address.replace(/^file:\/*/i, '').replaceAll('%20', ' ')) || words.includes(address)
    ? ''
    : ` (${address})`;
}
