import fc from 'fast-check';
import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { createCoverage, restoreCoverage } from '../../../../renderer/sync/relay/coverage.ts';
import { readUpdate, type UpdateFacts } from '../../../../renderer/sync/validation/read-update.ts';

const EDIT = fc.record({
  at: fc.nat(),
  deletes: fc.boolean(),
  length: fc.integer({ min: 1, max: 4 }),
  client: fc.nat(2),
  uploaded: fc.boolean(),
});

test('whichever updates a log has, what is missing completes it, deletions included', () => {
  fc.assert(
    fc.property(fc.array(EDIT, { maxLength: 30, size: 'max' }), (edits) => {
      const [doc, reader, coverage] = [new Y.Doc(), new Y.Doc(), createCoverage()];
      const text = doc.getText();
      const upload = (update: Uint8Array): void => {
        coverage.add(readUpdate(update) as UpdateFacts);
        Y.applyUpdate(reader, update);
      };
      for (const [index, { at, deletes, length, client, uploaded }] of edits.entries()) {
        doc.clientID = client;
        if (uploaded) doc.on('update', upload);
        if (deletes && text.length > length) text.delete(at % (text.length - length), length);
        else text.insert(at % (text.length + 1), index.toString(36).repeat(length));
        doc.off('update', upload);
      }
      const missing = restoreCoverage(coverage.toChanges(), doc)?.missing(doc);
      expect(missing === null).toBe(edits.every(({ uploaded }) => uploaded));
      if (missing) upload(missing);
      expect(reader.getText().toString()).toBe(text.toString());
      expect(coverage.missing(doc)).toBeNull();
      // A document that has lost what a checkpoint covers must not resume from it.
      expect(restoreCoverage(coverage.toChanges(), new Y.Doc()) === null).toBe(edits.length > 0);
    }),
    { seed: 1, numRuns: 300 },
  );
});
