import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { editItem, removeItem } from '../../../shared/doc/commands/items.ts';
import { readRecord, writeRecord } from '../../../shared/doc/record.ts';
import { IMPORT_SOURCE } from '../../../shared/domain/files/import-source.ts';
import type { ItemId } from '../../../shared/domain/ids.ts';
import type { Attachment } from '../../../shared/domain/meeting.ts';
import { withoutConfidential } from '../../../shared/publish/without-confidential.ts';
import { day, emptyRecord, item } from './sample-record.ts';

const FILES = [
  { name: 'Recording policy.pdf' },
  { name: 'call.vtt' },
  ...['sbv', 'TTML', 'dfxp', 'ass', 'ssa', 'smi', 'scc', 'sub'].map((type) => ({ name: `captions.${type}` })),
  { name: 'call.docx', transcript: true },
  { name: 'Board (2026-03-10 11:02 GMT-4) - Transcript.pdf' },
  { name: 'GMT20260310-100000_Recording.m4a' },
  { name: 'meeting_saved_closed_caption.txt' },
  { name: 'agenda.docx', label: IMPORT_SOURCE },
].map((file, index) => {
  const rest = { label: '', author: '', date: null, type: '', size: 1, sha256: 'a'.repeat(64) };
  return { ...rest, id: `file-${index}`, item: 'nets', ...file } as Attachment;
});

test('D130: files that cover the whole meeting leave only while nothing in it is or was confidential', () => {
  const doc = new Y.Doc();
  const days = [day('d', '2026-03-10', [item('nets'), item('pay')])];
  writeRecord(doc, emptyRecord({ days, attachments: FILES }));
  const leaving = () => withoutConfidential(readRecord(doc)).attachments.map(({ name }) => name);
  const pay = 'pay' as ItemId;
  expect(leaving()).toHaveLength(FILES.length);
  editItem(doc, pay, { confidential: true });
  expect(leaving()).toEqual(['Recording policy.pdf']);
  editItem(doc, pay, { confidential: false });
  expect(leaving()).toHaveLength(FILES.length);
  editItem(doc, pay, { confidential: true });
  removeItem(doc, pay);
  expect(leaving()).toEqual(['Recording policy.pdf']);
});
