// @vitest-environment happy-dom
// QUORUM_RECORDINGS names a folder of further recordings to replay: see docs/text-model.md.
import { expect, test } from 'vitest';
import { countConflicts } from '../../../../shared/doc/conflicts.ts';
import { Peer, startWith } from '../merge/peer.ts';
import { recordings, replay, textIn } from './recordings.ts';

test.each(recordings())(
  '$name ends in its exact text, with no conflict at any time',
  { timeout: 1_800_000 },
  async (recording) => {
    const start = startWith(['']);
    const peers = Array.from({ length: recording.numAgents }, (_, i) => new Peer(start, 1 + i));
    for (const { index, writer, edit } of replay(recording, peers)) {
      const check = () => {
        if (countConflicts(writer.doc, writer.item) > 0)
          expect.fail(`Edit ${index}: ${writer.offered.join(' | ')}`);
      };
      check();
      edit();
      check();
      await Promise.resolve();
    }
    for (const peer of peers) expect([textIn(peer), peer.offered]).toEqual([recording.endContent, []]);
  },
);
