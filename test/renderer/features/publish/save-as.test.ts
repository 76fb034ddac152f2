import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { saveAs } from '../../../../renderer/features/publish/save-as.ts';
import { editItem, removeItem } from '../../../../shared/doc/commands/items.ts';
import { publishMinutes } from '../../../../shared/doc/commands/publish.ts';
import { readRecord, writeRecord } from '../../../../shared/doc/record.ts';
import type { AttachmentId } from '../../../../shared/domain/ids.ts';
import type { Attachment, RecordItem } from '../../../../shared/domain/meeting.ts';
import { agendaItems } from '../../../../shared/domain/plan/find-item.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { thaw } from '../../../../shared/domain/versions/frozen.ts';
import { readBundle } from '../../../../shared/import/bundle.ts';
import { defaultPublishOptions } from '../../../../shared/publish/publish-options.ts';
import { freezeVersion } from '../../../../shared/publish/versions/freeze-version.ts';
import { NOW, sampleRecord } from '../../../shared/publish/sample-record.ts';

const HERE = new TextEncoder().encode('hello');
const HERE_SHA = '2cf24dba5fb0a30e26e83b2ac5b9e29e1b161e5c1fa7425e73043362938b9824';
const GONE_SHA = 'a'.repeat(64);

function attachment(id: string, name: string, sha256: string): Attachment {
  const rest = { label: '', author: '', date: null, type: 'text/plain', size: 5, item: null };
  return { id: id as AttachmentId, name, sha256, ...rest };
}

test('a Quorum file takes the files that are here, and names those that are not', async () => {
  const record = {
    ...sampleRecord(),
    attachments: [attachment('one', 'here.txt', HERE_SHA), attachment('two', 'gone.txt', GONE_SHA)],
  };
  let written = new Uint8Array();
  const services = {
    files: { read: async (sha256: string) => (sha256 === HERE_SHA ? new Blob([HERE]) : null) },
    progress: { signal: new AbortController().signal },
    host: {
      saveFile: async ({ bytes }: { bytes: Blob }) => {
        written = new Uint8Array(await bytes.arrayBuffer());
        return 'saved';
      },
    },
  } as unknown as Parameters<typeof saveAs>[3];
  const options = defaultPublishOptions('minutes', Date.UTC(2026, 2, 10) as Instant);
  expect(await saveAs('quorum', record, options, services)).toEqual({
    outcome: 'saved',
    warnings: [{ code: 'file-missing', subject: 'gone.txt' }],
  });
  const read = readBundle(written);
  expect(read.ok && [...read.value.attachments.keys()]).toEqual([HERE_SHA]);
});

test('a Quorum file without deleted text has nothing of a deleted confidential item in its versions', async () => {
  const doc = new Y.Doc();
  writeRecord(doc, sampleRecord());
  const [{ id }] = agendaItems(sampleRecord().days) as [RecordItem];
  editItem(doc, id, { title: 'Dismissal of the keeper', confidential: true });
  const options = defaultPublishOptions('minutes', NOW);
  publishMinutes(doc, () => 'one', freezeVersion(readRecord(doc), { by: '', options }));
  removeItem(doc, id);
  const record = readRecord(doc);
  expect(JSON.stringify(record.publications.map(thaw))).toContain('Dismissal');
  let written = new Blob();
  const { warnings } = await saveAs('quorum', record, options, {
    files: { read: async () => null },
    progress: { signal: new AbortController().signal },
    history: { id: 'meeting', doc, omitDeleted: true },
    host: { saveFile: async ({ bytes }: { bytes: Blob }) => (written = bytes) },
  } as unknown as Parameters<typeof saveAs>[3]);
  const read = readBundle(new Uint8Array(await written.arrayBuffer()));
  if (!read.ok) throw new Error(JSON.stringify(read.error));
  const versions = read.value.record.publications.flatMap((each) => thaw(each) ?? []);
  expect(versions).toHaveLength(1);
  expect(JSON.stringify(versions)).not.toContain('Dismissal');
  expect(warnings).toContainEqual({ code: 'no-history', subject: '' });
});
