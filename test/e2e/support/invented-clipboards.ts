// Invented clipboards in the manner of Word, a spreadsheet, a wiki and a web page. Each `@` becomes a word of its own.

import fc from 'fast-check';

const SHEET = `<style><!--
/* Style Definitions */ @font-face {font-family:Cambria}
td {text-decoration:none; white-space:nowrap}
.out, td.xl70, #old {text-decoration:
 line-through}
.box .in > span {text-decoration-line:line-through}
.out.back {text-decoration:none}
.sure {text-decoration:line-through !important}
.away {display:none}
@media (max-width: 1px) { p {display:none} }
@media print { .in {display:none} }
--></style><!--[if mso]><style>p, li {display:none}</style><![endif]-->`;

const DELETED =
  '<span class=msoDel data-excepted><del cite="mailto:Ann" datetime="2026-01-02T10:00">@</del></span>';
const INSERTED = '<span class=msoIns><ins cite="mailto:Ann">@</ins></span>';
const ANCHOR = `<span class=MsoCommentReference data-excepted><![if !supportAnnotations]><a class=msocomanchor href="#_msocom_1">[TA1]</a><![endif]><span style='mso-special-character:\ncomment'>&nbsp;</span></span>`;
const COMMENTS = `<div data-excepted style='mso-element:\ncomment-list'><hr class=msocomoff><div style='mso-element:comment'><p class=MsoCommentText>@</p></div></div>`;

const look = fc.oneof(
  fc.constant(''),
  fc.constantFrom(
    'class=out',
    'class="out back"',
    'class=xl70',
    'id=old',
    'class=box',
    'class=in',
    'class=out style="text-decoration:none"',
    'class=sure style="text-decoration:none"',
    'style="TEXT-DECORATION:\n underline line-through"',
  ),
);

const hiding = fc.constantFrom(
  'hidden',
  'class=away',
  'style="display:\n none"',
  'style="visibility:hidden"',
  'style="opacity: 0"',
  'style="font-size:0px"',
);

const word = fc.oneof(
  fc.constantFrom('@', '@', '(@)', '-@', '@%', DELETED + INSERTED, `@${ANCHOR}`, '<s>@</s>@', '<s>(@)</s>@'),
  fc.constantFrom(
    '<del>@ <b>@</b></del>',
    '<s style="text-decoration:none">@</s>',
    '<a href="https://a.example/">@</a>',
  ),
  look.map((style) => `<span ${style}>@ <span>@</span></span>`),
  hiding.map((style) => `<span ${style}>@</span>`),
);
const line = fc.array(word, { maxLength: 3 }).map((words) => ['@', ...words].join(' '));
const several = <T>(each: fc.Arbitrary<T>) => fc.array(each, { minLength: 1, maxLength: 4 });
const styled = (tag: string, inside: fc.Arbitrary<string>) =>
  fc.tuple(look, inside).map(([style, content]) => `<${tag} ${style}>${content}</${tag.split(' ')[0]}>`);
const joined = (each: fc.Arbitrary<string>) => several(each).map((parts) => parts.join('\n'));

const wordList = several(fc.tuple(line, fc.constantFrom('', '\n', '\r\n '), fc.nat(3))).map((items) =>
  items
    .map(([words, wrap, kind], index) => {
      const label = kind === 1 ? `${'abcd'[index]})` : `${index + 1}.`;
      const start = `<p ${kind === 2 ? 'data-excepted' : ''} style='mso-list:${wrap}l0 level${kind === 1 ? 2 : 1} lfo1'>`;
      return `${start}<![if !supportLists]><span style='mso-list:${wrap}Ignore'>${label}<span>&nbsp; </span></span><![endif]>${kind === 2 ? DELETED : words}<o:p></o:p></p>`;
    })
    .join('\n'),
);
const subList = fc
  .constantFrom('ul', 'ol', 'ol type=a', 'ol type=i')
  .chain((tag) => styled(tag, joined(styled('li', line))));
const list = styled(
  'ol start=3',
  joined(
    styled(
      'li',
      fc.tuple(line, fc.oneof(fc.constant(''), subList)).map((parts) => parts.join('')),
    ),
  ),
);
const cell = fc
  .constantFrom('td', 'td', 'td colspan=2', 'td rowspan=2')
  .chain((tag) => styled(tag, fc.oneof(line, fc.constantFrom('- 500', '+ 20'))));
const table = styled(
  'table',
  joined(
    styled(
      'tr',
      fc.tuple(styled('td', line), cell, cell).map((cells) => cells.join('')),
    ),
  ),
);
const text = joined(
  fc.oneof(styled('p', line), styled('h2', line), styled('div', styled('p', line)), wordList, list),
);

/** Plan reads a table or an outline, so a clipboard holds one of them. */
export const anyClipboard = fc
  .tuple(fc.oneof(text, text, table), fc.constantFrom('', COMMENTS))
  .map((parts) => {
    let count = 0;
    const body = parts.join('').replaceAll('@', () => `w${++count}x`);
    return `<html><head>${SHEET}</head><body>${body}</body></html>`;
  });
