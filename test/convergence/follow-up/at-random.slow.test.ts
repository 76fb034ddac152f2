// Three editors and a guest of week 1 follow up action items for four weeks, apart and with wrong clocks. A list of who did
// what, and of what each had received by then, says what every week prints.

import { bool, create, int32, oneOf } from 'lib0/prng';
import { expect, test } from 'vitest';
import { editItem } from '../../../shared/doc/commands/items.ts';
import { readUpdates, writeUpdates } from '../../../shared/doc/follow-up/updates.ts';
import { readRecord } from '../../../shared/doc/record.ts';
import type { ItemId, PersonId } from '../../../shared/domain/ids.ts';
import { REVIEW_ID } from '../../../shared/domain/series/standing.ts';
import { thaw } from '../../../shared/domain/versions/frozen.ts';
import { versionsOf } from '../../../shared/domain/versions/versions.ts';
import { latestPublished } from '../../../shared/publish/published.ts';
import { renderMarkdown } from '../../../shared/publish/render-markdown.ts';
import { openVersion } from '../../../shared/publish/versions/open-version.ts';
import { present } from '../../shared/doc/peers.ts';
import { Device, dateOf, LIST, MINUTES, TASKS, timeOf } from './device.ts';

interface Act {
  readonly by: Device;
  readonly task: string;
  readonly kind: 'done' | 'due' | 'assign' | 'note';
  value: string;
  /** The document that it travels with. */
  readonly stored: number;
  /** The week that prints it. An act from between meetings gets one when a review sees it. */
  week: number;
  readonly at: number;
  readonly knew: ReadonlySet<Act>;
}

const FIRST_SEED = Number(process.env.QUORUM_SEED ?? 1);
const SEEDS = Array.from({ length: Number(process.env.QUORUM_MEETINGS ?? 6) }, (_, i) => FIRST_SEED + i);
const WEEKS = [2, 3, 4];
const wordsIn = (text: string): string[] => (text.match(/ZZ\d+x/g) ?? []).sort();

/** The dates that may stand: the latest week's, its review's first, and none that a writer knowingly changed. */
function dueAfter(acts: readonly Act[]): readonly (string | null)[] {
  const dates = acts.filter(({ kind }) => kind === 'due');
  const left = dates.filter((act) => !dates.some(({ knew }) => knew.has(act)));
  const place = ({ week, stored }: Act) => 2 * week + Number(stored > 1);
  return left.length === 0
    ? [null]
    : left.filter((act) => place(act) === Math.max(...left.map(place))).map(({ value }) => value);
}

test.each(SEEDS)('each week prints what was done in it, and the guest gets none of it (seed %i)', (seed) => {
  const random = create(seed);
  const [editors, guest] = [['Ann', 'Ben', 'Cy'].map((name) => new Device(name)), new Device('Gus', [1])];
  const all = [...editors, guest];
  for (const [i, { docs }] of all.entries())
    for (const doc of docs.values()) doc.clientID = 4 * int32(random, 1, 999) + i;
  const received = new Map(all.map((each) => [each, new Set<Act>()]));
  const known = (device: Device) => present(received.get(device));
  const acts: Act[] = [];
  const secret = new Set<string | number>();
  const ofGuest = new Set<string>();
  const agreed = readRecord(guest.doc(1)).days[0]?.blocks[0]?.items.map(({ minutes }) => minutes);
  let count = 0;

  function newWord(by: Device): string {
    const word = `ZZ${++count}x`;
    if (by === guest) ofGuest.add(word);
    return word;
  }

  function sync(one: Device, other: Device, weeks: readonly number[]): void {
    const shared = weeks.filter((week) => one.docs.has(week) && other.docs.has(week));
    one.sync(other, shared);
    for (const act of [...known(one), ...known(other)])
      if (shared.includes(act.stored)) for (const each of [one, other]) known(each).add(act);
  }

  function act(by: Device, week: number): void {
    const listed =
      week === LIST
        ? TASKS.map(by.task)
        : by.review(week).map(({ id, reviewed }) => ({ id, ...reviewed.left }));
    if (listed.length === 0) return;
    const { id: task, status, assignees } = oneOf(random, listed);
    const kind = oneOf<Act['kind']>(random, ['note', 'note', 'note', 'due', 'due', 'due', 'assign', 'done']);
    if (kind === 'done' && status === 'done') return;
    const value =
      kind === 'note' ? newWord(by) : kind === 'due' ? dateOf(timeOf(9, ++count)) : `Person${++count}`;
    // A name on a confidential action item stays out of the reviewing meeting, whose guests must not get it.
    const isKeptOut = kind === 'assign' && by.task(task).confidential;
    const stored = by === guest ? 1 : isKeptOut ? LIST : week;
    const others = () => [...by.docs.keys()].filter((each) => each !== stored).map(by.bytes);
    const before = others();
    if (kind === 'note')
      week === LIST ? by.addNote(task, value) : by.editNote(week, task, (lines) => [...lines, value]);
    else if (kind === 'assign') {
      const newcomer = { id: value as PersonId, name: value, email: '' };
      by.change(week, task, { patch: { assignees: [...assignees, newcomer.id] }, newcomer });
    } else by.change(week, task, { patch: kind === 'done' ? { status: 'done' } : { due: value as never } });
    expect(others()).toEqual(before);
    const made = {
      by,
      task,
      kind,
      value,
      stored,
      week: week || Infinity,
      at: by.now,
      knew: new Set(known(by)),
    };
    acts.push(made);
    known(by).add(made);
  }

  /** Corrects or deletes a note of one's own, in whichever week. */
  function correct(by: Device): void {
    const notes = acts.filter((each) => each.by === by && each.kind === 'note' && each.value);
    if (notes.length === 0) return;
    const [note, to] = [oneOf(random, notes), bool(random) ? newWord(by) : ''];
    if (note.stored > 1)
      by.editNote(note.stored, note.task, (lines) =>
        lines.map((line) => line.replace(note.value, to)).filter(Boolean),
      );
    else {
      const old = present(readUpdates(by.doc(note.stored)).find((each) => each.to === note.value));
      writeUpdates(by.doc(note.stored), { remove: [old], add: to ? [{ ...old, field: 'note', to }] : [] });
    }
    note.value = to;
  }

  function play(week: number, isMeeting: boolean): void {
    for (let step = 0; step < 14; step += 1) {
      const [by, choice] = [oneOf(random, isMeeting ? editors : all), int32(random, 0, 39)];
      by.now = timeOf(week, int32(random, -20, 20));
      if (choice < 20) act(by, isMeeting ? week : LIST);
      else if (choice < 24) correct(by);
      else if (choice < 36 || by === guest)
        sync(
          by,
          oneOf(random, all),
          [LIST, 1, ...WEEKS].filter(() => int32(random, 0, 3) > 0),
        );
      else if (choice < 39) by.publish(int32(random, 1, week - 1));
      else if (isMeeting) editItem(by.doc(week), REVIEW_ID, { confidential: secret.add(week).has(week) });
      else editItem(by.doc(1), 'staff' as ItemId, { confidential: secret.add('hire').has('hire') });
    }
  }

  /** By week, what its chair had not received of the action items that she reviewed. Those minutes stay without it. */
  const missed = new Map<number, readonly Act[]>();
  for (const week of WEEKS) {
    play(week, false);
    const chair = oneOf(random, editors);
    chair.press(week, 'start');
    for (const each of known(chair)) each.week = Math.min(each.week, week);
    play(week, true);
    chair.press(week, 'end');
    for (const each of known(chair)) if (each.at <= timeOf(week)) each.week = Math.min(each.week, week);
    const listed: readonly string[] = chair.review(week).map(({ id }) => id);
    missed.set(
      week,
      acts.filter((each) => each.week < week && listed.includes(each.task) && !known(chair).has(each)),
    );
  }
  for (const one of all) for (const other of all) sync(one, other, [LIST, 1, ...WEEKS]);

  const reader = oneOf(random, editors);
  for (const week of WEEKS) {
    const record = reader.exported(week);
    for (const each of editors) expect(each.exported(week).review).toEqual(record.review);
    for (const id of TASKS) {
      const until = acts.filter(
        (each) => each.task === id && each.week <= week && !missed.get(week)?.includes(each),
      );
      const isDone = until.some(({ kind }) => kind === 'done');
      const task = record.review?.tasks.find((each) => each.id === id);
      if (!task) {
        expect([isDone, until.filter((each) => each.week === week && each.value)]).toEqual([true, []]);
        continue;
      }

      expect(task.status, `${id} in week ${week}`).toBe(isDone ? 'done' : 'open');
      expect(dueAfter(until), `${id} in week ${week}`).toContain(task.due);
      const assigned = until.flatMap(({ kind, value }) => (kind === 'assign' ? value : []));
      expect(task.assignees.map(({ name }) => name).sort()).toEqual(['Marco', ...assigned].sort());
    }
    const notes = acts.filter((each) => each.kind === 'note' && each.week === week);
    const wordsOf = (some: readonly Act[]) => wordsIn(some.map(({ value }) => value).join());
    const open = secret.has(week) ? [] : notes.filter(({ task }) => !secret.has(task));
    expect(wordsIn(reader.printed(week, { confidential: true }))).toEqual(wordsOf(notes));
    expect(wordsIn(reader.printed(week))).toEqual(wordsOf(open));
    const withheld = wordsOf(notes.filter((each) => !open.includes(each)));
    for (const version of versionsOf(record.publications)) {
      const opened = openVersion(record, version);
      if (!opened.ok) throw new Error('A published version cannot be read');
      expect(
        wordsIn(renderMarkdown(opened.value.record, MINUTES)).filter((word) => withheld.includes(word)),
      ).toEqual([]);
    }
  }
  for (const id of TASKS)
    expect(reader.task(id).status).toBe(
      acts.some(({ task, kind }) => task === id && kind === 'done') ? 'done' : 'open',
    );

  const first = reader.exported(1);
  expect(first.days[0]?.blocks[0]?.items.map(({ minutes }) => minutes)).toEqual(agreed);
  expect(reader.printed(1, { confidential: true })).not.toMatch(/ZZ|\[x\]|due /);
  expect(latestPublished(first)?.isAmended ?? false).toBe(false);
  // A version is searched unpacked: its base64 may spell one of the words by chance.
  const { publications } = readRecord(guest.doc(1));
  const rest = publications.reduce((bytes, { frozen = '' }) => bytes.replace(frozen, ''), guest.bytes(1));
  const onDevice = rest + JSON.stringify(publications.map(thaw));
  expect(wordsIn(onDevice).filter((word) => !ofGuest.has(word))).toEqual([]);
});
