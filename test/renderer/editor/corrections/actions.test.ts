// @vitest-environment happy-dom
// One person changes an action item's details while another changes, or deletes, the action itself.
import { describe, expect, test } from 'vitest';
import { syncKey } from '../../../../renderer/editor/binding/sync-state.ts';
import { deleteLines } from '../../../../renderer/editor/move/line-acts.ts';
import { findFindings } from '../../../../renderer/editor/review/findings.ts';
import { asOneStep } from '../../../../renderer/editor/undo.ts';
import { editAction, noteProgress } from '../../../../shared/doc/commands/actions.ts';
import { purgeDeletedText } from '../../../../shared/doc/purge.ts';
import type { ActionItemNode } from '../../../../shared/text/rich-text.ts';
import { Peer, startWith, sync } from '../merge/peer.ts';
import { expectShown } from '../merge/perform.ts';

const ID = 'callthebank' as never;
const set = (peer: Peer, patch: object) => editAction(peer.doc, peer.item, ID, patch);
const attrsOf = (peer: Peer) => (peer.content.content[1] as ActionItemNode).attrs;
const remove = (peer: Peer) => deleteLines(peer.before('call').editor);

function meet(a: Peer, b: Peer) {
  sync(a, b);
  expect(a.content).toEqual(b.content);
  for (const peer of [a, b]) expectShown(peer);
  return a.marked.slice(1, -1);
}

function choose(peer: Peer, whose: Peer) {
  const version = findFindings(peer.text)[0]?.versions.find(({ client }) => client === whose.doc.clientID);
  asOneStep(peer.editor.state, () => peer.doc.transact(() => version?.choice?.apply(), syncKey));
}

describe.each([
  [2, 1, 2],
  [2, 2, 1],
  [1, 1, 2],
  [1, 2, 1],
] as const)('D69: schema %i, clients %i and %i', (schema, one, other) => {
  function two() {
    const start = startWith(['@ book the hall', '@ call the bank', 'End'], schema);
    return [new Peer(start, one), new Peer(start, other)] as const;
  }

  test.each(['done', 'cancelled'])('%s for words that were changed meanwhile is a choice', (status) => {
    const [a, b] = two();
    set(a, { status });
    b.select('bank').type('auditor');
    for (const [whose, chosen] of [
      [a, status],
      [b, 'open'],
    ] as const) {
      expect(meet(a, b)).toEqual(['@ «call the auditor»']);
      choose(a, whose);
      expect(meet(a, b)).toEqual(['@ call the auditor']);
      expect(attrsOf(b).status).toBe(chosen);
      a.editor.commands.undo();
    }
    purgeDeletedText(a.doc);
    expect(meet(a, b)).toEqual(['@ «call the auditor»']);
    b.after('auditor').type('s');
    expect(meet(a, b)).toEqual(['@ call the auditors']);
  });

  test('a tick is no conflict with the same words, or with typing that goes on', () => {
    const [a, b] = two();
    set(a, { status: 'done' });
    b.after('bank').type('.').select('c').type('C');
    expect(meet(a, b)).toEqual(['@ Call the bank.']);

    const [c, d] = two();
    sync(d.after('bank').type(' to'), c);
    set(c, { status: 'done' });
    sync(d.type('d'), c);
    d.type('ay');
    expect(meet(c, d)).toEqual(['@ call the bank today']);
    expect(attrsOf(d).status).toBe('done');
  });

  test('a due date is no conflict with new words', () => {
    const [a, b] = two();
    set(a, { due: '2027-01-04' });
    b.select('bank').type('auditor');
    expect(meet(a, b)).toEqual(['@ call the auditor']);
  });

  test.each([{ due: '2027-01-04' }, { status: 'done' }, { assignees: ['ann'] }])(
    'deleting an action that is given %o is a choice',
    (patch) => {
      const [a, b] = two();
      set(a, patch);
      remove(b);
      expect(meet(a, b)).toEqual(['@ «call the bank»']);
      choose(a, b);
      expect(meet(a, b)).toEqual([]);
      a.editor.commands.undo();
      expect(meet(a, b)).toEqual(['@ «call the bank»']);
      choose(b, a);
      expect(meet(a, b)).toEqual(['@ call the bank']);
      expect(attrsOf(b)).toMatchObject(patch);
      remove(b);
      expect(meet(a, b)).toEqual([]);
    },
  );

  test('such a conflict outlasts a purge, and ends with an undo, a correction or a second deletion', () => {
    const ends: [(peer: Peer) => unknown, string[]][] = [
      [(peer) => peer.editor.commands.undo(), ['@ call the bank']],
      [(peer) => peer.select('bank').type('shop'), ['@ call the shop']],
      [remove, []],
    ];
    for (const [end, left] of ends) {
      const [a, b] = two();
      set(a, { due: '2027-01-04' });
      remove(b);
      sync(a, b);
      purgeDeletedText(a.doc);
      expect(meet(a, b)).toEqual(['@ «call the bank»']);
      end(b);
      expect(meet(a, b)).toEqual(left);
    }
  });

  test.each([
    ['deleted', remove, []],
    ['made a decision', (peer: Peer) => peer.before('call').press('Ctrl-Shift-d'), ['! call the bank']],
  ])('a progress note on an action that was %s goes to no other action', (_, act, left) => {
    const [a, b] = two();
    noteProgress(a.doc, a.item, ID, { date: null, by: null, text: 'Left a message' } as never);
    act(b);
    expect(meet(a, b)).toEqual([...left, 'Left a message']);
  });

  test('taking back one’s own assignee leaves the one that a colleague added', () => {
    const [a, b] = two();
    set(a, { assignees: ['lee'] });
    set(a, { assignees: [] });
    set(b, { assignees: ['lee', 'max'] });
    meet(a, b);
    expect(attrsOf(a).assignees).toEqual(['lee', 'max']);
    set(a, { assignees: ['max'] });
    meet(a, b);
    expect(attrsOf(b).assignees).toEqual(['max']);
  });
});

test('a version in a long line is quoted with the words next to it', () => {
  const start = startWith([`${'Before it. '.repeat(50)}Pay 40000 now.${' After it.'.repeat(50)}`]);
  const [a, b] = [new Peer(start, 1), new Peer(start, 2)];
  sync(a.select('40000').type('25000'), b.select('40000').type('30000'));
  expect(findFindings(a.text)[0]?.versions[0]?.parts).toEqual([
    `… ${'Before it. '.repeat(5)}Pay `,
    expect.stringMatching(/^(25|30)000$/),
    ` now.${' After it.'.repeat(5)} …`,
  ]);
});

test('a conflict that is cut, pasted and brought back by undo is the same conflict', async () => {
  const start = startWith(['Pay 40000 now', 'End']);
  const [a, b] = [new Peer(start, 1), new Peer(start, 2)];
  sync(a.select('40000').type('25000'), b.select('40000').type('30000'));
  const keys = () => findFindings(a.text).map(({ key }) => key);
  const before = keys();
  asOneStep(a.editor.state, () => a.select(a.outline[0] ?? '').clip('cut'));
  await Promise.resolve();
  asOneStep(a.editor.state, () => a.after('End').clip('paste'));
  a.editor.commands.undo();
  a.editor.commands.undo();
  expect(before).toHaveLength(1);
  expect(keys()).toEqual(before);
});
