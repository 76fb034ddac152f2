// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import { setLink } from '../../../../renderer/editor/links/set-link.ts';
import { clearFormatting } from '../../../../renderer/editor/nodes/marks.ts';
import { withShownAddresses } from '../../../../shared/text/link-address.ts';
import { Peer, startWith, sync } from '../merge/peer.ts';
import { expectShown } from '../merge/perform.ts';

const PLAN = 'https://example.org/2026/plan';
const typed = (text: string) => new Peer(startWith(['']), 1).type(`${text} now`);

/** As Markdown, with `<…>` for a link that says just where it leads. */
function shown(peer: Peer): string {
  expectShown(peer);
  const lines = peer.editor.state.doc.children.map((line) =>
    line.children.map(({ text, marks }) => {
      const href = marks.find(({ type }) => type.name === 'link')?.attrs.href;
      return href === text ? `<${text}>` : href ? `[${text}](${href})` : text;
    }),
  );
  return lines.map((parts) => parts.join('')).join('¶');
}

function paste(peer: Peer, text: string) {
  peer.clipboard.setData('text/plain', text);
  peer.clip('paste');
}

test.each<[string, string, (peer: Peer) => unknown, string]>([
  ['a changed figure', PLAN, (p) => p.select('6').type('7'), '<https://example.org/2027/plan> now'],
  [
    'a changed end',
    PLAN,
    (p) => p.after('plan').press('Backspace').type('y.pdf'),
    '<https://example.org/2026/play.pdf> now',
  ],
  ['a full stop', PLAN, (p) => p.after('plan').type('.'), `<${PLAN}>. now`],
  [
    'another host',
    PLAN,
    (p) => p.select('example.org').press('Backspace').type('a.com'),
    '<https://a.com/2026/plan> now',
  ],
  ['a space', PLAN, (p) => p.before('/plan').type(' '), '<https://example.org/2026> /plan now'],
  ['Enter', PLAN, (p) => p.before('/plan').press('Enter'), '<https://example.org/2026>¶/plan now'],
  [
    'no scheme',
    'www.a.org/2026',
    (p) => p.select('2').type('3'),
    '[www.a.org/3026](https://www.a.org/3026) now',
  ],
  [
    'a mail address',
    'mara@example.org',
    (p) => p.select('r').type('y'),
    '[maya@example.org](mailto:maya@example.org) now',
  ],
  [
    'a compound',
    'www.a.org',
    (p) => p.after('org').type('-Seite'),
    '[www.a.org](https://www.a.org)-Seite now',
  ],
  ['no address any more', 'www.a.org', (p) => p.select('.a.org').press('Backspace'), 'www now'],
  ['Edit link', PLAN, (p) => setLink(p.after('2026').editor, 'https://a.com'), '<https://a.com> now'],
  ['a pasted address', PLAN, (p) => paste(p.select(PLAN), 'https://a.com'), '<https://a.com> now'],
  ['one pasted over words', 'see', (p) => paste(p.select('see'), PLAN), `[see](${PLAN}) now`],
  [
    'a name',
    'a.txt',
    (p) => setLink(p.select('a.txt').editor, PLAN) && p.after('a').type('b'),
    `[ab.txt](${PLAN}) now`,
  ],
  [
    'a paste with another target',
    'see',
    (p) => {
      p.clipboard.setData('text/html', 'a <a href="https://example.net/o3">example.org/x</a> b');
      p.select('see').press('Backspace').clip('paste');
    },
    'a [example.org/x](https://example.org/x) b now',
  ],
  [
    'a shortened address became another',
    'example.org',
    (p) => setLink(p.select('example.org').editor, PLAN) && p.select('x').type('y'),
    '[eyample.org](https://eyample.org) now',
  ],
  [
    'quotation marks',
    `"${PLAN}", 'www.a.org'`,
    () => {},
    `"<${PLAN}>", '[www.a.org](https://www.a.org)' now`,
  ],
  ['brackets', `(${PLAN}) ${PLAN}_(b)`, () => {}, `(<${PLAN}>) <${PLAN}_(b)> now`],
  ['Remove link', PLAN, (p) => p.after('2026').editor.commands.unsetLink(), `${PLAN} now`],
])('a link after %s', (_, text, act, result) => {
  const peer = typed(text);
  act(peer);
  expect(shown(peer)).toBe(result);
});

test('Tab ends an address in a cell', () => {
  const peer = new Peer(startWith(['']), 1);
  peer.editor.commands.insertTable();
  peer.type(PLAN).press('Tab');
  expect(JSON.stringify(peer.content)).toContain(`"href":"${PLAN}"`);
});

test('an address that two people change leads to what both made of it', () => {
  const { saved } = typed(PLAN);
  const [one, other] = [new Peer(saved, 2), new Peer(saved, 3)];
  one.select('6').type('7');
  other.after('pla').type('i');
  sync(one, other);
  const [address] = one.outline[0]?.split(' ') ?? [];
  expect(JSON.stringify(one.content).match(/(?<="href":")[^"]+/g)).toSatisfy((all: string[]) =>
    all.every((href) => href === address),
  );
  expectShown(other);
});

test.each([
  ['https://example.org/2027', PLAN, 'https://example.org/2027'],
  ['https://example.org/20…', PLAN, PLAN],
  ['example.org', PLAN, PLAN],
  ['www.example.org/2026/', PLAN, PLAN],
  ['Example.org', 'https://docs.example.org/a', 'https://docs.example.org/a'],
  ['plan.md', PLAN, PLAN],
  ['ASP.NET', PLAN, PLAN],
  ['example.com', PLAN, 'https://example.com'],
  ['example.org', 'https://example.org.example.net', 'https://example.org'],
  ['example.org', 'https://example.net/.example.org', 'https://example.org'],
  ['www.example.pl/x', PLAN, 'https://www.example.pl/x'],
  ['mara@example.org', 'mailto:jo@example.org', 'mailto:mara@example.org'],
  ['https://example.org/Bär', 'https://example.org/B%C3%A4r/', 'https://example.org/B%C3%A4r/'],
])('a stored link that shows %s', (text, href, target) => {
  expect(withShownAddresses([{ text, formats: { link: { href } } }])).toEqual([
    { text, formats: { link: { href: target } } },
  ]);
});

test('Clear formatting keeps links', () => {
  const peer = typed(PLAN);
  peer.editor.chain().selectAll().setBold().setItalic().run();
  clearFormatting(peer.editor);
  expect(JSON.stringify(peer.content)).not.toMatch(/bold|italic/);
  expect(shown(peer)).toBe(`<${PLAN}> now`);
});
