import { expect, test } from 'vitest';
import { readRecord } from '../../../shared/doc/record.ts';
import { itemText, writeRichText } from '../../../shared/doc/texts.ts';
import type { RemarkId } from '../../../shared/domain/ids.ts';
import { collectRegisters } from '../../../shared/domain/registers/registers.ts';
import { openFile } from '../../../shared/import/open-file.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import { renderMarkdown } from '../../../shared/publish/render-markdown.ts';
import { renderWebPage } from '../../../shared/publish/render-web-page.ts';
import { writeMeetingJson } from '../../../shared/publish/write-meeting-json.ts';
import { LINE_KINDS, needsFollowUp, REMARK_KINDS } from '../../../shared/text/line-kinds.ts';
import { createScene, fork, newId, present } from '../doc/peers.ts';
import { NOW } from '../publish/sample-record.ts';

test('each kind has a letter of its own', () => {
  const letters = Object.values(LINE_KINDS).map(({ letter }) => letter);
  for (const letter of letters) expect(letter).toMatch(/^[A-Z]$/);
  expect(new Set(letters).size).toBe(letters.length);
});

test.each(REMARK_KINDS)('%s reaches a peer, is printed, and reads back from JSON and Markdown', (kind) => {
  const { doc, item } = createScene();
  const attrs = { kind, settled: needsFollowUp(kind) };
  const content = [{ type: 'text', text: 'The roof leaks' }] as const;
  writeRichText(present(itemText(doc, item({ title: 'Roof' }), 'minutes')), {
    type: 'doc',
    content: [{ type: 'remark', attrs: { id: newId() as RemarkId, ...attrs }, content }],
  });
  const record = readRecord(fork(doc));
  const options = defaultPublishOptions('minutes', NOW);
  expect(renderWebPage(record, options)).toMatch(
    new RegExp(`\\b${LINE_KINDS[kind].letter}1\\b.*The roof leaks`),
  );
  const files = { 'm.json': writeMeetingJson(record), 'm.md': renderMarkdown(record, options) };
  for (const [name, text] of Object.entries(files)) {
    const opened = openFile(name, new TextEncoder().encode(text), { newId, now: NOW, timeZone: null });
    if (!opened.ok) throw new Error(opened.error.message);
    expect(collectRegisters(opened.value.record).remarks).toMatchObject([{ remark: { attrs, content } }]);
  }
});
