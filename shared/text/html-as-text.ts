// Parts of HTML that the schema has no node for, as plain text that says the same. Pasting and importing share them.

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
