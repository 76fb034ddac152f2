import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { ROOT } from '../../build/scripts/project.ts';
import { stripMetadata } from '../../shared/domain/files/strip-metadata.ts';
import type { Attachment } from '../../shared/domain/meeting.ts';
import { writeMeetingJson } from '../../shared/publish/write-meeting-json.ts';
import { documentBytes, importDocument, summaryOf } from '../shared/import/documents.ts';
import { runQuorum } from './run-quorum.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorum-import-'));
afterAll(() => rmSync(folder, { recursive: true }));

async function convert(name: string, content: string | Uint8Array, output: string, ...flags: string[]) {
  writeFileSync(join(folder, name), content);
  const { code, stderr } = runQuorum(['convert', join(folder, name), join(folder, output), ...flags]);
  expect(code, stderr).toBe(0);
  const opened = await importDocument(output, readFileSync(join(folder, output)));
  return { ...summaryOf(opened), opened, stderr };
}

test("the README's example converts whole, and without a warning", () => {
  const [, example = ''] =
    /npm run quorum -- convert (\S+)/.exec(readFileSync(join(ROOT, 'README.md'), 'utf8')) ?? [];
  const { stderr } = runQuorum(['convert', join(ROOT, example), join(folder, 'example.json')]);
  expect(stderr.trim()).toMatch(
    /^Garden committee: 1 day, 2 items, 2 action items, 2 decisions, 4 people.*$/,
  );
});

test('takes the newest of rolling notes and says so, or the one on --date', async () => {
  const notes = documentBytes('08-rolling-notes.md');
  expect(await convert('a.md', notes, 'a.json')).toMatchObject({
    date: '2025-10-16',
    stderr: expect.stringMatching(/3 meetings.*newest/),
  });
  expect((await convert('a.md', notes, 'a.json', '--date', '2025-09-18')).items).toEqual([
    '[benno] Water butts',
  ]);
});

test('names an ambiguous date with its line and the flag that settles it', async () => {
  const text = 'Board\nDate: 3/9/2027\n\n1. Moorings';
  expect((await convert('b.txt', text, 'b.json')).stderr).toMatch(/line 2: "3\/9\/2027".*--date-order/);
  expect((await convert('b.txt', text, 'b.json', '--date-order', 'mdy')).date).toBe('2027-03-09');
});

test('reopens a PDF, which holds no transcript', async () => {
  const { record } = await importDocument('c.docx', documentBytes('13-word-minutes.docx'));
  const attachments = ['call.vtt', 'plan.txt'].map(
    (name, index) =>
      ({
        id: `file-${index}`,
        name,
        label: '',
        author: '',
        date: null,
        type: '',
        size: null,
        sha256: null,
        item: null,
      }) as Attachment,
  );
  const { items, opened } = await convert(
    'c.json',
    writeMeetingJson({ ...record, attachments }),
    'c.pdf',
    '--embed',
  );
  expect(items).toEqual(['Reading room', 'Returns desk']);
  expect(opened.record.attachments.map(({ name }) => name)).toEqual(['plan.txt']);
});

test('reopens a web page with its pictures', async () => {
  const bundle = readFileSync(new URL('../fixtures/export/awkward.quorum', import.meta.url));
  const { attachments } = await importDocument('d.quorum', bundle);
  const { opened } = await convert('d.quorum', bundle, 'd.html');
  expect(opened.attachments.size).toBeGreaterThan(0);
  const printed = [...attachments.values()].map((bytes) => stripMetadata(bytes)?.bytes);
  for (const bytes of opened.attachments.values()) expect(printed).toContainEqual(bytes);
});

test('a Quorum file has the original only with --original, and its size either way', async () => {
  const notes = '# Harbour sync\n\n## Roof\n\nTiles are loose.\n';
  const { record } = (await convert('o.md', notes, 'o.quorum')).opened;
  expect([record.attachments, record.meta.importedSize]).toEqual([[], notes.length]);
  const { opened } = await convert('o.md', notes, 'o.quorum', '--original');
  expect(opened.record.attachments).toMatchObject([{ name: 'o.md', sha256: record.meta.importedHash }]);
});
