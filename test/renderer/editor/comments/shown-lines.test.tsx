// @vitest-environment happy-dom
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import {
  shownLines,
  toLineRanges,
  toPageRanges,
} from '../../../../renderer/features/comments/shown-lines.ts';
import { RichTextView } from '../../../../renderer/ui/text/rich-text-view.tsx';
import { layoutOf } from '../../../../shared/text/crdt/read/text-index.ts';
import { present } from '../../../shared/doc/peers.ts';
import { Peer, startWith } from '../merge/peer.ts';

const LINES = ['We pay', '! Decision', '@ We pay', 'Open', '- We pay', '  - We pay'];

test.each(['editor', 'text that is only read'])(
  'every line is found in the %s, whatever labels it has',
  (where) => {
    const peer = new Peer(startWith(LINES), 1);
    const field =
      where === 'editor' ? peer.editor.view.dom : document.body.appendChild(document.createElement('div'));
    if (where !== 'editor')
      field.innerHTML = renderToStaticMarkup(<RichTextView doc={peer.content} people={[]} />);
    const lines = shownLines(peer.text, field);
    const all = layoutOf(peer.text).lines.map((_, line) => [line, 1, 4] as const);
    const ranges = toPageRanges(lines, all);
    expect(ranges.map(String)).toEqual(['e p', 'eci', 'e p', 'pen', 'e p', 'e p']);
    expect(present(ranges[3]).startContainer.parentElement?.tagName).toBe('P');
    expect(ranges.flatMap((range) => toLineRanges(lines, range))).toEqual(all);
  },
);
