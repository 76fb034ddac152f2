import fc from 'fast-check';
import { expect, test } from 'vitest';
import { archivePaths } from '../../../../shared/domain/files/archive-paths.ts';
import type { AttachmentId, ItemId } from '../../../../shared/domain/ids.ts';
import type { Attachment, Day } from '../../../../shared/domain/meeting.ts';

const DAYS = [
  {
    blocks: [
      {
        items: [
          { id: 'one', title: 'Search: trial?', kind: 'topic', slots: [] },
          { id: 'two', title: '', kind: 'topic', slots: [] },
        ],
      },
    ],
  },
] as unknown as readonly Day[];

function files(...entries: readonly (readonly [string, string | null])[]): readonly Attachment[] {
  return entries.map(
    ([name, item], index) =>
      ({ id: `f${index}` as AttachmentId, name, item: item as ItemId | null }) as Attachment,
  );
}

test('each item has a folder in the order of the agenda; those of the meeting stand beside them', () => {
  const paths = archivePaths(files(['a.pdf', 'one'], ['b.pdf', 'two'], ['c.pdf', null]), DAYS);
  expect([...paths.values()]).toEqual(['01 Search trial/a.pdf', '02 Untitled item/b.pdf', 'c.pdf']);
});

test('two of one name are told apart, as systems that do not know capitals do it', () => {
  const paths = archivePaths(
    files(['Slides.pdf', 'one'], ['slides.PDF', 'one'], ['slides.pdf', 'one']),
    DAYS,
  );
  expect([...paths.values()]).toEqual([
    '01 Search trial/Slides.pdf',
    '01 Search trial/slides (2).PDF',
    '01 Search trial/slides (3).pdf',
  ]);
});

test('whatever files are called, no path leads out of the archive and no two are one', () => {
  const name = fc.oneof(
    fc.string({ unit: 'binary' }),
    fc.constantFrom('..', '../../x', 'C:\\x', '/etc/passwd', 'CON.txt', 'a/../b'),
  );
  fc.assert(
    fc.property(fc.array(fc.tuple(name, fc.constantFrom('one', null))), (entries) => {
      const paths = [...archivePaths(files(...entries), DAYS).values()];
      expect(new Set(paths.map((path) => path.toLowerCase())).size).toBe(entries.length);
      for (const path of paths) {
        expect(path).not.toMatch(/^\/|\\|:|(^|\/)\.|\/\/|\/$/);
        expect(path.split('/').length).toBeLessThanOrEqual(2);
      }
    }),
  );
});
