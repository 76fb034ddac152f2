// Two people edit a series at random. No confidential or deleted word may reach a default export.
// QUORUM_LEAKS is the number of series, QUORUM_SEED the first.

import { strToU8 } from 'fflate';
import * as prng from 'lib0/prng';
import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { addAttachment } from '../../../shared/doc/commands/attachments.ts';
import { editItem, removeItem } from '../../../shared/doc/commands/items.ts';
import { LOCAL } from '../../../shared/doc/origins.ts';
import { readMeeting } from '../../../shared/doc/read-meeting.ts';
import { readRecord, writeRecord } from '../../../shared/doc/record.ts';
import { restoreVersion } from '../../../shared/doc/restore-version.ts';
import { rootOf } from '../../../shared/doc/schema.ts';
import { fixNumbers } from '../../../shared/doc/sent-numbers.ts';
import { addTopicItem, applyLateMarks } from '../../../shared/doc/series/agenda.ts';
import { readRegister } from '../../../shared/doc/series/read-register.ts';
import { createUndoManager } from '../../../shared/doc/undo.ts';
import { addDays } from '../../../shared/domain/calendar/zones.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import type { MeetingRegister } from '../../../shared/domain/registers/register-lines.ts';
import { numbersOfLines } from '../../../shared/domain/registers/registers.ts';
import { inboxOf } from '../../../shared/domain/series/inbox.ts';
import { lateMarks } from '../../../shared/domain/series/late-marks.ts';
import { exportCopy } from '../../../shared/publish/export-copy.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import { renderMarkdown } from '../../../shared/publish/render-markdown.ts';
import { withoutConfidential } from '../../../shared/publish/without-confidential.ts';
import { writeMeetingJson } from '../../../shared/publish/write-meeting-json.ts';
import { date, fork, meet } from '../../shared/doc/peers.ts';
import { reopen } from '../../shared/publish/export-samples.ts';
import { day, emptyRecord, item, NOW } from '../../shared/publish/sample-record.ts';
import { FIRST, type SampleSeries, weeklySeries } from '../../shared/publish/sample-series.ts';
import { COMMON, EDITS, MARK_LATE, PLACING } from './edits.ts';
import { defaultExports, HOST } from './exports.ts';
import { folderFiles } from './folder-files.ts';
import { leaveBehind, noSecrets, type Secrets, watch, wordsIn } from './secrets.ts';

const SEED = Number(process.env.QUORUM_SEED ?? 1);
const SERIES = Number(process.env.QUORUM_LEAKS ?? 6);
const STEPS = 90;
/** The type of the files that hold all that was said in their meeting. */
const RECORDING = 'x-recording';
const TRANSCRIPTS = [
  { name: 'call.vtt' },
  { name: 'call.txt', transcript: true },
  { name: 'Call - Transcript.pdf' },
];

interface Week {
  /** As every export gets it. */
  readonly record: MeetingRecord;
  readonly register: MeetingRegister;
  /** The words that this meeting and the earlier ones show. */
  readonly shown: ReadonlySet<string>;
  readonly secrets: Secrets;
  /** It has, or had, a confidential item. */
  readonly wasClosed: boolean;
  readonly steps: string;
}

/** Gives each meeting of a series as it was opened, and as its editor left it. */
function* play(seed: number): Generator<Week> {
  const random = prng.create(seed);
  const pick = (n: number) => (n > 0 ? prng.uint32(random, 0, n - 1) : 0);
  let count = 0;
  const [newId, word] = [() => `id-${++count}`, () => `ww${++count}x`];
  const copyOf = (source: Y.Doc) => Object.assign(fork(source), { clientID: ++count });
  let [id, doc, today] = [FIRST, Object.assign(new Y.Doc(), { clientID: ++count }), date('2026-03-10')];
  writeRecord(doc, emptyRecord({ days: [day('d', today, [item('first'), item('second')])] }));
  let series: SampleSeries | undefined;
  let [colleague, version, undo, secrets] = [copyOf(doc), fork(doc), createUndoManager(doc), noSecrets()];
  const before: Secrets[] = [];
  const steps: string[] = [];
  const edit = (on: Y.Doc, edits: typeof EDITS): string => {
    const name = Object.keys(edits)[pick(Object.keys(edits).length)] ?? '';
    on.transact(() => edits[name]?.({ doc: on, meeting: readMeeting(on), newId, word, pick }), LOCAL);
    return name;
  };
  const week = (): Week => {
    fixNumbers(doc, numbersOfLines(readRecord(doc)), today, NOW);
    const record = series?.exported(id, today) ?? readRecord(doc);
    const earlier = [...(series?.meetings.values() ?? [])].map(readRecord);
    // Of earlier meetings, only tasks and who has them may be printed.
    const tasks = earlier.flatMap((each) => [each.people, [...numbersOfLines(each).values()]]);
    const shown = new Set(wordsIn([readRecord(doc), tasks]));
    const items = [...rootOf(doc, 'items').keys()].filter((key) => secrets.closed.has(key));
    return {
      record,
      register: readRegister(id, doc),
      shown,
      secrets,
      wasClosed: items.length > 0,
      steps: `seed ${seed}: ${steps.join(', ')}`,
    };
  };
  const markAndDelete = (on: Y.Doc): void => {
    const items = agendaItems(readMeeting(on).days);
    const chosen = items[pick(items.length)];
    if (!chosen) return;
    editItem(on, chosen.id, { confidential: true });
    watch(secrets, readRecord(on));
    removeItem(on, chosen.id);
    steps.push('mark and delete');
  };
  for (let step = 0; step < STEPS; step += 1) {
    if (step % 11 === 5) {
      const file = {
        ...TRANSCRIPTS[step % 3],
        type: RECORDING,
        item: agendaItems(readMeeting(doc).days)[step % 4]?.id ?? null,
      };
      // Not a step to undo, like a colleague's.
      doc.transact(() => addAttachment(doc, () => `transcript-${step}`, file));
    }
    const roll = pick(100);
    if (roll < 67) {
      before[undo.undoStack.length] = structuredClone(secrets);
      const name = edit(doc, EDITS);
      if (name in PLACING) secrets.titles.clear();
      steps.push(name);
    } else if (roll < 84) steps.push(`colleague: ${edit(colleague, COMMON)}`);
    else if (roll < 89) {
      if (undo.undo()) secrets = structuredClone(before[undo.undoStack.length] ?? secrets);
      steps.push('undo');
    } else if (roll < 95) {
      meet(doc, colleague);
      undo.clear();
      secrets.titles.clear();
      steps.push('sync');
    } else if (roll < 97) {
      restoreVersion(doc, version, newId);
      undo.clear();
      secrets.titles.clear();
      steps.push('restore');
    } else {
      yield week();
      const last = doc;
      const everything = pick(2) === 0;
      series ??= weeklySeries(doc, () => everything || pick(2) === 0);
      if (pick(2) === 0) markAndDelete(last);
      today = addDays(today, 7);
      [id, doc] = series.open(today);
      doc.clientID = ++count;
      for (const topic of inboxOf(series.read(), today, new Set())) {
        const source = readRecord(series.meetings.get(topic.of.meeting) ?? series.document);
        const added = pick(4) > 0 && addTopicItem(doc, newId, topic, source);
        if (added) secrets.copies.set(added, secrets.copies.get(topic.entity) ?? topic.entity);
      }
      steps.push('next week');
      if (pick(2) === 0) {
        for (let marks = 0; marks < 3; marks += 1) edit(last, { mark: MARK_LATE });
        watch(secrets, readRecord(last));
        steps.push('mark last week');
      }
      const marks = lateMarks(readRegister(id, doc), series.read(), today);
      const marked = fork(doc);
      applyLateMarks(marked, marks);
      // A session that was closed only afterwards may have public items this week, and then its title is public.
      if (marks.length > 0) watch(secrets, readRecord(marked));
      leaveBehind(
        secrets,
        agendaItems(readMeeting(last).days).filter((one) => rootOf(doc, 'items').has(one.id)),
      );
      // A viewer, who cannot write the marks.
      yield week();
      applyLateMarks(doc, marks);
      [colleague, version, undo] = [copyOf(doc), fork(doc), createUndoManager(doc)];
    }
    watch(secrets, readRecord(doc));
    if (pick(10) === 0) version = fork(doc);
  }
  yield week();
}

function* weeks(): Generator<Week> {
  for (let seed = SEED; seed < SEED + SERIES; seed += 1) yield* play(seed);
}

test('D130: no confidential or deleted word reaches a default export', {
  timeout: 120_000 + SERIES * 20_000,
}, async () => {
  const seen = { withheld: 0, openTasks: 0, secretTasks: 0, lateMarks: 0, transcripts: 0 };
  for (const { record, register, shown, secrets, wasClosed, steps } of weeks()) {
    const isSecret = (word: string) => secrets.words.has(word) || secrets.titles.has(word);
    const printed = new Set(wordsIn(await defaultExports(record)));
    expect(
      [...printed].filter((word) => isSecret(word) || !shown.has(word)),
      steps,
    ).toEqual([]);
    const open = record.days
      .flatMap(({ blocks }) => blocks.flatMap(({ items }) => items))
      .filter((one) => !one.confidential);
    const tasks = open.some(({ id }) => id === record.review?.item) ? (record.review?.tasks ?? []) : [];
    const openTasks = tasks.filter(({ confidential }) => !confidential);
    expect(
      wordsIn([open.map(({ title }) => title), openTasks]).filter((word) => !printed.has(word)),
      steps,
    ).toEqual([]);
    const filed = wordsIn(await folderFiles(record, register));
    expect(
      filed.filter((word) => isSecret(word) || !shown.has(word)),
      steps,
    ).toEqual([]);
    expect(filed, steps).toEqual(expect.arrayContaining(wordsIn(open.map(({ title }) => title))));
    // The command line gets the meeting as a file.
    const reopened = reopen('meeting.json', strToU8(writeMeetingJson(record))).record;
    const { bytes } = await exportCopy('html', reopened, defaultPublishOptions('minutes', NOW), HOST);
    expect(wordsIn(Buffer.from(bytes).toString()).filter(isSecret), steps).toEqual([]);
    // Save all as zip, and the papers of a pack.
    for (const each of wasClosed ? [record, reopened] : []) {
      expect(
        withoutConfidential(each).attachments.filter(({ type }) => type === RECORDING),
        steps,
      ).toEqual([]);
      seen.transcripts += each.attachments.filter(({ type }) => type === RECORDING).length;
    }
    // So does whoever imports a copy that includes the confidential items.
    const full = { ...defaultPublishOptions('minutes', NOW), confidential: true };
    const imported = reopen('copy.md', (await exportCopy('md', record, full, HOST)).bytes).record;
    expect(
      wordsIn(renderMarkdown(imported, { ...full, confidential: false })).filter(isSecret),
      steps,
    ).toEqual([]);
    seen.withheld += [...shown].filter(isSecret).length;
    seen.openTasks += openTasks.length;
    seen.secretTasks += tasks.length - openTasks.length;
    seen.lateMarks += record.lateMarks?.length ?? 0;
  }
  expect(seen.withheld).toBeGreaterThan(SERIES);
  expect(Object.entries(seen).filter(([, count]) => count === 0)).toEqual([]);
});
