// Lines that stood apart only by a style, or in elements that the editor does not know as blocks, stay apart and keep their indents.

import { rename, styleOf } from './elements.ts';

// i18n-ignore: a selector
const BLOCKS =
  'address, article, aside, center, dd, details, dl, dt, fieldset, figcaption, footer, form, header, legend, main, nav, section, summary';

export function keepLinesApart(page: Document): void {
  // Slack's.
  for (const gap of page.querySelectorAll('[data-stringify-type="paragraph-break"], .c-mrkdwn__br'))
    gap.replaceWith(page.createElement('br'));
  for (const block of page.querySelectorAll(`${BLOCKS}, figure`)) rename(block, 'div');
  for (const span of page.querySelectorAll('span[data-style]'))
    if (/(?:^|;)\s*display:\s*(?:block|flex|grid|list-item)/i.test(styleOf(span))) rename(span, 'div');
  for (const block of page.querySelectorAll('div[data-style*="white-space:pre"], pre')) settleCode(block);
  const nodes = page.createTreeWalker(page.body, NodeFilter.SHOW_TEXT | NodeFilter.SHOW_ELEMENT);
  const broken: Text[] = [];
  let isAtStart = true;
  for (let node = nodes.nextNode(); node; node = nodes.nextNode()) {
    if (!(node instanceof Text)) {
      isAtStart ||= LINE.test(node.nodeName);
      continue;
    }
    if (/^[ \t]|\n/.test(node.data) && showsNewlines(node)) {
      const indent = isAtStart ? /(?<=^|\n)[ \t]+/g : /(?<=\n)[ \t]+/g;
      node.data = node.data.replace(indent, (gap) => gap.replaceAll('\t', '    ').replaceAll(' ', '\u00a0'));
      if (node.data.includes('\n')) broken.push(node);
    }
    isAtStart &&= node.data.trim() === '';
  }
  for (const text of broken)
    text.replaceWith(
      ...text.data
        .split('\n')
        .flatMap((line, index) => (index === 0 ? [line] : [page.createElement('br'), line])),
    );
}

const LINE = /^(?:P|DIV|LI|BR|T[DH]|H\d)$/;

/** A code editor's indented lines become a code block. Code has no marks, so a block with struck words becomes lines. */
function settleCode(block: Element): void {
  if (block.querySelector('s')) {
    rename(block, 'div').setAttribute('data-style', 'white-space:pre');
    return;
  }
  if (!/font-family:[^;]*(?:mono|courier|consolas|menlo)/i.test(styleOf(block)) && block.localName !== 'pre')
    return;
  if (block.querySelector('a[href], img, table, li') || !block.querySelector('div, br')) return;
  const code = codeOf(block).replace(/\n$/, '');
  if (block.localName === 'pre' || /^[ \t]+[^\s*•-]/m.test(code)) rename(block, 'pre').textContent = code;
}

function codeOf(parent: Node): string {
  let [code, isOpen] = ['', false];
  for (const node of parent.childNodes) {
    const part =
      node instanceof Text
        ? node.data.replaceAll('\u00a0', ' ')
        : node.nodeName === 'BR'
          ? '\n'
          : codeOf(node);
    const isBlock = /^(?:DIV|P)$/.test(node.nodeName);
    code += isBlock ? `${isOpen ? '\n' : ''}${part.replace(/\n$/, '')}\n` : part;
    isOpen = !isBlock && (part === '' ? isOpen : !part.endsWith('\n'));
  }
  return code;
}

/** Chats write a message as one text with `white-space: pre-wrap`. */
function showsNewlines(text: Text): boolean {
  if (
    text.parentElement?.closest('pre') ||
    /^(?:UL|OL|TABLE|TBODY|THEAD|TR)$/.test(text.parentElement?.tagName ?? '')
  )
    return false;
  const styled = text.parentElement?.closest('[data-style*="white-space"]');
  return styled ? /white-space(?:-collapse)?:\s*(?:pre|break-spaces)/i.test(styleOf(styled)) : false;
}
