import { createHash } from 'node:crypto';
import { describe, expect, test } from 'vitest';
import * as Y from 'yjs';
import { readArguments } from '../../../electron/cli/arguments.ts';
import { renderOutput } from '../../../electron/cli/render-output.ts';
import { checkDocument } from '../../../shared/doc/check-document.ts';
import { attachPasted } from '../../../shared/doc/commands/attachments.ts';
import { editItem, removeItem } from '../../../shared/doc/commands/items.ts';
import { editMeta } from '../../../shared/doc/commands/meeting.ts';
import { addPerson, editPerson } from '../../../shared/doc/commands/people.ts';
import {
  approveMinutes,
  publishMinutes,
  withdrawApproval,
  withdrawVersion,
} from '../../../shared/doc/commands/publish.ts';
import { eraseDeletedText } from '../../../shared/doc/erase.ts';
import { purgeDeletedText } from '../../../shared/doc/purge.ts';
import { readMeeting } from '../../../shared/doc/read-meeting.ts';
import { readRecord, writeRecord } from '../../../shared/doc/record.ts';
import { repairDocument } from '../../../shared/doc/repair-document.ts';
import { entityOf } from '../../../shared/doc/schema.ts';
import { itemText, writeRichText } from '../../../shared/doc/texts.ts';
import { createUndoManager } from '../../../shared/doc/undo.ts';
import {
  eraseFromVersions,
  keepVersionsSettled,
  knownToPublisher,
} from '../../../shared/doc/versions/later-changes.ts';
import type { Attachment, MeetingRecord, RecordItem } from '../../../shared/domain/meeting.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import type { CalendarDate, Instant } from '../../../shared/domain/time.ts';
import {
  freeze,
  keptFiles,
  MAX_FROZEN,
  passagesOnlyInVersions,
  thaw,
} from '../../../shared/domain/versions/frozen.ts';
import type { Approval } from '../../../shared/domain/versions/version-facts.ts';
import { versionsOf } from '../../../shared/domain/versions/versions.ts';
import { NO_RESULT } from '../../../shared/domain/voting/result.ts';
import { USUAL_RULES } from '../../../shared/domain/voting/rules.ts';
import { readBundle } from '../../../shared/import/bundle.ts';
import { readMeetingJson } from '../../../shared/import/meeting-json.ts';
import { exportName } from '../../../shared/publish/export-copy.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import { latestPublished, publicationOf, sealRecord } from '../../../shared/publish/published.ts';
import { renderMarkdown } from '../../../shared/publish/render-markdown.ts';
import { freezeVersion } from '../../../shared/publish/versions/freeze-version.ts';
import { completeRecord, openVersion } from '../../../shared/publish/versions/open-version.ts';
import { writeMeetingJson } from '../../../shared/publish/write-meeting-json.ts';
import type { RichBlock } from '../../../shared/text/rich-text.ts';
import { motion, NOW, para, sampleRecord, text } from './sample-record.ts';
import { renderWebPage } from './whole-meeting.ts';

const OPTIONS = defaultPublishOptions('minutes', NOW);
const [SALARY, CODE] = ['The salary of the keeper rises to 52,000.', 'The door code is 8026.'];
const [FIRST, SECOND, THIRD] = agendaItems(sampleRecord().days).filter(
  ({ kind, confidential, cancelled }) => kind === 'topic' && !confidential && cancelled === null,
) as [RecordItem, RecordItem, RecordItem];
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
    freezeVersion(readRecord(doc), { by: 'Mara', options: OPTIONS, ...knownToPublisher(doc) }),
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

describe('withdrawing a version', () => {
  const names = (doc: Y.Doc) => versionsOf(readRecord(doc).publications).map(({ name }) => name);

  test('is never done by Undo, which leaves its approval alone too', () => {
    const doc = meeting();
    const undo = createUndoManager(doc);
    editItem(doc, FIRST.id, { title: 'Lamp' });
    approveMinutes(doc, publish(doc), APPROVAL);
    const { publications } = readRecord(doc);
    while (undo.canUndo()) undo.undo();
    expect(readRecord(doc).publications).toEqual(publications);
    expect(agendaItems(readRecord(doc).days).map(({ title }) => title)).not.toContain('Lamp');
  });

  test('frees its number neither here, nor after erasing, nor in a JSON file', () => {
    const doc = meeting();
    publish(doc);
    expect([withdrawVersion(doc, publish(doc)), names(doc)]).toEqual([true, ['1']]);
    const [erased, imported] = [copyOf(doc), new Y.Doc()];
    eraseDeletedText(erased, NOW);
    writeRecord(imported, throughJson(readRecord(doc)));
    for (const each of [doc, erased, imported]) {
      publish(each);
      expect(names(each)).toEqual(['1', '3']);
      expect(exported(readRecord(each), '3')).toContain('version 3');
    }
  });

  test('is refused for an earlier version and for an approved one', () => {
    const doc = meeting();
    const [first, second] = [publish(doc), publish(doc)];
    approveMinutes(doc, second, APPROVAL);
    expect([withdrawVersion(doc, first), withdrawVersion(doc, second)]).toEqual([false, false]);
    expect(names(doc)).toEqual(['1', '2']);
  });

  test('yields to an approval that a colleague recorded meanwhile', () => {
    const doc = meeting();
    const version = publish(doc);
    const other = copyOf(doc);
    withdrawVersion(doc, version);
    approveMinutes(other, version, APPROVAL);
    sync(doc, other);
    expect(latestPublished(readRecord(doc))?.approved?.name).toBe('1');
  });
});

describe('a published version', () => {
  test('keeps a pasted picture that was deleted since', () => {
    const doc = meeting();
    const file = {
      name: 'lamp.png',
      type: 'image/png',
      author: '',
      date: null,
      size: 3,
      sha256: 'e'.repeat(64),
    };
    attachPasted(doc, () => 'lamp', [file], FIRST.id);
    const picture = { type: 'image', attrs: { file: 'lamp', alt: '', width: null } } as RichBlock;
    writeRichText(itemText(doc, FIRST.id, 'minutes') as Y.XmlFragment, { type: 'doc', content: [picture] });
    publish(doc);
    const then = exported(readRecord(doc));
    write(doc, FIRST, 'No picture.');
    purgeDeletedText(doc);
    const today = readRecord(doc);
    expect(today.attachments.map(({ name }) => name)).not.toContain('lamp.png');
    expect(keptFiles(today).map(({ name }) => name)).toContain('lamp.png');
    expect(exported(today)).toBe(then);
  });

  test('D136: exports as it did after edits, a purge, a later version and a trip through JSON', () => {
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

  test('is amended by a new short name, unless its format has none', () => {
    const doc = meeting();
    const id = addPerson(doc, () => 'mia', { name: 'Mia Holt', kind: 'attendee' });
    const older = freeze({ format: 2, record: readRecord(doc), layout: {} });
    publish(doc);
    editPerson(doc, id, { shortName: 'Mimi' });
    const record = readRecord(doc);
    const publications = record.publications.map((each) => ({ ...each, frozen: older }));
    expect(latestPublished(record)?.isAmended).toBe(true);
    expect(latestPublished({ ...record, publications })?.isAmended).toBe(false);
    publish(doc);
    expect(latestPublished(readRecord(doc))?.isAmended).toBe(false);
    expect(exported(readRecord(doc), '2')).toContain('Mimi');
  });

  test('has a format number, and one of a later format asks for an update and stays in the file', () => {
    const doc = meeting();
    publish(doc);
    const record = readRecord(doc);
    expect(record.publications.map((each) => thaw(each)?.format)).toEqual([6]);
    const publications = record.publications.map((each) => ({
      ...each,
      frozen: freeze({ record, layout: {}, ...thaw(each), format: 7 }),
    }));
    expect(() => exported({ ...record, publications })).toThrow('publish.unreadable');
    expect(stored(throughJson(completeRecord({ ...record, publications })))).toBe(stored({ publications }));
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

  const LAMP = 'The lamp is new.';
  test.each<[string, readonly string[], readonly string[] | null]>([
    ['reworded in its item, which was renamed', [LAMP, 'Pay: up a tenth'], null],
    ['moved', [LAMP, CODE], [SALARY]],
    ['moved and split', [LAMP, CODE], ['The salary of the keeper', 'rises to 52,000 in May.']],
    ['moved and put in other words', [LAMP, CODE], ['Pay: up a tenth']],
    ['moved in part', [LAMP, 'The salary of the keeper rises.', CODE], ['By a tenth']],
    ['replaced by a hint', [LAMP, 'The salary of the keeper rises to an agreed sum.', CODE], ['52k']],
    ['moved into another language', [LAMP, CODE], ['灯台守の給料が上がる']],
  ])('leaves out a line that was %s and made confidential, also once that is deleted', (_, left, moved) => {
    for (const deletes of [false, true]) {
      const doc = meeting();
      publish(doc);
      const secret = moved ? SECOND : FIRST;
      write(doc, FIRST, ...left);
      if (moved) write(doc, SECOND, ...moved);
      editItem(doc, secret.id, { title: 'Staff', confidential: true });
      if (deletes) {
        removeItem(doc, secret.id);
        purgeDeletedText(doc);
      }
      const file = throughJson(completeRecord(readRecord(doc), true));
      for (const page of [exported(readRecord(doc)), exported(file)]) {
        expect(page).not.toContain('52,000');
        expect(page).toContain('marked confidential after this version');
        expect(page.includes(LAMP)).toBe(moved !== null);
      }
      if (deletes) expect(stored(file)).not.toContain('52,000');
    }
  });

  test('leaves out a line that was moved into a confidential item and deleted there', () => {
    const doc = meeting();
    write(doc, SECOND, 'Closed session');
    editItem(doc, SECOND.id, { confidential: true });
    publish(doc);
    write(doc, FIRST, LAMP, CODE);
    write(doc, SECOND, 'Closed session', SALARY);
    write(doc, SECOND, 'Closed session');
    expect(exported(readRecord(doc))).not.toContain('52,000');
    purgeDeletedText(doc);
    expect(exported(readRecord(doc))).not.toContain('52,000');
  });

  test('stays whole when it is corrected beside confidential items', () => {
    const doc = meeting();
    const gone = agendaItems(readRecord(doc).days).findLast(({ kind }) => kind === 'topic') as RecordItem;
    for (const { id } of [SECOND, gone]) editItem(doc, id, { confidential: true });
    write(doc, SECOND, 'The tenant is late.');
    removeItem(doc, gone.id);
    publish(doc);
    const then = exported(readRecord(doc));
    write(doc, FIRST, 'Nothing to report.');
    expect(exported(readRecord(doc))).toBe(then);
    write(doc, SECOND, 'The tenant is late.', 'He gets a letter.');
    write(doc, FIRST, 'The lamp is old.', 'The salary of the keeper', 'rises to 52,000.', CODE);
    for (const { id } of readRecord(doc).people) editPerson(doc, id, { name: 'Renamed' });
    expect(exported(readRecord(doc))).toBe(then);
  });

  /** SECOND became confidential after version 1. Then THIRD was deleted, and a public line reworded. */
  function tidied() {
    const doc = meeting();
    const guest = addPerson(doc, () => 'guest', { name: 'Ida Quill', kind: 'named' });
    const member = addPerson(doc, () => 'member', { name: 'Tom Reed', kind: 'attendee' });
    editItem(doc, THIRD.id, { title: 'Matters arising', confidential: false });
    write(doc, SECOND, OWED, TOLD);
    const picture = { type: 'image', attrs: { file: 'fence', alt: 'A fence', width: null } } as RichBlock;
    const content = [para('The fence was mended.'), picture];
    writeRichText(itemText(doc, THIRD.id, 'minutes') as Y.XmlFragment, { type: 'doc', content });
    publish(doc);
    editItem(doc, SECOND.id, { confidential: true });
    const then = exported(readRecord(doc));
    removeItem(doc, THIRD.id);
    write(doc, FIRST, 'We have replaced that light.', SALARY, CODE);
    return { doc, guest, member, then };
  }
  const [OWED, TOLD] = ['Smithers owes 31000.', 'Tom Reed will tell him under matters arising.'];

  test.each<[string, (state: ReturnType<typeof tidied>) => unknown]>([
    ['nothing', () => {}],
    [
      'the name of an outsider',
      ({ doc, guest }) => editPerson(doc, guest, { name: 'Dr Edith van der Post' }),
    ],
    ['a member whom it names', ({ doc, member }) => editPerson(doc, member, { name: 'Thomas Rush' })],
    ['a name', ({ doc }) => write(doc, SECOND, 'Smythe owes 31000.', TOLD)],
    ['a figure', ({ doc }) => write(doc, SECOND, 'Smithers owes 32000.', TOLD)],
    ['both', ({ doc }) => write(doc, SECOND, 'Smythe owes 32,000.', TOLD)],
    ['its title', ({ doc }) => editItem(doc, SECOND.id, { title: `${SECOND.title} (draft)` })],
  ])('loses only the item that became confidential when %s is corrected there', (_, correct) => {
    const state = tidied();
    correct(state);
    expect(exported(readRecord(state.doc))).toBe(state.then);
    removeItem(state.doc, SECOND.id);
    purgeDeletedText(state.doc);
    expect(exported(readRecord(state.doc))).toBe(state.then);
  });

  test('leaves out a deleted line whose figure a correction brings into a confidential item', () => {
    const { doc } = tidied();
    write(doc, FIRST, LAMP);
    write(doc, SECOND, 'Smithers owes 52,000.', TOLD);
    const page = exported(readRecord(doc));
    expect([page.includes('52,000'), page.includes(CODE)]).toEqual([false, true]);
  });

  test('shows a gap for what it leaves out on suspicion, and claims no mark for it', () => {
    const doc = meeting();
    editItem(doc, SECOND.id, { confidential: true });
    editItem(doc, THIRD.id, { title: 'Matters arising', confidential: false });
    write(doc, THIRD, 'The fence was mended.');
    publish(doc);
    const headings = (): number => exported(readRecord(doc)).split('<h3').length;
    const before = headings();
    removeItem(doc, THIRD.id);
    write(doc, SECOND, 'Something wholly new was said here.');
    const page = exported(readRecord(doc));
    expect(page).not.toMatch(/Matters arising|fence|marked confidential/);
    expect(page).toMatch(/as a precaution.*<h3.*\[…\]/s);
    expect(headings()).toBe(before);
  });

  test('tells the member what its copy leaves out, and what it prints that the public minutes have lost', async () => {
    const { doc } = tidied();
    const told = async (flags = '--minutes-version 1'): Promise<string> => {
      const command = readArguments(['convert', 'in.quorum', 'out.md', ...flags.split(' ')]);
      if (!command.ok || command.value.kind !== 'convert') throw new Error('Not read');
      const warnings: string[] = [];
      const source = { record: readRecord(doc), attachments: new Map() };
      await renderOutput(source, command.value, NOW, (warning) => warnings.push(warning));
      return warnings.join('\n');
    };
    expect(await told()).toMatch(/no longer have.*The lamp is new.*The fence was mended/s);
    expect(await told()).not.toMatch(/Smithers|52,000|may have moved/);
    expect(await told('--minutes-version working')).toBe('');
    write(doc, SECOND, OWED, TOLD, 'Something wholly new was said here.');
    expect(await told()).toMatch(/may have moved.*The lamp is new.*The fence was mended/s);
    editItem(doc, SECOND.id, { confidential: false });
    expect(await told()).not.toContain('may have moved');
  });

  test('loses what two people erased apart, and so does one that arrives later', () => {
    const one = meeting();
    publish(one);
    const [two, late] = [copyOf(one), copyOf(one)];
    publish(late);
    keepVersionsSettled(one, () => true);
    write(one, FIRST, 'The lamp is new.', CODE);
    write(two, FIRST, 'The lamp is new.', SALARY);
    eraseFromVersions(one, 'a', [SALARY]);
    eraseFromVersions(two, 'b', [CODE]);
    sync(one, two, late);
    for (const name of ['1', '2']) {
      expect(exported(readRecord(late), name)).not.toMatch(/52,000|8026/);
      expect(exported(readRecord(late), name)).toContain('Text was erased');
    }
    sync(one, two, late);
    expect(stored(readMeeting(late))).not.toMatch(/52,000|8026/);
    write(one, FIRST, 'The lamp is old.');
    expect(exported(readRecord(one), '2')).toContain('The lamp is new.');
  });

  test('leaves the same behind whichever secret was erased from it', () => {
    const leftOf = (pin: string): unknown => {
      const doc = meeting();
      write(doc, FIRST, 'The lamp is new.', pin);
      publishMinutes(doc, () => 'old', { at: NOW, by: '', ...publicationOf(readRecord(doc)) });
      publishMinutes(doc, () => 'one', freezeVersion(readRecord(doc), { by: '', options: OPTIONS }));
      write(doc, FIRST, 'The lamp is new.');
      write(doc, SECOND, pin);
      editItem(doc, SECOND.id, { confidential: true });
      removeItem(doc, SECOND.id);
      purgeDeletedText(doc);
      eraseFromVersions(doc, 'a', [pin], sealRecord(readRecord(doc)));
      eraseDeletedText(doc, NOW);
      return ['publications', 'erasedPassages'].map((root) => doc.getMap(root).toJSON());
    };
    expect(leftOf('8026')).toEqual(leftOf('1379'));
  });

  test('is checked, and repaired from the last good state', () => {
    const doc = meeting();
    const id = publish(doc);
    approveMinutes(doc, id, APPROVAL);
    const good = copyOf(doc);
    expect(checkDocument(doc)).toEqual([]);
    const junk = { number: 'one', frozen: 7, withheld: 'all', approval: true };
    for (const [field, value] of Object.entries(junk)) entityOf(doc, 'publications', id)?.set(field, value);
    expect(checkDocument(doc).map(({ field }) => field)).toEqual(Object.keys(junk));
    expect(repairDocument(doc, good)).toEqual([]);
    expect(exported(readRecord(doc))).toBe(exported(readRecord(good)));
    entityOf(doc, 'publications', id)?.set('frozen', 'x'.repeat(MAX_FROZEN));
    expect(checkDocument(doc)).toEqual([]);
  });
});

test('D137: approved minutes show an edit that syncs late as an amendment, until the approval is taken back', () => {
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

test('amendments that a copy cannot list have their row beside those that it lists', () => {
  const bold = { type: 'doc', content: [para(text('Tea', { type: 'bold' }))] } as const;
  for (const amend of [
    (doc: Y.Doc) => write(doc, SECOND, 'Closed session, amended'),
    (doc: Y.Doc) => writeRichText(itemText(doc, THIRD.id, 'minutes') as Y.XmlFragment, bold),
  ]) {
    const doc = meeting();
    editItem(doc, SECOND.id, { confidential: true });
    write(doc, THIRD, 'Tea');
    approveMinutes(doc, publish(doc), APPROVAL);
    write(doc, FIRST, 'The lamp is old.', SALARY, CODE);
    expect(renderMarkdown(readRecord(doc), OPTIONS)).not.toContain('does not show');
    amend(doc);
    expect(renderMarkdown(readRecord(doc), OPTIONS)).toMatch(/The lamp is old.*this copy does not show/s);
  }
});

test('a working copy names the next meeting as its version does, whatever becomes of the rule', () => {
  const doc = new Y.Doc();
  writeRecord(doc, { ...sampleRecord(), next: [] });
  editMeta(doc, { repeat: '2026-03-10/weekly/1' });
  approveMinutes(doc, publish(doc), APPROVAL);
  const next = (page: string) => /<h2 id="next-meetings">.*\n.*/.exec(page)?.[0];
  expect(next(exported(readRecord(doc)))).toContain('17 Mar');
  write(doc, FIRST, 'The lamp is old.');
  editMeta(doc, { repeat: '2026-03-10/weekly/4' });
  expect(next(renderWebPage(readRecord(doc), OPTIONS))).toBe(next(exported(readRecord(doc))));
});

test.each(['decisions', 'actions'] as const)('the %s of published minutes are no draft', (what) => {
  const doc = meeting();
  const options = defaultPublishOptions(what, NOW);
  const page = () => renderWebPage(readRecord(doc), options);
  const name = () => exportName('csv', readRecord(doc), options).split(', ').at(-1);
  expect(name()).toBe('draft.csv');
  const version = publish(doc);
  expect(name()).toBe('based on v1.csv');
  expect(page()).toContain('Minutes, based on version 1');
  approveMinutes(doc, version, APPROVAL);
  expect(page()).toContain('Minutes, based on approved version 1');
  write(doc, FIRST, 'The lamp is old.');
  expect(page()).toContain('Minutes, amended since approved version 1');
});

test('an erasure offers what only versions say, and leaves none of what was chosen in the document', () => {
  const doc = meeting();
  publish(doc);
  expect(passagesOnlyInVersions(readRecord(doc))).toEqual([]);
  write(doc, FIRST, 'The lamp is new.');
  expect(passagesOnlyInVersions(readRecord(doc))).toEqual([{ words: SALARY }, { words: CODE }]);
  const before = readMeeting(doc).publications[0]?.frozen ?? '';
  eraseFromVersions(doc, 'a', [CODE]);
  expect(eraseDeletedText(doc, NOW)).toBe(true);
  const bytes = Buffer.from(Y.encodeStateAsUpdate(doc));
  expect([bytes.includes(before), bytes.includes(CODE)]).toEqual([false, false]);
  expect(passagesOnlyInVersions(readRecord(doc))).toEqual([{ words: SALARY }]);
});

test('work on a task is no amendment, but rewording it is', () => {
  const doc = meeting();
  const task = (words: string, attrs = {}): void => {
    const line = {
      type: 'actionItem',
      attrs: { id: 'task', assignees: [], helpers: [], due: null, status: 'open', ...attrs },
      content: [para(words)],
    } as unknown as RichBlock;
    writeRichText(itemText(doc, FIRST.id, 'minutes') as Y.XmlFragment, { type: 'doc', content: [line] });
  };
  const isAmended = () => latestPublished(readRecord(doc))?.approved?.isAmended;
  task('Buy a lamp');
  approveMinutes(doc, publish(doc), APPROVAL);
  task('Buy a lamp', { status: 'done', due: '2027-04-01', assignees: [readRecord(doc).people[0]?.id] });
  expect(isAmended()).toBe(false);
  task('Buy two lamps');
  expect(isAmended()).toBe(true);
});

test('a version keeps its votes, and another count or other rules are amendments', () => {
  const doc = meeting();
  const vote = (yes: number): void => {
    const result = { ...NO_RESULT, count: { yes, no: 2, abstain: 1 } };
    const content = [motion('lamp', 'Buy a lamp', { result })];
    writeRichText(itemText(doc, FIRST.id, 'minutes') as Y.XmlFragment, { type: 'doc', content });
  };
  const isAmended = () => latestPublished(readRecord(doc))?.approved?.isAmended;
  vote(517);
  approveMinutes(doc, publish(doc), APPROVAL);
  vote(618);
  expect(exported(readRecord(doc))).toContain('517');
  expect(renderMarkdown(readRecord(doc), OPTIONS)).toMatch(/Motion M1 Buy a lamp: .*517.* → .*618/);
  vote(517);
  expect(isAmended()).toBe(false);
  editMeta(doc, { voting: USUAL_RULES });
  expect(isAmended()).toBe(true);
});

describe('quorum convert', () => {
  async function convert(record: MeetingRecord, args: string, attachments = new Map<string, Uint8Array>()) {
    const command = readArguments(['convert', 'in.quorum', ...args.split(' ')]);
    if (!command.ok || command.value.kind !== 'convert') throw new Error(JSON.stringify(command));
    const later = (NOW + 1e10) as Instant;
    const written = await renderOutput({ record, attachments }, command.value, later);
    if (!written.ok) throw new Error(written.error);
    return Buffer.from(written.value);
  }

  test('writes the version that stands, or the one that is asked for', async () => {
    const doc = meeting();
    publish(doc);
    const page = async (flags = '') => String(await convert(readRecord(doc), `out.html ${flags}`.trim()));
    const then = await page();
    expect(then).toBe(exported(readRecord(doc)));
    expect(await page('--minutes-version working')).not.toBe(then);
    write(doc, FIRST, 'The lamp is old.');
    expect(await page()).toContain('The lamp is old.');
    expect(await page('--minutes-version 1')).toBe(then);
    expect(await page('--minutes-version 1 --footer Lighthouse')).toContain('Lighthouse');
    await expect(page('--minutes-version 2')).rejects.toThrow('It takes 1, working.');
    const old = meeting();
    publishMinutes(old, () => 'old', { at: NOW, by: '', ...publicationOf(readRecord(old)) });
    await expect(convert(readRecord(old), 'out.md --minutes-version 1')).rejects.toThrow(
      'can’t be reproduced',
    );
  });

  test('writes a deleted confidential item of a version into a Quorum file only when asked', async () => {
    const doc = meeting();
    write(doc, FIRST, SALARY);
    for (const { id } of [FIRST, SECOND]) editItem(doc, id, { confidential: true });
    publish(doc);
    removeItem(doc, FIRST.id);
    const versions = async (args: string): Promise<string> => {
      const read = readBundle(await convert(readRecord(doc), args));
      return read.ok ? stored(read.value.record) : '';
    };
    expect(await versions('out.quorum')).not.toContain('52,000');
    expect(await versions('out.quorum --deleted-text')).toContain('52,000');
    await expect(versions('out.pdf --deleted-text')).rejects.toThrow('is for json and quorum');
  });

  test('keeps a version’s logo through a Quorum file', async () => {
    const png =
      'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==';
    const bytes = new Uint8Array(Buffer.from(png, 'base64'));
    const sha256 = createHash('sha256').update(bytes).digest('hex');
    const logo = {
      id: 'logo',
      name: 'logo.png',
      type: 'image/png',
      size: bytes.length,
      sha256,
    } as Attachment;
    const doc = meeting();
    publishMinutes(doc, () => 'one', freezeVersion(readRecord(doc), { by: '', options: OPTIONS, logo }));
    const read = readBundle(await convert(readRecord(doc), 'out.quorum', new Map([[sha256, bytes]])));
    if (!read.ok) throw new Error(JSON.stringify(read.error));
    const { record, attachments } = read.value;
    expect(String(await convert(record, 'out.html', new Map(attachments)))).toContain(png);
  });
});
