// What Quorum only suspects, it asks. These tests answer on real documents, and read what then leaves.

import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import * as Y from 'yjs';
import { changesMinutes } from '../../../renderer/session/library/lock.ts';
import { writeVersionAnswers } from '../../../shared/doc/answers.ts';
import { answerDoubt } from '../../../shared/doc/commands/answer-doubt.ts';
import { removeAttachment } from '../../../shared/doc/commands/attachments.ts';
import { editItem } from '../../../shared/doc/commands/items.ts';
import { publishMinutes } from '../../../shared/doc/commands/publish.ts';
import { readRecord, writeWithAnswers } from '../../../shared/doc/record.ts';
import { readRegister } from '../../../shared/doc/series/read-register.ts';
import { itemText, writeRichText } from '../../../shared/doc/texts.ts';
import { withholdClosedLines } from '../../../shared/doc/versions/withheld.ts';
import { linesIn } from '../../../shared/domain/doubts/lines.ts';
import { disclosureTest } from '../../../shared/domain/files/confidential-quotes.ts';
import type { ItemId } from '../../../shared/domain/ids.ts';
import type { Attachment, JoinWay, MeetingRecord, RecordItem } from '../../../shared/domain/meeting.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import { versionsOf } from '../../../shared/domain/versions/versions.ts';
import { quoteDoubts } from '../../../shared/publish/doubts/screen-meeting.ts';
import { printedNotes } from '../../../shared/publish/gate/records.ts';
import { redactLines } from '../../../shared/publish/gate/rows.ts';
import { defaultPublishOptions, type PublishOptions } from '../../../shared/publish/publish-options.ts';
import { latestPublished } from '../../../shared/publish/published.ts';
import { doubtsIn, redact } from '../../../shared/publish/redact.ts';
import { renderMarkdown } from '../../../shared/publish/render-markdown.ts';
import { freezeVersion } from '../../../shared/publish/versions/freeze-version.ts';
import { openVersion, withAnswer } from '../../../shared/publish/versions/open-version.ts';
import { writeMeetingJson } from '../../../shared/publish/write-meeting-json.ts';
import type { RichBlock } from '../../../shared/text/rich-text.ts';
import { fork, meet, newId, present } from '../doc/peers.ts';
import { splice } from '../text/edit.ts';
import { minuted, reopen } from './export-samples.ts';
import {
  action,
  bullets,
  day,
  decision,
  doc,
  emptyRecord,
  item,
  link,
  NOW,
  para,
  point,
  text,
} from './sample-record.ts';
import { docOf, FIRST, weeklySeries } from './sample-series.ts';

const MINUTES = defaultPublishOptions('minutes', NOW);
const ONE = 'one' as ItemId;
const SHED = 'The access code is 4471 for the bike shed';
const PLUMBER = 'phone the plumber on +44 20 7946 0123, code 4471';
const TOM = 'Tom sent his apologies as his mother has died';

const withItems = (...items: RecordItem[]): MeetingRecord =>
  emptyRecord({ days: [day('d', '2026-03-10', items)] });
const minutesOf = (held: Y.Doc, id = ONE) => present(itemText(held, id, 'minutes'));
const wordsOf = (record: MeetingRecord, options: Partial<PublishOptions> = {}): string =>
  linesIn(redact(record, { ...MINUTES, ...options }).record)
    .map((line) => line.text)
    .join('\n');
const printed = (held: Y.Doc, options?: Partial<PublishOptions>): string =>
  wordsOf(readRecord(held), options);
const answers = (held: Y.Doc) => doubtsIn(readRecord(held), MINUTES).map(({ print }) => print);

function answerAll(held: Y.Doc, print: boolean, options = MINUTES): void {
  for (const doubt of doubtsIn(readRecord(held), options)) expect(answerDoubt(held, doubt, print)).toBe(true);
}

function publish(held: Y.Doc): void {
  publishMinutes(held, newId, freezeVersion(readRecord(held), { by: 'Ada', options: MINUTES }));
}

function versionOf(today: MeetingRecord): MeetingRecord {
  const opened = openVersion(today, present(versionsOf(today.publications)[0]));
  return present(opened.ok ? opened.value.record : null);
}

function answerVersion(held: Y.Doc, print: boolean): void {
  const today = readRecord(held);
  const [version, doubt] = [present(today.publications[0]), present(doubtsIn(versionOf(today), MINUTES)[0])];
  writeVersionAnswers(held, version.id, withAnswer(today, version, doubt, print));
}

describe.each([
  [SHED, 'The access code is […] for the bike shed', '1 passage'],
  [PLUMBER, 'phone the plumber on […], code […]', '2 passages'],
  [TOM, 'Tom sent his apologies […]', '1 passage'],
])('the line "%s"', (line, cut, count) => {
  test('is one doubt, and is cut and counted until its answer is Print', () => {
    const held = docOf(minuted(para(line)));
    expect(doubtsIn(readRecord(held), MINUTES)).toMatchObject([{ line, owner: ONE, print: null }]);
    for (const print of [false, true, false]) {
      expect(redact(readRecord(held), MINUTES).leftOut).toEqual(answers(held)[0] ? [] : [count]);
      answerAll(held, print);
      expect(answers(held)).toEqual([print]);
      expect(printed(held)).toContain(print ? line : cut);
    }
  });

  test('keeps its answer in a JSON file, and in the meeting that is made from that', () => {
    const held = docOf(minuted(para('First'), para(line)));
    answerAll(held, true);
    const { record } = reopen('a.json', new TextEncoder().encode(writeMeetingJson(readRecord(held))));
    const imported = new Y.Doc();
    writeWithAnswers(imported, record);
    expect([wordsOf(record), printed(imported)]).toEqual([
      expect.stringContaining(line),
      expect.stringContaining(line),
    ]);
  });
});

test('a repeat of a stored way to join and a call link are left out unasked', () => {
  const way = {
    id: 'w',
    kind: 'phone',
    label: '',
    value: '+44 20 7946 0123, code 4471',
    details: '',
  } as JoinWay;
  const record = {
    ...minuted(para(PLUMBER), para('See https://zoom.us/j/81112223334?pwd=x7Qp2k')),
    logistics: [way],
  };
  expect(doubtsIn(record, MINUTES)).toEqual([]);
  expect(wordsOf(record)).not.toMatch(/4471|8111|x7Q/);
});

test('nothing is asked about a confidential item, or about a part that the copy lacks', () => {
  const record = withItems(
    item('a', { prep: doc(para(TOM)) }),
    item('b', { confidential: true, minutes: doc(para(SHED)) }),
  );
  expect(doubtsIn(record, MINUTES).map(({ line }) => line)).toEqual([TOM]);
  expect(doubtsIn(record, { ...MINUTES, preparation: false })).toEqual([]);
  expect(redact(record, { ...MINUTES, preparation: false }).passagesLeftOut).toBe(0);
});

test('a switch prints the open doubts of its kind, but not what somebody chose to leave out', () => {
  const held = docOf(minuted(para(SHED)));
  expect(printed(held, { dialIn: true })).toContain(SHED);
  answerAll(held, false);
  expect(printed(held, { dialIn: true })).not.toContain('4471');
});

test('an answer holds no words, amends nothing and passes the lock', () => {
  const held = docOf(minuted(para(SHED)));
  publish(held);
  const [doubt, before] = [present(doubtsIn(readRecord(held), MINUTES)[0]), Y.encodeStateVector(held)];
  expect(changesMinutes(held, (copy) => answerDoubt(copy, doubt, true))).toBe(false);
  answerDoubt(held, doubt, true);
  expect(Buffer.from(Y.encodeStateAsUpdate(held, before)).toString()).not.toMatch(/4471|shed/);
  expect(latestPublished(readRecord(held))?.isAmended).toBe(false);
});

test('Print survives an edit beside its words, and lapses when they change', () => {
  const held = docOf(minuted(para(SHED)));
  answerAll(held, true);
  splice(minutesOf(held), 0, 0, 3, 'Our new');
  expect(answers(held)).toEqual([true]);
  splice(minutesOf(held), 0, 'Our new access code is 44'.length, 1, '9');
  expect(answers(held)).toEqual([null]);
});

test('Leave out holds when the words around it no longer raise a doubt', () => {
  const held = docOf(minuted(para(SHED)));
  answerAll(held, false);
  splice(minutesOf(held), 0, 'The '.length, 'access code'.length, 'number');
  expect(printed(held)).toContain('The number is […] for the bike shed');
});

test('of two answers that were given apart, Leave out wins on both devices', () => {
  const ana = docOf(minuted(para(SHED)));
  const ben = fork(ana);
  answerAll(ana, true);
  answerAll(ben, false);
  meet(ana, ben);
  expect([answers(ana), answers(ben)]).toEqual([[false], [false]]);
});

describe('a title that says "confidential"', () => {
  const staffing = () =>
    docOf(
      withItems(item('one', { title: 'Staffing (confidential)', minutes: doc(action('a', 'Dismiss Kim')) })),
    );
  const listed = (held: Y.Doc) => {
    const of = readRegister(FIRST, held);
    return redactLines(
      of.actions.map((line) => ({ ...line, of })),
      [of],
    ).length;
  };

  test('keeps the whole item out of a draft, of paper and of lists until it is answered', () => {
    const held = staffing();
    expect(printed(held) + JSON.stringify(printedNotes(readRecord(held), new Map()))).not.toMatch(
      /Staffing|Kim/,
    );
    expect(listed(held)).toBe(0);
    answerAll(held, true);
    expect([printed(held), listed(held)]).toEqual([expect.stringMatching(/Staffing.*Kim/s), 1]);
    editItem(held, ONE, { title: 'Pay (confidential)' });
    expect(answers(held)).toEqual([null]);
  });

  test('marks the item if the answer is Leave out', () => {
    const held = staffing();
    answerAll(held, false);
    expect([agendaItems(readRecord(held).days)[0]?.confidential, answers(held)]).toEqual([true, []]);
  });
});

test('a quotation that was left out stays out once its transcript is gone, also in a version', () => {
  const said = 'His contract ends in March and nobody on the board wants to renew it.';
  const file = {
    ...{ id: 'file', name: 'call.vtt', label: '', author: '', date: null, type: '', item: null },
    ...{ size: 1, sha256: 'a'.repeat(64), transcript: true, confidential: true },
  } as Attachment;
  const held = docOf({ ...minuted(para(said), para('Two nets are torn.')), attachments: [file] });
  const cues = new Map([[file.sha256, [{ start: 0, speaker: '', text: said }]]]);
  publish(held);
  expect(quoteDoubts(readRecord(held), file, cues)).toMatchObject([{ line: said, print: null }]);
  answerAll(held, false, { ...MINUTES, discloses: disclosureTest(readRecord(held), cues) });
  removeAttachment(held, file.id);
  for (const words of [printed(held), wordsOf(versionOf(readRecord(held)))])
    expect([words.includes('contract'), words.includes('Two nets')]).toEqual([false, true]);
});

test('a later review and a list honour the answer of the meeting that owns an action item', () => {
  const first = docOf(minuted(action('a', PLUMBER)));
  const series = weeklySeries(first);
  const [id, next] = series.open('2026-03-17');
  editItem(next, ONE, { title: 'News' });
  const row = () => redactLines(readRegister(FIRST, first).actions, [readRegister(FIRST, first)])[0]?.text;
  expect(doubtsIn(series.exported(id), MINUTES)).toMatchObject([{ line: PLUMBER, owner: 'a', print: null }]);
  expect(wordsOf(series.exported(id)) + row()).not.toContain('4471');
  answerAll(first, true);
  expect([wordsOf(series.exported(id)), row()]).toEqual([expect.stringContaining(PLUMBER), PLUMBER]);
});

test('a later review omits the action items under a title that says "confidential", until the answer is Print', () => {
  const first = docOf(minuted(action('a', 'Warn Kim')));
  const series = weeklySeries(first);
  const [id, next] = series.open('2026-03-17');
  editItem(next, ONE, { title: 'News' });
  editItem(first, ONE, { title: 'Staffing (confidential)' });
  expect(wordsOf(series.exported(id))).not.toMatch(/Kim|Staffing/);
  answerAll(first, true);
  expect(wordsOf(series.exported(id))).toContain('Warn Kim');
});

describe('a published version', () => {
  test('keeps the answers that it was made with, and can be given others of its own', () => {
    const held = docOf(minuted(para(SHED)));
    answerAll(held, true);
    publish(held);
    answerAll(held, false);
    expect(wordsOf(versionOf(readRecord(held)))).toContain(SHED);
    answerVersion(held, false);
    expect(wordsOf(versionOf(readRecord(held)))).not.toContain('4471');
  });

  test('asks about a line that has moved into a closed session, and counts it, but not about a reworded one', () => {
    const held = docOf(minuted(para('The saw was repaired.'), para('We buy a van.')));
    publish(held);
    writeRichText(minutesOf(held), doc(para('A vehicle is purchased.')));
    withholdClosedLines(held, docOf(minuted(para('Pay was discussed. The saw was repaired.'))));
    const version = versionOf(readRecord(held));
    expect(doubtsIn(version, MINUTES)).toMatchObject([{ kind: 'moved', line: 'The saw was repaired.' }]);
    expect([wordsOf(version).includes('saw'), redact(version, MINUTES).passagesLeftOut]).toEqual([false, 1]);
  });

  test('asks about a line that may have moved, and Print restores it', () => {
    const secret = item('two', { confidential: true, minutes: doc(para('Pay was discussed.')) });
    const held = docOf(
      withItems(item('one', { minutes: doc(decision('d1', 'We buy a green van')) }), secret),
    );
    publish(held);
    writeRichText(minutesOf(held), doc(decision('d1', 'Purchase of one vehicle agreed')));
    writeRichText(
      minutesOf(held, secret.id),
      doc(para('Pay was discussed.'), para('Kim asked for leave in May.')),
    );
    expect(doubtsIn(versionOf(readRecord(held)), MINUTES)).toMatchObject([
      { kind: 'moved', line: 'We buy a green van', print: null },
    ]);
    expect(wordsOf(versionOf(readRecord(held)))).not.toContain('green van');
    answerVersion(held, true);
    const page = renderMarkdown(versionOf(readRecord(held)), MINUTES);
    expect(page).toContain('We buy a green van');
    expect(page).not.toMatch(/precaution|Kim/);
  });
});

test('with every doubt answered Print, a document has every word of its public items', () => {
  const phrase = fc.constantFrom(
    ...[
      SHED,
      PLUMBER,
      TOM,
      'Password: banana',
      'Apologies: Dina Fox (ill), Tom Hall - away',
      'Apologies:',
      'Eva Roth (rehab)',
    ],
    ...[
      'Dial-in: +1 408 555 0177',
      'Meeting ID: 312 456 789 012',
      'Zoom 811 1222 3334, pw tulip777',
      'Ann typed tulip777',
    ],
    ...[
      'Mia Holt was absent because of a funeral',
      'The roof leaks',
      'sip:board@example.org',
      'Staffing (confidential)',
    ],
  );
  const line = fc
    .tuple(fc.array(phrase, { minLength: 1, maxLength: 3 }), fc.constantFrom('. ', ' ', '; '))
    .map(([all, glue]) => all.join(glue));
  let count = 0;
  const block = fc.tuple(line, fc.nat(5), fc.nat(30)).map(([words, shape, at]): RichBlock => {
    const [head, tail] = [words.slice(0, at + 1), `${words.slice(at + 1)}.`];
    count += 1;
    return present(
      [
        para(words),
        para(text(head, { type: 'bold' }), text(tail, link('https://example.org/a'))),
        para(head, { type: 'hardBreak' }, tail),
        bullets(point(words)),
        action(`a${count}`, words),
        decision(`d${count}`, words),
      ][shape],
    );
  });
  const blocks = fc.array(block, { minLength: 1, maxLength: 4 });
  const entry = fc.tuple(phrase, blocks, blocks);
  fc.assert(
    fc.property(fc.array(entry, { minLength: 1, maxLength: 2 }), blocks, (entries, overview) => {
      const items = entries.map(([title, prep, minutes], i) =>
        item(`i${i}`, { title, prep: doc(...prep), minutes: doc(...minutes) }),
      );
      const held = docOf({ ...withItems(...items), overview: doc(...overview) });
      // An item that its title kept out may have doubts of its own.
      for (const _ of ['titles', 'their items']) answerAll(held, true);
      publish(held);
      const today = readRecord(held);
      const whole = { ...MINUTES, dialIn: true, absenceReasons: true, confidential: true };
      for (const record of [today, versionOf(today)]) {
        expect(renderMarkdown(record, MINUTES)).toBe(renderMarkdown(record, whole));
        expect(wordsOf(record).split('\n')).toEqual(
          expect.arrayContaining(
            linesIn([today.overview, today.days]).flatMap(({ text }) => text.split('\n')),
          ),
        );
      }
    }),
    { seed: Number(process.env.QUORUM_SEED ?? 1), numRuns: 25 },
  );
});
