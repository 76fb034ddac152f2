// The documents in the Quorum files of every release. Those of the first release have none.
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { readRecord } from '../../../shared/doc/record.ts';
import { fixPlan } from '../../../shared/doc/series/seeds.ts';
import { checkVersion, upgrade } from '../../../shared/doc/upgrade.ts';
import { decode } from '../../../shared/doc/without-deleted.ts';
import { readBundle } from '../../../shared/import/bundle.ts';
import { present } from './peers.ts';

const FIXTURES = join(import.meta.dirname, '../../fixtures');
const FILES = globSync('released-*/*.quorum', { cwd: FIXTURES }).filter((file) => !file.includes('4f8ff74'));

test.each(FILES.sort())('D91 two devices that upgrade %s and fix its plan apart change no word', (file) => {
  const bundle = readBundle(readFileSync(join(FIXTURES, file)));
  const { state } = present(bundle.ok ? bundle.value.history : null);
  const record = readRecord(decode(state));
  const states = [null, 1_800_000_000_000].map((startedAt) => {
    const doc = decode(state);
    expect(upgrade(doc)).toBe(true);
    fixPlan(doc, startedAt as never);
    expect(readRecord(doc)).toEqual(record);
    return Y.encodeStateAsUpdate(doc);
  });
  const merged = decode(...states);
  expect([checkVersion(merged), readRecord(merged)]).toEqual(['current', record]);
});
