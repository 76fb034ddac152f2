// @vitest-environment happy-dom
// One person changes an action item's details while another changes, or deletes, the action itself.
import { describe, expect, test } from 'vitest';
import { syncKey } from '../../../../renderer/editor/binding/sync-state.ts';
import { deleteLines } from '../../../../renderer/editor/move/line-acts.ts';
import { findFindings } from '../../../../renderer/editor/review/findings.ts';
import { asOneStep } from '../../../../renderer/editor/undo.ts';
import { editAction, noteProgress } from '../../../../shared/doc/commands/actions.ts';
import { purgeDeletedText } from '../../../../shared/doc/purge.ts';
import { linesWithId, setLineAttrs } from '../../../../shared/text/crdt/lines.ts';
import { indexOf } from '../../../../shared/text/crdt/read/text-index.ts';
import type { ActionItemNode } from '../../../../shared/text/rich-text.ts';
import { Peer, startWith, sync } from '../merge/peer.ts';
import { expectShown } from '../merge/perform.ts';

const ID = 'callthebank' as never;
const set = (peer: Peer, patch: object) => editAction(peer.doc, peer.item, ID, patch);
const attrsOf = (peer: Peer) => (peer.content.content[1] as ActionItemNode).attrs;
const remove = (peer: Peer) => deleteLines(peer.before('call').editor);
const empty = (peer: Peer) => peer.select('call the bank').press('Backspace');
const DUE = { due: '2027-01-04' };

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

  test('a date that is changed while the deletion is disputed keeps the action', () => {
    const [a, b] = two();
    set(a, DUE);
    remove(b);
    sync(a, b);
    set(a, { due: '2027-02-01' });
    expect(meet(a, b)).toEqual(['@ call the bank']);
    expect(attrsOf(b).due).toBe('2027-02-01');
  });

  test('such a date is a rival of choosing the deletion', () => {
    const [a, b] = two();
    set(a, DUE);
    remove(b);
    sync(a, b);
    set(a, { due: '2027-02-01' });
    choose(b, b);
    expect(meet(a, b)).toEqual(['@ «call the bank»']);
  });

  test('an action with disputed words comes back in one version', () => {
    const [a, b] = two();
    sync(a.select('bank').type('25000'), b.select('bank').type('30000'));
    const shown = a.outline[1]?.slice(2);
    set(a, DUE);
    expect(a.marked[1]).toMatch(/^@ call the «\d{5}»$/);
    remove(b);
    expect(meet(a, b)).toEqual([`@ «${shown}»`]);
  });

  test.each([
    ['that had no words', (a: Peer, b: Peer) => sync(empty(a), b), () => {}],
    ['whose words were erased for good', () => {}, (b: Peer) => purgeDeletedText(b.doc)],
  ])('a date on a deleted action %s is a choice', (_, before, after) => {
    const [a, b] = two();
    before(a, b);
    set(a, DUE);
    deleteLines(b.selectRange(b.find('End') - 3).editor);
    after(b);
    for (const [whose, left] of [
      [b, []],
      [a, ['@ ']],
    ] as const) {
      expect(meet(a, b)).toEqual(['@ ']);
      expect(attrsOf(b)).toMatchObject(DUE);
      expect(b.offered).toEqual([expect.stringMatching(/^Action item, due .*4/), '']);
      choose(a, whose);
      expect(meet(a, b)).toEqual(left);
      expect(b.offered).toEqual([]);
      a.editor.commands.undo();
    }
    expect(meet(a, b)).toEqual(['@ ']);
    b.selectRange(b.find('End') - 3).type('ring');
    expect(meet(a, b)).toEqual(['@ ring']);
  });

  test.each([
    ['emptied and made plain', (peer: Peer) => empty(peer).press('Backspace'), 'call the bank', ['']],
    ['erased by Backspace', (peer: Peer) => empty(peer).press('Backspace', 'Backspace'), 'call the bank', []],
    [
      'made plain',
      (peer: Peer) => peer.before('call').press('Backspace'),
      'call the bank',
      ['call the bank'],
    ],
    [
      'made a decision',
      (peer: Peer) => peer.before('call').press('Ctrl-Shift-d'),
      'call the bank',
      ['! call the bank'],
    ],
    ['written over as plain text', (peer: Peer) => empty(peer).press('Backspace').type('no'), 'no', ['no']],
  ])('a date on an action that was %s is one choice', (_, act, words, left) => {
    const [a, b] = two();
    set(a, DUE);
    asOneStep(b.editor.state, () => act(b));
    expect(meet(a, b)).toEqual([`@ «${words}»`]);
    expect(attrsOf(b)).toMatchObject({ ...DUE, id: ID });
    expect(b.offered).toHaveLength(2);
    choose(a, b);
    expect(meet(a, b)).toEqual(left);
    expect(b.offered).toEqual([]);
    a.editor.commands.undo();
    expect(meet(a, b)).toEqual([`@ «${words}»`]);
    choose(b, a);
    expect(meet(a, b)).toEqual([`@ ${words}`]);
    expect(attrsOf(a)).toMatchObject({ ...DUE, id: ID });
  });

  test('an action whose conversion is disputed can be given an id of its own', () => {
    const [a, b] = two();
    set(a, DUE);
    b.before('call').press('Ctrl-Shift-d');
    sync(a, b);
    const [, line] = linesWithId(a.text);
    a.doc.transact(() => line && setLineAttrs(line, { id: 'own' }));
    expect(meet(a, b)).toEqual(['@ «call the bank»']);
    expect(attrsOf(b).id).toBe('own');
  });

  test('a date on a line is a rival of undoing that it became an action', () => {
    const [a, b] = two();
    asOneStep(b.editor.state, () => b.before('End').editor.commands.makeLine('actionItem'));
    sync(a, b);
    const made = () => a.content.content[2] as ActionItemNode;
    const { id } = made().attrs;
    editAction(a.doc, a.item, id, DUE as never);
    b.editor.commands.undo();
    meet(a, b);
    expect(a.marked[2]).toBe('@ «End»');
    expect(made().attrs).toMatchObject({ ...DUE, id });
    choose(a, b);
    meet(a, b);
    expect(a.marked[2]).toBe('End');
  });

  test('an action that is converted with its date in sight stays converted, whoever converts it again', () => {
    const [a, b] = two();
    const c = new Peer(a.saved, 3);
    set(a, DUE);
    sync(a, b);
    b.before('call').press('Ctrl-Shift-a');
    expect(meet(a, b)).toEqual(['call the bank']);
    sync(b, c);
    c.before('call').press('Ctrl-Shift-d');
    expect(meet(a, c)).toEqual(['! call the bank']);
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

describe.each([
  [1, 2],
  [2, 1],
])('D69: a detail that a release before 0.3 sets, clients %i and %i', (one, other) => {
  /** Those releases write the plain key, and no context. */
  function afterOldWrite(name: string, value: unknown) {
    const start = startWith(['@ book the hall', '@ call the bank', 'End']);
    const [old, b] = [new Peer(start, one), new Peer(start, other)];
    const strand = linesWithId(old.text).find(({ id }) => id === ID)?.line.segments[0]?.strand ?? '';
    old.doc.transact(() => indexOf(old.text).source(strand).texts[0]?.setAttribute(name, value));
    return [old, b] as const;
  }

  test.each([
    ['due', '2027-01-04'],
    ['status', 'done'],
    ['assignees', ['lee']],
  ])('%s is a rival of a deletion that had not seen it, and goes with one that had', (name, value) => {
    const [old, b] = afterOldWrite(name, value);
    remove(b);
    meet(old, b);
    expect([attrsOf(b), findFindings(b.text).length]).toEqual([
      expect.objectContaining({ [name]: value }),
      1,
    ]);
    choose(b, b);
    expect([meet(old, b), findFindings(b.text)]).toEqual([[], []]);

    const [seen, c] = afterOldWrite(name, value);
    meet(seen, c);
    remove(c);
    expect([meet(seen, c), findFindings(c.text)]).toEqual([[], []]);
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
