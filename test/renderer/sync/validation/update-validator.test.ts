import { expect, test, vi } from 'vitest';
import * as Y from 'yjs';
import { PeerChange } from '../../../../renderer/sync/validation/peer-change.ts';
import { createUpdateValidator } from '../../../../renderer/sync/validation/update-validator.ts';
import { fork } from '../../../shared/doc/peers.ts';
import { element } from '../../../shared/doc/rich-docs.ts';

test('takes in what somebody goes on writing in a line that was deleted here, also when half of it is known', () => {
  const runOf = (doc: Y.Doc) => (doc.getXmlFragment('text').get(0) as Y.XmlElement).get(0) as Y.XmlText;
  const start = new Y.Doc();
  start.getXmlFragment('text').insert(0, [element('paragraph', {}, new Y.XmlText())]);
  runOf(start).insert(0, 'one');
  const [mine, theirs, third] = [fork(start), fork(start), fork(start)];
  // What one can undo, Yjs keeps; of what others deleted it keeps only that it was there.
  new Y.UndoManager(mine.getXmlFragment('text'));
  for (const doc of [mine, third]) doc.getXmlFragment('text').delete(0, 1);

  const strike = vi.fn();
  const change = new PeerChange({} as PeerChange['from']);
  const banList = { strike, refuse: strike } as unknown as Parameters<
    typeof createUpdateValidator
  >[0]['banList'];
  const validator = createUpdateValidator({ doc: mine, banList, now: () => 0, onChange: () => {} });
  const take = (from: Y.Doc) =>
    validator.take({ change, update: Y.encodeStateAsUpdate(from), asked: true, done: () => {} });
  runOf(theirs).insert(3, ' or');
  Y.applyUpdate(third, Y.encodeStateAsUpdate(theirs));
  take(third);
  runOf(theirs).insert(6, ' two');
  take(theirs);
  expect(strike).not.toHaveBeenCalled();
  expect(Y.encodeStateVector(mine)).toEqual(Y.encodeStateVector(theirs));
});
