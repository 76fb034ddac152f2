import { describe, expect, test } from 'vitest';
import * as Y from 'yjs';
import { editItem, removeItem } from '../../../shared/doc/commands/items.ts';
import { editPerson } from '../../../shared/doc/commands/people.ts';
import { approveMinutes, publishMinutes, withdrawApproval } from '../../../shared/doc/commands/publish.ts';
import { purgeDeletedText } from '../../../shared/doc/purge.ts';
import { readMeeting } from '../../../shared/doc/read-meeting.ts';
import { readRecord, writeRecord } from '../../../shared/doc/record.ts';
import { itemText, writeRichText } from '../../../shared/doc/texts.ts';
import { eraseFromVersions, settleVersions } from '../../../shared/doc/versions/later-changes.ts';
import type { MeetingRecord, RecordItem } from '../../../shared/domain/meeting.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import { thaw } from '../../../shared/domain/versions/frozen.ts';
import type { Approval } from '../../../shared/domain/versions/version-facts.ts';
import { versionsOf } from '../../../shared/domain/versions/versions.ts';
import { readMeetingJson } from '../../../shared/import/meeting-json.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import { publicationOf } from '../../../shared/publish/published.ts';
import { renderMarkdown } from '../../../shared/publish/render-markdown.ts';
import { renderWebPage } from '../../../shared/publish/render-web-page.ts';
import { freezeVersion } from '../../../shared/publish/versions/freeze-version.ts';
import { completeRecord, openVersion } from '../../../shared/publish/versions/open-version.ts';
import { writeMeetingJson } from '../../../shared/publish/write-meeting-json.ts';
import { NOW, para, sampleRecord } from './sample-record.ts';

const OPTIONS = defaultPublishOptions('minutes', NOW);
const [SALARY, CODE] = ['The salary of the keeper rises to 52,000.', 'The door code is 8026.'];
const [FIRST, SECOND] = agendaItems(sampleRecord().days).filter(
  ({ kind, confidential, cancelled }) => kind === 'topic' && !confidential && cancelled === null,
) as [RecordItem, RecordItem];
const APPROVAL: Approval = { at: NOW, by: 'Mara', date: '2027-03-03' as CalendarDate, meeting: null };
let ids = 0;

function write(doc: Y.Doc, { id }: RecordItem, ...lines: string[]): void {
  writeRichText(itemText(doc, id, 'minutes') as Y.XmlFragment, {
    type: 'doc',
    content: lines.map((line) => para(line)),
  });
}
function meeting(): Y.Doc {
  const doc = new Y.Doc();
  writeRecord(doc, sampleRecord());
  write(doc, FIRST, 'The lamp is new.', SALARY, CODE);
  return doc;
}
const publish = (doc: Y.Doc) =>
  publishMinutes(
    doc,
    () => `p${++ids + 100}`,
    freezeVersion(readRecord(doc), { by: 'Mara', options: OPTIONS }),
  );
function sync(...docs: Y.Doc[]): void {
  for (const from of docs) for (const to of docs) Y.applyUpdate(to, Y.encodeStateAsUpdate(from));
}
function copyOf(doc: Y.Doc): Y.Doc {
  const copy = new Y.Doc();
  sync(doc, copy);
  return copy;
}
function exported(today: MeetingRecord, name = '1'): string {
  const version = versionsOf(today.publications).find((each) => each.name === name);
  const opened = version && openVersion(today, version);
  if (!opened?.ok) throw new Error(opened?.error.key);
  return renderWebPage(opened.value.record, opened.value.options);
}
function throughJson(record: MeetingRecord): MeetingRecord {
  const read = readMeetingJson(writeMeetingJson(record));
  if (!read.ok) throw new Error(JSON.stringify(read.error));
  return read.value;
}
const stored = ({ publications }: Pick<MeetingRecord, 'publications'>): string =>
  JSON.stringify(publications.map(thaw));

describe('a published version', () => {
  test('exports as it did after edits, a purge, a later version and a trip through JSON', () => {
    const doc = meeting();
    publish(doc);
    const then = exported(readRecord(doc));
    expect(then).toContain(SALARY);
    write(doc, FIRST, 'The lamp is old.');
    for (const { id } of readRecord(doc).people) editPerson(doc, id, { name: `Renamed ${id}` });
    purgeDeletedText(doc);
    publish(doc);
    expect(exported(readRecord(doc))).toBe(then);
    expect(exported(throughJson(completeRecord(readRecord(doc))))).toBe(then);
    expect(exported(readRecord(doc), '2')).toContain('The lamp is old.');
  });

  test('is kept under a name of its own when two people publish apart', () => {
    const one = meeting();
    const two = copyOf(one);
    write(two, FIRST, 'Written apart.');
    for (const doc of [one, two]) publish(doc);
    sync(one, two);
    expect(exported(readRecord(two))).toContain(SALARY);
    expect(exported(readRecord(one), '1b')).toMatch(/Minutes, version 1b.*Written apart/s);
  });

  test('says when it was not stored, or is damaged', () => {
    for (const [fields, key] of [
      [{}, 'publish.notStored'],
      [{ frozen: '9.AAAA' }, 'publish.unreadable'],
    ] as const) {
      const doc = meeting();
      publishMinutes(doc, () => 'old', { at: NOW, by: '', ...publicationOf(readRecord(doc)), ...fields });
      expect(() => exported(readRecord(doc))).toThrow(key);
    }
  });

  test.each(['marked', 'moved'])(
    'leaves out what was %s into confidence, also once that is deleted',
    (how) => {
      const doc = meeting();
      publish(doc);
      const secret = how === 'marked' ? FIRST : SECOND;
      if (how === 'moved') {
        write(doc, FIRST, 'The lamp is new.', CODE);
        write(doc, SECOND, 'The salary of the keeper', 'rises to 52,000 in May.');
      }
      const check = (today: MeetingRecord): void => {
        const page = exported(today);
        expect(page).not.toContain('52,000');
        expect(page).toContain('marked confidential after this version');
        expect(page.includes('The lamp is new.')).toBe(how === 'moved');
      };
      editItem(doc, secret.id, { confidential: true });
      check(readRecord(doc));
      removeItem(doc, secret.id);
      purgeDeletedText(doc);
      check(readRecord(doc));
      const file = throughJson(completeRecord(readRecord(doc), true));
      check(file);
      expect(stored(file)).not.toContain('52,000');
    },
  );

  test('loses what two people erased apart, and so does one that arrives later', () => {
    const one = meeting();
    publish(one);
    const [two, late] = [copyOf(one), copyOf(one)];
    publish(late);
    eraseFromVersions(one, 'a', [SALARY]);
    eraseFromVersions(two, 'b', [CODE]);
    sync(one, two, late);
    for (const name of ['1', '2']) {
      expect(exported(readRecord(late), name)).not.toMatch(/52,000|8026/);
      expect(exported(readRecord(late), name)).toContain('Text was erased');
    }
    settleVersions(one);
    sync(one, two, late);
    expect(stored(readMeeting(late))).not.toMatch(/52,000|8026/);
    expect(stored(readMeeting(late))).toContain('The lamp is new.');
  });
});

test('approved minutes show an edit that syncs late as an amendment, until the approval is taken back', () => {
  const doc = meeting();
  const late = copyOf(doc);
  approveMinutes(doc, publish(doc), APPROVAL);
  expect(exported(readRecord(doc))).toContain('Version 1 was approved on 3 March 2027. Recorded by Mara.');
  expect(renderMarkdown(readRecord(doc), OPTIONS)).not.toContain('amend');
  write(late, FIRST, 'The lamp is old.', SALARY, CODE);
  sync(doc, late);
  expect(renderMarkdown(readRecord(doc), OPTIONS)).toContain('The lamp is new. → The lamp is old.');
  publish(doc);
  expect(exported(readRecord(doc), '2')).toMatch(/Amendments since approval.*The lamp is new/s);
  withdrawApproval(doc, APPROVAL);
  expect(exported(readRecord(doc))).not.toContain('was approved');
});
