// Three people add, move and delete action items, and send the minutes now and then. Judged by what each mail said.

import * as prng from 'lib0/prng';
import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { editDay } from '../../shared/doc/commands/days.ts';
import { addItem, moveItem, removeItem } from '../../shared/doc/commands/items.ts';
import { publishMinutes } from '../../shared/doc/commands/publish.ts';
import { copyMeeting } from '../../shared/doc/copy-meeting.ts';
import { readRecord } from '../../shared/doc/record.ts';
import { fixNumbers } from '../../shared/doc/sent-numbers.ts';
import { readRegister } from '../../shared/doc/series/read-register.ts';
import { itemText } from '../../shared/doc/texts.ts';
import { createUndoManager } from '../../shared/doc/undo.ts';
import type { DayId, ItemId, MeetingId } from '../../shared/domain/ids.ts';
import { agendaItems } from '../../shared/domain/plan/find-item.ts';
import { referenceOf } from '../../shared/domain/registers/references.ts';
import { numbersOfLines } from '../../shared/domain/registers/registers.ts';
import { tasksOf } from '../../shared/domain/registers/tasks.ts';
import type { Instant } from '../../shared/domain/time.ts';
import { summarize } from '../../shared/publish/mail/summary.ts';
import { defaultPublishOptions } from '../../shared/publish/publish-options.ts';
import { publicationOf, sealRecord } from '../../shared/publish/published.ts';
import { redact } from '../../shared/publish/redact.ts';
import { writeMeetingJson } from '../../shared/publish/write-meeting-json.ts';
import { date, fork, meet, newId, present } from '../shared/doc/peers.ts';
import { reopen } from '../shared/publish/export-samples.ts';
import { action, day, emptyRecord, item, NOW } from '../shared/publish/sample-record.ts';
import { docOf } from '../shared/publish/sample-series.ts';
import { addBlocks } from '../shared/text/edit.ts';

const SEED = Number(process.env.QUORUM_SEED ?? 1);

const start = (): Y.Doc => docOf(emptyRecord({ days: [day('d', '2026-02-02', [item('one'), item('two')])] }));
const write = (doc: Y.Doc, into: string, name: string): void =>
  addBlocks(present(itemText(doc, into as ItemId, 'minutes')), action(name, name));

/** By task, the number that a mail gives it. */
function mailOf(doc: Y.Doc): Record<string, string> {
  const { text } = summarize(redact(readRecord(doc), defaultPublishOptions('actions', NOW)));
  return Object.fromEntries(
    [...text.matchAll(/^- (A\w+) (\w+)$/gm)].map(([, number, task]) => [task, number]),
  );
}

function send(doc: Y.Doc, at: number): Record<string, string> {
  const record = readRecord(doc);
  const mail = mailOf(doc);
  fixNumbers(doc, numbersOfLines(record), record.days[0]?.date ?? null, at as Instant);
  expect(sealRecord(readRecord(doc))).toBe(sealRecord(record));
  return mail;
}

test('D133: a number that was sent changes only where two mails that were sent apart disagree', () => {
  const seen = { kept: 0, suffixes: 0 };
  for (let seed = SEED; seed < SEED + 30; seed += 1) {
    const random = prng.create(seed);
    const first = start();
    const docs = [first, fork(first), fork(first)];
    const isApart = seed % 2 === 0;
    const sent: (readonly [task: string, number: string])[] = [];
    for (let step = 0; step < 40; step += 1) {
      const doc = prng.oneOf(random, docs);
      const { days } = readRecord(doc);
      const block = present(days[0]?.blocks[0]).id;
      const items = [...agendaItems(days)];
      const any = items.length > 0 ? prng.oneOf(random, items).id : null;
      const roll = prng.uint32(random, 0, 9);
      if (!any || roll === 0) addItem(doc, newId, block, {}, 0);
      else if (roll < 5) write(doc, any, `t${step}`);
      else if (roll === 5) moveItem(doc, any, { block });
      else if (roll === 6) removeItem(doc, any);
      else if (roll === 7) meet(doc, prng.oneOf(random, docs));
      else {
        if (!isApart) meet(...docs);
        // Clocks disagree.
        sent.push(...Object.entries(send(doc, prng.uint32(random, 1, 1000))));
        if (roll === 9) publishMinutes(doc, newId, { at: NOW, by: '', ...publicationOf(readRecord(doc)) });
      }
    }
    meet(...docs);
    const now = mailOf(first);
    for (const doc of docs) expect(mailOf(doc), `seed ${seed}`).toEqual(now);
    expect(new Set(Object.values(now)).size, `seed ${seed}`).toBe(Object.keys(now).length);
    for (const [task, number] of Object.entries(now)) {
      const said = sent.filter(([each]) => each === task).map(([, each]) => each);
      const hasRival = sent.some(([other, each]) => other !== task && said.includes(each));
      if (!isApart) expect(hasRival || new Set(said).size > 1, `seed ${seed}`).toBe(false);
      if (said.length === 0)
        expect(
          sent.map(([, each]) => each),
          `seed ${seed}`,
        ).not.toContain(number);
      else if (!hasRival) expect(said, `seed ${seed}`).toContain(number);
      else expect(said.map((each) => each.replace(/[a-z]+$/, ''))).toContain(number.replace(/[a-z]+$/, ''));
      seen.kept += Number(said.includes(number));
      seen.suffixes += Number(/[a-z]$/.test(number));
    }
  }
  expect(seen.kept).toBeGreaterThan(50);
  expect(seen.suffixes).toBeGreaterThan(0);
});

test('the later of two gets a suffix, which stays once it is sent; what a release published comes first', () => {
  const ana = start();
  const [ben, cem, old] = [fork(ana), fork(ana), fork(ana)];
  for (const [doc, name, at] of [
    [ana, 'ana', 1],
    [cem, 'cem', 2],
    [ben, 'ben', 3],
  ] as const) {
    write(doc, 'one', name);
    expect(send(doc, at)).toEqual({ [name]: 'A1' });
  }
  meet(ana, ben);
  expect(send(ben, 4)).toEqual({ ana: 'A1', ben: 'A1b' });
  meet(ana, ben, cem);
  expect(send(cem, 5)).toEqual({ ana: 'A1', ben: 'A1b', cem: 'A1c' });
  write(old, 'two', 'old');
  publishMinutes(old, newId, { at: NOW, by: '', ...publicationOf(readRecord(old)) });
  meet(cem, old);
  expect(mailOf(old)).toEqual({ old: 'A1', ana: 'A1d', ben: 'A1b', cem: 'A1c' });
});

test('a reference outlasts undo, a new date and a file; a copy starts anew', () => {
  const doc = start();
  const undo = createUndoManager(doc);
  write(doc, 'two', 'sent');
  send(doc, 1);
  undo.undo();
  write(doc, 'one', 'later');
  editDay(doc, 'd' as DayId, { date: date('2026-02-03') });
  const references = (of: Y.Doc) =>
    tasksOf([readRegister('m' as MeetingId, of)]).map((task) =>
      referenceOf(task, 'en-GB', date('2026-03-01')),
    );
  expect(references(doc)).toEqual(['3 Feb A2', '2 Feb A1']);
  const file = reopen('a.json', new TextEncoder().encode(writeMeetingJson(readRecord(doc))));
  expect(references(docOf(file.record))).toEqual(['3 Feb A2', '2 Feb A1']);
  const copy = new Y.Doc();
  copyMeeting(doc, copy, NOW);
  expect(references(copy)).toEqual(['3 Feb A1', '3 Feb A2']);
});
