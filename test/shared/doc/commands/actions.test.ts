import { describe, expect, test } from 'vitest';
import type * as Y from 'yjs';
import {
  editAction,
  noteProgress,
  replaceDecision,
  settleRemark,
  takeBackProgress,
} from '../../../../shared/doc/commands/actions.ts';
import { readRecord } from '../../../../shared/doc/record.ts';
import { itemText, writeRichText } from '../../../../shared/doc/texts.ts';
import type { ActionId, DecisionId, PersonId, RemarkId } from '../../../../shared/domain/ids.ts';
import { registerLines } from '../../../../shared/domain/registers/register-lines.ts';
import { layoutOf } from '../../../../shared/text/crdt/read/text-index.ts';
import { decision, doc as text } from '../../publish/sample-record.ts';
import { withAction } from '../action-doc.ts';
import { createScene, date, fork, meet, present, updatesOf } from '../peers.ts';

describe('actions', () => {
  test('D51: are edited where they stand, everything else stays', () => {
    const { doc, item } = createScene();
    const id = item();
    writeRichText(present(itemText(doc, id, 'minutes')), withAction);
    const action = (itemText(doc, id, 'minutes') as Y.XmlFragment).get(0) as Y.Text;
    action.setAttribute('colour', 'red');
    const patch = { status: 'done', due: date('2026-04-01'), helpers: ['ben' as PersonId] } as const;
    expect(editAction(doc, id, 'action' as ActionId, patch)).toBe(true);
    const fields = () => layoutOf(present(itemText(doc, id, 'minutes'))).lines[0]?.fields;
    expect(action.getAttribute('colour')).toBe('red');
    expect(fields()).toEqual({
      type: 'actionItem',
      id: 'action',
      assignees: ['anna'],
      helpers: ['ben'],
      due: '2026-04-01',
      status: 'done',
      carriedFrom: 'March',
    });
    expect(updatesOf(doc, () => editAction(doc, id, 'action' as ActionId, patch))).toBe(0);
    editAction(doc, id, 'action' as ActionId, { due: null });
    expect(fields()?.due).toBeNull();
    expect(String(action)).toContain('Book the room');
  });

  test('take progress notes, also of two people at once, and give back what is undone', () => {
    const { doc, item } = createScene();
    const id = item();
    const action = 'action' as ActionId;
    writeRichText(present(itemText(doc, id, 'minutes')), withAction);
    const peer = fork(doc);
    const asked = { date: date('2026-03-11'), by: null, text: 'Lyon was asked' };
    const booked = { date: date('2026-03-12'), by: 'anna' as PersonId, text: 'Booked <19 May>' };
    expect(noteProgress(doc, id, action, asked)).toBe(true);
    noteProgress(peer, id, action, booked);
    meet(doc, peer);
    const notes = () => registerLines(readRecord(doc)).actions[0]?.progress ?? [];
    expect(notes()).toHaveLength(2);
    expect(notes()).toEqual(expect.arrayContaining([asked, booked]));
    expect(takeBackProgress(doc, id, action, booked)).toBe(true);
    expect(takeBackProgress(doc, id, action, booked)).toBe(false);
    expect(notes()).toEqual([asked]);
  });

  test('a decision replaces an earlier one, never itself', () => {
    const { doc, item } = createScene();
    const id = item();
    const [old, next] = ['old', 'next'] as DecisionId[] as [DecisionId, DecisionId];
    writeRichText(
      present(itemText(doc, id, 'minutes')),
      text(decision('old', 'Two'), decision('next', 'Three')),
    );
    const replaced = () => registerLines(readRecord(doc)).decisions.map(({ replaces }) => replaces);
    expect(replaceDecision(doc, id, next, old)).toBe(true);
    expect(replaceDecision(doc, id, next, next)).toBe(false);
    expect(replaced()).toEqual([null, old]);
    replaceDecision(doc, id, next, null);
    expect(replaced()).toEqual([null, null]);
  });

  test('a question is answered, and open again', () => {
    const { doc, item } = createScene();
    const [id, question] = [item(), 'question' as RemarkId];
    const attrs = { id: question, kind: 'question', settled: false } as const;
    writeRichText(present(itemText(doc, id, 'minutes')), text({ type: 'remark', attrs }));
    const settled = () => registerLines(readRecord(doc)).remarks.map((remark) => remark.settled);
    expect(settleRemark(doc, id, question, true)).toBe(true);
    expect(settled()).toEqual([true]);
    expect(updatesOf(doc, () => settleRemark(doc, id, question, true))).toBe(0);
    settleRemark(doc, id, question, false);
    expect(settled()).toEqual([false]);
  });
});
