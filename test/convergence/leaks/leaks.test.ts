// Two people edit a series at random. No confidential or deleted word may reach a default export.
// QUORUM_LEAKS is the number of series, QUORUM_SEED the first.

import { strToU8 } from 'fflate';
import * as prng from 'lib0/prng';
import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { applyLateMarks } from '../../../shared/doc/commands/late-marks.ts';
import { LOCAL } from '../../../shared/doc/origins.ts';
import { readMeeting } from '../../../shared/doc/read-meeting.ts';
import { readRecord, writeRecord } from '../../../shared/doc/record.ts';
import { restoreVersion } from '../../../shared/doc/restore-version.ts';
import { seedRecord } from '../../../shared/doc/seed-record.ts';
import { createUndoManager } from '../../../shared/doc/undo.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { registerLines } from '../../../shared/domain/registers/register-lines.ts';
import { carryOver, findLeftOver } from '../../../shared/domain/series/carry-over.ts';
import { lateMarks } from '../../../shared/domain/series/late-marks.ts';
import { nextMeetingId } from '../../../shared/domain/series/next-id.ts';
import { planAgain } from '../../../shared/domain/series/plan-again.ts';
import { type ExportHost, exportCopy } from '../../../shared/publish/export-copy.ts';
import { EXPORT_FORMATS, FORMAT_IDS, isRedacted } from '../../../shared/publish/export-formats.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import { renderMarkdown } from '../../../shared/publish/render-markdown.ts';
import { writeMeetingJson } from '../../../shared/publish/write-meeting-json.ts';
import { date, fork, meet } from '../../shared/doc/peers.ts';
import { reopen, unzipped } from '../../shared/publish/export-samples.ts';
import { day, emptyRecord, item, NOW } from '../../shared/publish/sample-record.ts';
import { COMMON, EDITS, MARK_LATE, PLACING } from './edits.ts';
import { noSecrets, type Secrets, watch, wordsIn } from './secrets.ts';

const FIRST = Number(process.env.QUORUM_SEED ?? 1);
const SERIES = Number(process.env.QUORUM_LEAKS ?? 12);
const STEPS = 90;

/** In place of typesetting: everything that the PDF and Word writers are given. */
const given = async (...parts: unknown[]) => ({ bytes: strToU8(JSON.stringify(parts)), warnings: [] });
const HOST: ExportHost = {
  readAttachment: async () => new Uint8Array(),
  readPicture: async () => null,
  writeDocx: given,
  writePdf: (job) => given(job, job.embedded && unzipped(job.embedded)),
};

async function defaultExports(record: MeetingRecord): Promise<string> {
  const texts: string[] = [];
  for (const format of FORMAT_IDS.filter(isRedacted))
    for (const what of EXPORT_FORMATS[format].holds) {
      const options = { ...defaultPublishOptions(what, NOW), embed: true, comments: true };
      const text = Buffer.from((await exportCopy(format, record, options, HOST)).bytes).toString();
      const parts =
        format === 'eml' ? text.split('base64\r\n\r\n').map((part) => part.split('--')[0] ?? '') : [];
      texts.push(
        text.replaceAll('\r\n ', ''),
        ...parts.map((part) => Buffer.from(part, 'base64').toString()),
      );
    }
  // The letters of base64 are no words.
  return texts.filter((text) => !text.startsWith('X-Unsent')).join('\n');
}

/** What the app does between two meetings when it is next opened. */
function passOnMarks(last: Y.Doc, next: Y.Doc): void {
  const id = 'last' as MeetingId;
  const registers = [
    { ...registerLines(readRecord(last)), meeting: id },
    { ...registerLines(readRecord(next)), meeting: nextMeetingId(id) },
  ];
  applyLateMarks(next, lateMarks(registers, registers, date('2026-03-11')));
}

interface Week {
  readonly doc: Y.Doc;
  readonly secrets: Secrets;
  readonly steps: string;
}

/** Gives each meeting of a series as its editor left it. */
function* play(seed: number): Generator<Week> {
  const random = prng.create(seed);
  const pick = (n: number) => (n > 0 ? prng.uint32(random, 0, n - 1) : 0);
  let count = 0;
  const [newId, word] = [() => `id-${++count}`, () => `ww${++count}x`];
  const copyOf = (source: Y.Doc) => Object.assign(fork(source), { clientID: ++count });
  let doc = Object.assign(new Y.Doc(), { clientID: ++count });
  writeRecord(doc, emptyRecord({ days: [day('d', '2026-03-10', [item('first'), item('second')])] }));
  let [colleague, version, undo, secrets] = [copyOf(doc), fork(doc), createUndoManager(doc), noSecrets()];
  const before: Secrets[] = [];
  const steps: string[] = [];
  const edit = (on: Y.Doc, edits: typeof EDITS): string => {
    const name = Object.keys(edits)[pick(Object.keys(edits).length)] ?? '';
    on.transact(() => edits[name]?.({ doc: on, meeting: readMeeting(on), newId, word, pick }), LOCAL);
    return name;
  };
  const week = (): Week => ({ doc, secrets, steps: `seed ${seed}: ${steps.join(', ')}` });
  for (let step = 0; step < STEPS; step += 1) {
    const roll = pick(100);
    if (roll < 68) {
      before[undo.undoStack.length] = structuredClone(secrets);
      const name = edit(doc, EDITS);
      if (name in PLACING) secrets.titles.clear();
      steps.push(name);
    } else if (roll < 85) steps.push(`colleague: ${edit(colleague, COMMON)}`);
    else if (roll < 90) {
      if (undo.undo()) secrets = structuredClone(before[undo.undoStack.length] ?? secrets);
      steps.push('undo');
    } else if (roll < 96) {
      meet(doc, colleague);
      undo.clear();
      secrets.titles.clear();
      steps.push('sync');
    } else if (roll < 98) {
      restoreVersion(doc, version, newId);
      undo.clear();
      secrets.titles.clear();
      steps.push('restore');
    } else {
      yield week();
      const [last, record] = [doc, readRecord(doc)];
      const agenda = pick(2) ? 'all' : 'frame';
      const dates = [date('2026-03-17')];
      const next = planAgain(
        record,
        { ...record.meta, dates, agenda, prep: true, proposals: true, next: [] },
        newId,
      );
      const left = findLeftOver(record);
      doc = Object.assign(new Y.Doc(), { clientID: ++count });
      seedRecord(
        doc,
        carryOver(
          next,
          record,
          { ...left, unreached: agenda === 'all' ? [] : left.unreached },
          'last week',
          newId,
        ),
      );
      steps.push(`next week (${agenda})`);
      if (pick(2) === 0) {
        for (let marks = 0; marks < 3; marks += 1) edit(last, { mark: MARK_LATE });
        watch(secrets, readRecord(last));
        passOnMarks(last, doc);
        steps.push('mark last week');
      }
      [colleague, version, undo] = [copyOf(doc), fork(doc), createUndoManager(doc)];
    }
    watch(secrets, readRecord(doc));
    if (pick(10) === 0) version = fork(doc);
  }
  yield week();
}

function* weeks(): Generator<Week> {
  for (let seed = FIRST; seed < FIRST + SERIES; seed += 1) yield* play(seed);
}

test('D130: no confidential or deleted word reaches a default export', {
  timeout: SERIES * 5_000,
}, async () => {
  let withheld = 0;
  for (const { doc, secrets, steps } of weeks()) {
    const record = readRecord(doc);
    const shown = new Set(wordsIn(record));
    const isSecret = (word: string) => secrets.words.has(word) || secrets.titles.has(word);
    const printed = new Set(wordsIn(await defaultExports(record)));
    expect(
      [...printed].filter((word) => isSecret(word) || !shown.has(word)),
      steps,
    ).toEqual([]);
    const open = record.days
      .flatMap(({ blocks }) => blocks.flatMap(({ items }) => items))
      .filter((one) => !one.confidential);
    expect(
      wordsIn(open.map(({ title }) => title)).filter((word) => !printed.has(word)),
      steps,
    ).toEqual([]);
    // The command line gets the meeting as a file.
    const reopened = reopen('meeting.json', strToU8(writeMeetingJson(record))).record;
    const { bytes } = await exportCopy('html', reopened, defaultPublishOptions('minutes', NOW), HOST);
    expect(wordsIn(Buffer.from(bytes).toString()).filter(isSecret), steps).toEqual([]);
    // So does whoever imports a copy that includes the confidential items.
    const full = { ...defaultPublishOptions('minutes', NOW), confidential: true };
    const imported = reopen('copy.md', (await exportCopy('md', record, full, HOST)).bytes).record;
    expect(
      wordsIn(renderMarkdown(imported, { ...full, confidential: false })).filter(isSecret),
      steps,
    ).toEqual([]);
    withheld += [...shown].filter(isSecret).length;
  }
  expect(withheld).toBeGreaterThan(SERIES);
});
