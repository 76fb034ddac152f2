import { expect, test } from 'vitest';
import { IMPORT_SOURCE } from '../../../shared/domain/files/import-source.ts';
import type { Attachment, MeetingRecord } from '../../../shared/domain/meeting.ts';
import { summarize } from '../../../shared/publish/mail/summary.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import { redact } from '../../../shared/publish/redact.ts';
import { renderHtml } from '../../../shared/publish/render-html.ts';
import { renderMarkdown } from '../../../shared/publish/render-markdown.ts';
import { importDocument } from '../import/documents.ts';
import { emptyRecord, NOW } from './sample-record.ts';
import { buildPrintable } from './whole-meeting.ts';

const file = (name: string, label: string): Attachment => ({
  id: name as Attachment['id'],
  name,
  label,
  author: '',
  date: null,
  type: 'text/markdown',
  size: 1000,
  sha256: null,
  item: null,
});
const record: MeetingRecord = emptyRecord({
  attachments: [file('wiki-page.md', IMPORT_SOURCE), file('costs.md', 'final')],
});

test('the page that a meeting was imported from is in no copy and not counted as left out', () => {
  const options = defaultPublishOptions('minutes', NOW);
  const html = renderHtml(buildPrintable(record, options));
  expect(html).toContain('costs.md');
  expect(html + renderMarkdown(record, options)).not.toContain('wiki-page.md');
  const onlySource = { ...record, attachments: record.attachments.slice(0, 1) };
  expect(renderHtml(buildPrintable(onlySource, { ...options, attachments: false }))).not.toContain(
    'Left out',
  );
});

test('the opening text of an import is not headed as a way to join, and its passcode can be hidden', async () => {
  const text =
    '# Club\n\nDate: 5 May 2025\n\nTea was served.\n\nIt rained.\n\nPasscode: 4471\n\n## Oars\n\n## Dues';
  const { record } = await importDocument('a.md', new TextEncoder().encode(text));
  const options = defaultPublishOptions('agenda', NOW);
  expect(summarize(redact(record, options)).text).toMatch(
    /To join: Dial-in: Passcode: 4471\s+Details: Notes: Tea was served.\s+It rained./,
  );
  const html = renderHtml(buildPrintable(record, { ...options, dialIn: false }));
  expect(html).toMatch(/Details.*Tea was served/s);
  expect(html).not.toMatch(/To join|4471/);
  const markdown = renderMarkdown(record, options);
  expect(markdown).toContain('## Details\n\n- Other: Notes — Tea was served.');
  const again = await importDocument('a.md', new TextEncoder().encode(markdown));
  expect(again.record.logistics.map(({ value }) => value)).toEqual(['Passcode: 4471', 'Tea was served.']);
});
