// @vitest-environment happy-dom
import { renderToStaticMarkup } from 'react-dom/server';
import { describe, expect, test, vi } from 'vitest';
import * as Y from 'yjs';
import { RichTextView } from '../../../renderer/ui/text/rich-text-view.tsx';
import { t } from '../../../shared/i18n/translate.ts';
import { linesWithId, setLineAttrs } from '../../../shared/text/crdt/lines.ts';
import { typedPrefix } from '../../../shared/text/line-kinds.ts';
import { present } from '../../shared/doc/peers.ts';
import { LINE_CASES, type LineCase, textWith, WORDS, withoutIds } from '../../shared/text/line-cases.ts';
import { Peer, startWith, sync } from './merge/peer.ts';

const start = startWith([]);

async function typed({ kind, choice }: LineCase): Promise<Peer> {
  const peer = new Peer(start, 1).type(`${typedPrefix(kind)} `);
  if (choice) {
    const label = t(`editor.choose.${choice.id}`);
    peer.type(`/${label}`);
    await vi.waitFor(() => expect(document.querySelector('[role=option]')?.textContent).toBe(label));
    peer.press('Enter');
  }
  return peer.type(WORDS);
}

describe.each(LINE_CASES)('$title', (line) => {
  const { kind, choice } = line;
  const [expected] = textWith(line).content;
  const label = t(`editor.kind.${kind}`) + (choice ? `, ${t(`editor.chosen.${choice.id}`)}` : '');

  test('is typed, and shows in the editor of a peer', async () => {
    const other = new Peer(start, 2);
    sync(await typed(line), other);
    expect(withoutIds(other.content.content)).toEqual(withoutIds([expected]));
    expect(other.editor.view.dom.querySelector('[role=group]')?.getAttribute('aria-label')).toContain(label);
  });

  test('is copied with its label, and pasted as the same kind', async () => {
    const from = await typed(line);
    from.editor.commands.selectAll();
    from.clip('copy');
    expect(from.clipboard.getData('text/plain')).toBe(`${label}: ${WORDS}`);
    const to = new Peer(start, 2);
    to.clipboard.setData('text/html', from.clipboard.getData('text/html'));
    expect(withoutIds(to.clip('paste').content.content[0])).toEqual(withoutIds(expected));
  });

  test('is shown read-only', () => {
    const html = renderToStaticMarkup(<RichTextView doc={textWith(line)} people={[]} />);
    expect(html.replace(/<[^>]+>/g, '')).toContain(kind === 'actionItem' ? WORDS : `${label} ${WORDS}`);
  });
});

test.each([{ type: 'poll' }, { kind: 'poll' }])(
  'a line of a newer version (%o) is kept, and closes the editor',
  (newer) => {
    const peer = new Peer(start, 1).type('q: Who pays?');
    peer.close();
    setLineAttrs(present(linesWithId(peer.text)[0]), newer);
    const before = Y.encodeStateAsUpdate(peer.doc);
    expect(() => peer.editor).toThrow('cannot be edited any more: unknown');
    expect(JSON.stringify(peer.content)).toContain('Who pays?');
    expect(Y.encodeStateAsUpdate(peer.doc)).toEqual(before);
  },
);
