// HTML of the clipboard, from whatever app, made into HTML that the schema reads as what was meant: lists, tables, tasks and
// marks. Nothing in it runs, loads or styles anything, not even while it is read. Works on a document that is never shown.

import type { Person } from '../../../shared/domain/meeting.ts';
import { LABEL } from '../copy/copied-html.ts';
import { evenTables } from './even-tables.ts';
import { tasksAsActions } from './tasks.ts';
import { wordLists } from './word-lists.ts';

// i18n-ignore: a selector
const GONE =
  'script, style, template, noscript, img, picture, video, audio, canvas, svg, object, embed, iframe, br.Apple-interchange-newline';

/** `people`: those of the meeting, whom a task may name. */
export function plainHtml(html: string, people: readonly Person[]): string {
  const page = new DOMParser().parseFromString(disarmed(html), 'text/html');
  for (const image of page.querySelectorAll('img')) image.replaceWith(emojiOf(image));
  for (const element of page.querySelectorAll(`${GONE}, [${LABEL}]`)) element.remove();
  for (const element of [...page.getElementsByTagName('o:p')]) element.remove();
  for (const element of page.querySelectorAll('[style]')) element.removeAttribute('style');
  for (const element of page.querySelectorAll('[data-style]')) if (isHidden(element)) element.remove();
  // What comes from an editor like ours is as it is meant.
  if (!page.querySelector('[data-pm-slice]')) {
    wordLists(page);
    tasksAsActions(page, people);
    evenTables(page);
  }
  for (const styled of page.querySelectorAll('[data-style]')) marksOfStyle(page, styled);
  return page.body.innerHTML;
}

/**
 * Without what the content policy would refuse, and report, already while it is parsed: styles, handlers, other addresses for
 * the page. A tag ends where its last quotation does.
 */
function disarmed(html: string): string {
  return html
    .replace(/<style[\s\S]*?<\/style\s*>/gi, '')
    .replace(/<(?:base|meta|link)\b(?:[^>"']|"[^"]*"|'[^']*')*>?/gi, '')
    .replace(/<[a-z](?:[^>"']|"[^"]*"|'[^']*')*/gi, (tag) =>
      tag
        .replace(/([\s"'/])style(\s*=)/gi, '$1data-style$2')
        .replace(/([\s"'/])on\w+(\s*=)/gi, '$1data-off$2'),
    );
}

/** Chats and wikis show emoji as pictures; other pictures are no text. */
function emojiOf(image: Element): string {
  const text = image.getAttribute('alt') ?? '';
  return /^[\p{Extended_Pictographic}\p{Emoji_Component}]+$/u.test(text) ? text : '';
}

function isHidden(element: Element): boolean {
  return /(?:^|;)\s*(?:display:\s*none|mso-hide:\s*all)/i.test(element.getAttribute('data-style') ?? '');
}

const MARKS: readonly (readonly [RegExp, string])[] = [
  [/font-weight:\s*(?:bold|[6-9]00)/i, 'strong'],
  [/font-style:\s*italic/i, 'em'],
  [/text-decoration[^;]*:[^;]*line-through/i, 's'],
];

/** Pages that write bold as a style (Google's, for one), and wrap all of it in a `b` that is not. */
function marksOfStyle(page: Document, element: Element): void {
  const style = element.getAttribute('data-style') ?? '';
  if (element.tagName === 'B' && /font-weight:\s*(?:normal|400)/i.test(style)) {
    element.replaceWith(...element.childNodes);
    return;
  }
  if (element.tagName !== 'SPAN') return;
  for (const [pattern, tag] of MARKS) {
    if (!pattern.test(style)) continue;
    const mark = page.createElement(tag);
    mark.append(...element.childNodes);
    element.append(mark);
  }
}
