// @vitest-environment happy-dom
// Offline edits of the releases. Those of c126677e were recorded from its editor, each as Yjs client 10 and as client 20;
// 4f8ff74 is played by the binding that it used.
import { describe, expect, test } from 'vitest';
import * as Y from 'yjs';
import { editAction } from '../../../../shared/doc/commands/actions.ts';
import { readRecord } from '../../../../shared/doc/record.ts';
import { restoreVersion } from '../../../../shared/doc/restore-version.ts';
import { checkVersion, upgrade } from '../../../../shared/doc/upgrade.ts';
import { latestPublished } from '../../../../shared/publish/published.ts';
import approved from '../../../fixtures/released-881e2861/approved-merges.json' with { type: 'json' };
import recorded from '../../../fixtures/released-c126677e/offline-edits.json' with { type: 'json' };
import { fromOutline } from '../../../shared/text/outline.ts';
import { Peer, startWith, sync, writeAsOldApp } from '../merge/peer.ts';

type Recorded = keyof typeof recorded.edits;

const START = { item: recorded.item as never, update: Buffer.from(recorded.start, 'base64') };

function receive(peer: Peer, name: Recorded, which: number) {
  Y.applyUpdate(peer.doc, Buffer.from(recorded.edits[name][which] ?? '', 'base64'));
  return peer;
}

function upgraded(client: number) {
  const peer = new Peer(START, client);
  upgrade(peer.doc);
  return peer;
}

describe.each([0, 1])('D69: edits of c126677e, order %i', (order) => {
  const both = (first: Recorded, second: Recorded) =>
    receive(receive(upgraded(15), first, order), second, 1 - order);

  test('two of them', () => {
    expect(both('adds a zero', 'adds a zero').marked[0]).toBe('Pay 40000 or 1,500');
    expect(both('changes 1 to 2', 'changes 1 to 2').marked[0]).toBe('Pay 4000 or 2,500');
    expect(both('adds a zero', 'changes 1 to 2').marked[0]).toBe('Pay 40000 or 2,500');
    expect(both('changes 1 to 2', 'changes 5 to 8').offered.sort()).toEqual(['1,800', '2,500']);
    expect(both('adds a sub-bullet', 'adds a bullet').marked.slice(2, 5)).toEqual([
      '- Budget',
      '  - rejected',
      '- Canteen',
    ]);
    expect(both('restores two lines', 'restores two lines').marked.slice(4)).toEqual([
      'Roof leaks',
      'Door too',
    ]);
  });

  test('one of them, and one made here', () => {
    const against = (name: Recorded, act: (peer: Peer) => unknown) => {
      const peer = upgraded(15);
      act(peer);
      return receive(peer, name, order);
    };
    expect(against('adds a zero', (peer) => peer.after('4').type('0')).marked[0]).toBe('Pay 40000 or 1,500');
    expect(against('adds a zero', (peer) => peer.before('4').type('1')).offered.sort()).toEqual([
      '14000',
      '40000',
    ]);
    const change = (peer: Peer) => peer.select('5').type('8');
    expect(against('changes 1 to 2', change).offered.sort()).toEqual(['1,800', '2,500']);
    expect(against('replaces 1,500 by 990 and purges', change).offered.sort()).toEqual(['1,800', '990']);
    expect(against('cuts a line', (peer) => peer.select('not ').press('Backspace')).marked[1]).toBe(
      '«was approved»',
    );
    const nested = ['- Budget', '  - rejected', '- Canteen'];
    expect(
      against('adds a sub-bullet', (peer) =>
        peer.after('Budget').press('Enter').type('Canteen'),
      ).marked.slice(2, 5),
    ).toEqual(nested);
    expect(
      against('adds a bullet', (peer) =>
        peer.after('Budget').press('Enter', 'Tab').type('rejected'),
      ).marked.slice(2, 5),
    ).toEqual(nested);
    const version = receive(upgraded(3), 'restores two lines', 0).doc;
    const restored = against('restores two lines', ({ doc }) => restoreVersion(doc, version, () => 'new'));
    expect(restored.marked.slice(4)).toEqual(['Roof leaks', 'Door too']);
    const action = against('sets an assignee and a date', ({ doc, item }) =>
      editAction(doc, item, 'call' as never, { assignees: ['ben'], due: '2027-01-05' } as never),
    );
    expect(action.marked[3]).toBe('@ «call»');
    expect(action.content.content[3]).toMatchObject({ attrs: { assignees: ['ann', 'ben'] } });
  });
});

describe.each([
  [1, 2],
  [2, 1],
])('D69: edits of 4f8ff74, clients %i and %i', (one, other) => {
  const start = startWith(['Pay 4000 or 1,500'], 1);
  const old = (client: number, line: string) => {
    const peer = new Peer(start, client);
    writeAsOldApp(peer.text, fromOutline([line]));
    return peer;
  };
  const merged = (a: Peer, b: Peer) => {
    sync(a, b);
    return a;
  };

  test('two of them', () => {
    expect(merged(old(one, 'Pay 40000 or 1,500'), old(other, 'Pay 40000 or 1,500')).marked).toEqual([
      'Pay 40000 or 1,500',
    ]);
    expect(merged(old(one, 'Pay 4000 or 2,500'), old(other, 'Pay 4000 or 3,500')).offered.sort()).toEqual([
      '2,500',
      '3,500',
    ]);
  });

  test.each([
    ['Pay 4000 or 2,500', '2,500'],
    ['Pay 4000 or 1,50', '1,50'],
    ['Pay 4000 or 99', '99'],
  ])('"%s", and a correction made here', (line, figure) => {
    const here = new Peer(start, one).select('5').type('8');
    expect(merged(here, old(other, line)).offered.sort()).toEqual(['1,800', figure].sort());
  });
});

test.each(approved)(
  'D69: minutes that 881e2861 merged and approved read as they did: $name',
  ({ item, update, shown, offered }) => {
    const peer = new Peer({ item: item as never, update: Buffer.from(update, 'base64') }, 15);
    const version = () => latestPublished(readRecord(peer.doc))?.approved;
    const publication = version()?.publication;
    upgrade(peer.doc);
    expect(checkVersion(peer.doc, 3), 'to that release').toBe('newer');
    expect([peer.marked, peer.offered, version()?.isAmended]).toEqual([shown, offered, false]);
    peer.selectRange(1).type('Not ');
    expect(version()).toMatchObject({ isAmended: true, publication });
  },
);
