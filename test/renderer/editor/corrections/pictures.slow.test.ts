// @vitest-environment happy-dom
// One person describes a picture while another deletes it.
import { expect, test } from 'vitest';
import { findFindings } from '../../../../renderer/editor/review/findings.ts';
import { purgeDeletedText } from '../../../../shared/doc/purge.ts';
import { writeRichText } from '../../../../shared/doc/texts.ts';
import { doc, para } from '../../../shared/publish/sample-record.ts';
import { PICTURE } from '../merge/beside.ts';
import { Peer, startWith, sync } from '../merge/peer.ts';

const AT = 'Plan'.length + 2;
const describe = ({ editor: { view } }: Peer) =>
  view.dispatch(view.state.tr.setNodeAttribute(AT, 'alt', 'The new roof'));
const remove = ({ editor: { view } }: Peer) => view.dispatch(view.state.tr.delete(AT, AT + 1));
const hasWords = ({ content }: Peer) => JSON.stringify(content).includes('The new roof');

function twoWithPicture(): readonly [Peer, Peer] {
  const start = startWith(['Plan']);
  const [ann, ben] = [new Peer(start, 1), new Peer(start, 2)];
  writeRichText(ann.text, doc(para('Plan'), PICTURE, para('End')));
  sync(ann, ben);
  return [ann, ben];
}

test.each([
  [0, 0],
  [0, 1],
  [1, 0],
  [1, 1],
] as const)(
  'D69: a picture that peer %i describes while the other deletes it is a conflict, with choice %i',
  (who, choice) => {
    const peers = twoWithPicture();
    const [writer, remover] = [peers[who], peers[1 - who] as Peer];
    describe(writer);
    remove(remover);
    purgeDeletedText(remover.doc);
    sync(...peers);
    expect(peers.map(hasWords)).toEqual([true, true]);
    const { versions = [] } = findFindings(remover.text)[0] ?? {};
    expect(versions.map(({ parts }) => parts.join(''))).toEqual([
      expect.stringContaining('The new roof'),
      '',
    ]);
    remover.doc.transact(() => versions[choice]?.choice?.apply());
    sync(...peers);
    for (const peer of peers) expect([hasWords(peer), findFindings(peer.text)]).toEqual([choice === 0, []]);
  },
);

test('a picture that is deleted with its description in sight is gone', () => {
  const [ann, ben] = twoWithPicture();
  describe(ben);
  sync(ann, ben);
  remove(ann);
  sync(ann, ben);
  expect([ann, ben].map(hasWords)).toEqual([false, false]);
});
