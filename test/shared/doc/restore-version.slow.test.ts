import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import * as Y from 'yjs';
import { addAttachment, editAttachment } from '../../../shared/doc/commands/attachments.ts';
import { recordAttendance } from '../../../shared/doc/commands/attendance.ts';
import { editItem, moveItem, removeItem } from '../../../shared/doc/commands/items.ts';
import { editMeta } from '../../../shared/doc/commands/meeting.ts';
import { addPerson } from '../../../shared/doc/commands/people.ts';
import { publishMinutes } from '../../../shared/doc/commands/publish.ts';
import { appendRunEvent } from '../../../shared/doc/commands/run.ts';
import { readRecord } from '../../../shared/doc/record.ts';
import { restoreItemOf, restoreVersion } from '../../../shared/doc/restore-version.ts';
import { allTexts, itemText, writeRichText } from '../../../shared/doc/texts.ts';
import { createUndoManager } from '../../../shared/doc/undo.ts';
import { arrive } from '../../../shared/domain/attendance/attendance-ticks.ts';
import type { ActionId, EventId, NewId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { collectRegisters } from '../../../shared/domain/registers/registers.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import { conflictsIn } from '../../../shared/text/crdt/conflicts.ts';
import { layoutOf } from '../../../shared/text/crdt/read/text-index.ts';
import type { RichDoc } from '../../../shared/text/rich-text.ts';
import { textOf } from '../../../shared/text/runs.ts';
import { ACTIONS, act, type Picks } from '../../convergence/actions.ts';
import { expectValid, textsOf } from '../../convergence/validity.ts';
import { action, doc as richText } from '../publish/sample-record.ts';
import { splice } from '../text/edit.ts';
import { createScene, fork, itemOf, meet, newId, outline, present, type Scene, type } from './peers.ts';
import { richDoc, TEXT_PAIRS } from './rich-docs.ts';

const n = fc.nat(1000);
const steps = (actions: number) =>
  fc.array(fc.tuple(fc.nat(actions), fc.tuple(n, n, n, n)), { minLength: 5, maxLength: 40, size: 'max' });

/** A meeting that several steps were done to. */
function play(doc: Y.Doc, list: readonly (readonly [number, Picks])[], word: string): void {
  const ownId: NewId = () => newId();
  for (const [i, [action, picks]] of list.entries())
    act({ doc, picks, newId: ownId, word: `${word}${i}${word}` }, action);
}

/** What a restore answers for: D101 leaves out the rest, and with it those who were there and files that came since. */
function written(
  { meta, run: _, attendance: __, comments: ___, people, attachments, ...parts }: MeetingRecord,
  since: ReadonlySet<string>,
) {
  const { title, series, timeZone } = meta;
  const before = <T extends { readonly id: string }>(list: readonly T[]) =>
    list.filter(({ id }) => !since.has(id));
  return {
    ...parts,
    meta: { title, series, timeZone },
    people: before(people),
    attachments: before(attachments),
  };
}

function openScene(): Scene {
  const scene = createScene();
  for (const kind of ['topic', 'round', 'topic'] as const) scene.item({ title: kind, kind });
  for (const name of ['Anna', 'Ben']) addPerson(scene.doc, newId, { name });
  return scene;
}

const minutesOf = ({ doc }: Scene, item: Parameters<typeof itemText>[1]) =>
  present(itemText(doc, item, 'minutes'));

describe('restoring a version', () => {
  test('D100 D102: makes the meeting read as it did, and undo gives back what was', () => {
    fc.assert(
      fc.property(steps(ACTIONS.length - 1), steps(ACTIONS.length - 1), (before, after) => {
        const { doc } = openScene();
        play(doc, before, 'w');
        const version = fork(doc);
        const undo = createUndoManager(doc);
        play(doc, after, 'v');
        const now = readRecord(doc);
        undo.clear();
        restoreVersion(doc, version, newId);
        expectValid(doc);
        const restored = readRecord(doc);
        const then = readRecord(version);
        const files = restored.attachments.filter(({ id }) =>
          then.attachments.every((file) => file.id !== id),
        );
        const since = new Set([
          ...restored.attendance.map(({ person }) => person),
          ...files.map(({ id }) => id),
        ]);
        expect(written(restored, since)).toEqual(written(then, since));
        undo.undo();
        expect(readRecord(doc)).toEqual(now);
        undo.destroy();
      }),
      { numRuns: 150 },
    );
  }, 120_000);

  test('D100: any text becomes any other, and one that says the same is not written', () => {
    fc.assert(
      fc.property(richDoc, richDoc, (before, after) => {
        const scene = createScene();
        const item = scene.item();
        writeRichText(minutesOf(scene, item), before);
        const version = fork(scene.doc);
        const clock = Y.encodeStateVector(scene.doc);
        restoreVersion(scene.doc, version, newId);
        expect(Y.encodeStateVector(scene.doc)).toEqual(clock);
        writeRichText(minutesOf(scene, item), after);
        restoreVersion(scene.doc, version, newId);
        expect(textsOf(readRecord(scene.doc))).toEqual(textsOf(readRecord(version)));
      }),
      { numRuns: TEXT_PAIRS, seed: 100 },
    );
  }, 300_000);

  test('D100: keeps what others write into the same lines at that moment', () => {
    const TYPE_IN_LINE = 1;
    fc.assert(
      fc.property(
        steps(ACTIONS.length - 1),
        steps(TYPE_IN_LINE),
        steps(TYPE_IN_LINE),
        (first, own, theirs) => {
          const { doc } = openScene();
          play(doc, first, 'w');
          const version = fork(doc);
          play(doc, own, 'o');
          const peer = fork(doc);
          play(peer, theirs, 't');
          const said = new Set(JSON.stringify(textsOf(readRecord(peer))).match(/t\d+t/g));
          restoreVersion(doc, version, newId);
          meet(doc, peer);
          expect(readRecord(peer)).toEqual(readRecord(doc));
          const words = JSON.stringify(textsOf(readRecord(doc)));
          // Where they wrote inside what the restore takes out, each side's version is kept as a conflict (D69).
          const versions = allTexts(doc)
            .flatMap(({ text }) => layoutOf(text).lines.flatMap((line) => conflictsIn(doc, line)))
            .flatMap(({ readings }) => readings.map(({ chars }) => textOf(chars)));
          for (const word of said) expect(words + versions).toContain(word);
          const undisputed = words.replace(/"text":"[^"]*","marks":\[[^\]]*"disputed"/g, '');
          expect(undisputed).not.toMatch(/o\d+o/);
        },
      ),
      { numRuns: 60 },
    );
  }, 60_000);

  test('D101: leaves alone what happened, and what that speaks of', () => {
    const scene = createScene();
    const { doc } = scene;
    const planned = scene.item({ title: 'Planned' });
    const version = fork(doc);
    const [held, unused] = [scene.item({ title: 'Came up' }), scene.item({ title: 'Not reached' })];
    const zoe = addPerson(doc, newId, { name: 'Zoe' });
    addPerson(doc, newId, { name: 'Nobody' });
    const press = { id: newId() as EventId, at: 1 as Instant, by: '' };
    appendRunEvent(doc, { ...press, type: 'start', item: held });
    recordAttendance(doc, newId, zoe, [], arrive([], 2 as Instant));
    editMeta(doc, { title: 'New name' });
    const yan = addPerson(doc, newId, { name: 'Yan' });
    writeRichText(minutesOf(scene, held), richText(action('1', 'Call', { assignees: [yan] })));
    publishMinutes(doc, newId, { at: 3 as Instant, by: 'Zoe', seal: '', lines: ['A-1'], hidden: [] });
    const { run, attendance, publications } = readRecord(doc);
    restoreVersion(doc, version, newId);
    const record = readRecord(doc);
    expect(record.meta).toMatchObject({ title: 'Spring meeting' });
    expect(record).toMatchObject({ run, attendance, publications });
    expect(record.people.map(({ name }) => name)).toEqual(['Zoe', 'Yan']);
    expect(outline(doc)).toEqual(['Morning: Planned, Came up']);
    expect([planned, unused]).toHaveLength(2);
  });

  test('D101: an entry that was only listed then keeps the file it got since', () => {
    const { doc } = createScene();
    const file = addAttachment(doc, newId, { name: 'slides.pdf' });
    const version = fork(doc);
    const got = { type: 'application/pdf', size: 3, sha256: 'a'.repeat(64) };
    editAttachment(doc, file, { name: 'talk.pdf', ...got });
    restoreVersion(doc, version, newId);
    expect(readRecord(doc).attachments).toMatchObject([{ name: 'slides.pdf', ...got }]);
  });

  test('D103: of one item touches nothing else, and brings it back where it stood', () => {
    const scene = createScene();
    const { doc } = scene;
    const [a, b] = [scene.item({ title: 'A' }), scene.item({ title: 'B' })];
    type(minutesOf(scene, a), 'Agreed');
    const version = fork(doc);
    editItem(doc, a, { title: 'Alpha' });
    editItem(doc, b, { title: 'Beta' });
    moveItem(doc, a, { block: scene.block });
    splice(minutesOf(scene, a), 0, 0, Infinity);
    expect(restoreItemOf(doc, version, a, newId)).toBe(true);
    expect(outline(doc)).toEqual(['Morning: Beta, A']);
    expect(JSON.stringify(readRecord(doc))).toContain('Agreed');
    removeItem(doc, a);
    restoreItemOf(doc, version, a, newId);
    expect(itemOf(doc, a).title).toBe('A');
    expect(restoreItemOf(doc, version, scene.item(), newId)).toBe(false);
  });

  test('D104: an action that moved to another item comes back as a copy', () => {
    const scene = createScene();
    const { doc } = scene;
    const [a, b] = [scene.item({ title: 'A' }), scene.item({ title: 'B' })];
    const attrs = { id: 'act' as ActionId, assignees: [], helpers: [], due: null, status: 'open' } as const;
    const action: RichDoc = {
      type: 'doc',
      content: [
        {
          type: 'actionItem',
          attrs: { ...attrs, deferredTo: null, carriedFrom: null },
          content: [{ type: 'paragraph', content: [{ type: 'text', text: 'Call' }] }],
        },
      ],
    };
    writeRichText(minutesOf(scene, a), action);
    const version = fork(doc);
    writeRichText(minutesOf(scene, a), { type: 'doc', content: [{ type: 'paragraph' }] });
    writeRichText(minutesOf(scene, b), action);
    restoreItemOf(doc, version, a, newId);
    const { actions } = collectRegisters(readRecord(doc));
    expect(actions.map(({ text }) => text)).toEqual(['Call', 'Call']);
    expect(new Set(actions.map(({ action: { attrs } }) => attrs.id)).size).toBe(2);
    expect(actions[1]?.action.attrs.id).toBe('act');
  });
});
