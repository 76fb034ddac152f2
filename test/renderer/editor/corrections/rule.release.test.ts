// @vitest-environment happy-dom
// Rule D69, judged only by what each person saw: no merge, undo or restore may show what nobody wrote.
import { expect, test } from 'vitest';
import { syncKey } from '../../../../renderer/editor/binding/sync-state.ts';
import { deleteLines } from '../../../../renderer/editor/move/line-acts.ts';
import { findFindings } from '../../../../renderer/editor/review/findings.ts';
import { editAction } from '../../../../shared/doc/commands/actions.ts';
import { renewClient } from '../../../../shared/doc/own-clients.ts';
import { purgeDeletedText } from '../../../../shared/doc/purge.ts';
import { restoreVersion } from '../../../../shared/doc/restore-version.ts';
import { createUndoManager } from '../../../../shared/doc/undo.ts';
import { takeStep } from '../../../../shared/text/crdt/write/undo.ts';
import type { ActionItemNode } from '../../../../shared/text/rich-text.ts';
import { picker } from '../at-random/hands.ts';
import { Peer } from '../merge/peer.ts';
import { CORRECTIONS, OTHER_EDITS, wordsOf } from './acts.ts';
import { gather } from './gather.ts';
import { knownFaults, LIMITS, type Meeting, playMeetings } from './seeds.ts';

const wordsIn = (lines: readonly string[]) =>
  lines.flatMap((line) => line.match(/[\p{L}\p{N}]+(?:,+[\p{L}\p{N}]+)*/gu) ?? []);

test('D69: a word takes one correction, the same one once, and rivals are disputed', LIMITS, () =>
  playMeetings(async (meeting) => {
    const { pick, seed } = meeting;
    const { peers, any, meet, act } = gather(meeting, ['Pay 4000 plus 1,500 Monday'], 2 + (seed % 3 ? 0 : 1));
    for (let round = 0; round < 4; round += 1) {
      const before = wordsIn(any(peers).outline);
      const [place, habit] = [1 + pick(3), pick(1000)];
      for (const peer of peers) {
        // A new correction: typing on without moving the caret would continue the last one.
        peer.selectRange(1);
        // Those who share a habit make the same fix.
        const own = pick(3) === 0 ? picker(habit) : pick;
        for (let left = 1 + own(2); left > 0; left -= 1) {
          const [name, run] = Object.entries(CORRECTIONS)[own(Object.keys(CORRECTIONS).length)] ?? [];
          const word = wordsOf(peer)[place + Number(own(4) === 0)];
          await act(peer, `${name}`, () => word && run?.(peer, word, own));
        }
        const hasEdited = `${wordsIn(peer.outline)}` !== `${before}`;
        if (pick(6) === 0 && hasEdited) await act(peer, 'undo', () => peer.editor.commands.undo());
        if (pick(12) === 0) await act(peer, 'purge', () => purgeDeletedText(peer.doc));
      }
      const left = peers.map((peer) => peer.outline[0]?.split(' ') ?? []);
      const merged = meet().marked[0]?.split(' ') ?? [];
      expect(merged).toHaveLength(before.length);
      for (const [i, word] of merged.entries()) {
        const forms = [...new Set(left.map((words) => words[i]))];
        const changes = forms.filter((form) => form?.replace(/^,+|,+$/g, '') !== before[i]);
        if (changes.length < 2) expect(word).toBe(changes[0] ?? forms[0]);
        else expect(changes.map((form) => `«${form}»`)).toContain(word);
      }
      // Fixing a word by hand settles it.
      const fixer = any(peers);
      for (const [i, word] of merged.entries()) {
        const { from = 0, to = 0 } = wordsOf(fixer)[i] ?? {};
        const fixed = /\d/.test(word) ? `${7000 + pick(999)}` : 'Friday';
        if (/[«,]/.test(word)) await act(fixer, 'fix', () => fixer.selectRange(from, to).type(fixed));
      }
      const fixed = fixer.outline;
      expect(meet().marked).toEqual(fixed);
    }
  }, RARE.corrections),
);

/** Meetings of long runs that reach cases which the first seeds do not. */
const RARE = {
  corrections: [48, 5054, 5108, 5162],
  words: [44, 63, 284, 381, 420, 497, 620, 636, 1305, 7161, 400109, 2000601, 3000700],
  bullets: [281],
  actions: [42, 114, 441, 476, 487, 499, 967, 988, 1048, 1049, 1453],
  conversions: [448, 2505, 3121, 3310, 3539],
};

test('D69: every word shown is one that somebody left standing', LIMITS, () =>
  playMeetings(editWords, RARE.words),
);

knownFaults(editWords, { 3000045: 'rneee', 3000301: 'aet', 3001536: '0rtts', 3001804: 'ot' });

async function editWords(meeting: Meeting): Promise<void> {
  const { pick } = meeting;
  const lines = ['Pay 4000 now', 'not 1,500'];
  const { start, peers, any, newClient, gossip, meet, act } = gather(meeting, lines, 2 + pick(3));
  // A restore labels the text of a conflict that has ended.
  const standing = new Set([...wordsIn(lines), 'disputed']);
  const versions = [start];
  const commands = new Map<Peer, ReturnType<typeof createUndoManager>>();
  const check = (peer: Peer) => {
    const invented = wordsIn(peer.outline).filter((word) => !standing.has(word));
    expect(invented, 'words that nobody wrote').toEqual([]);
  };
  const edits = Object.entries({ ...CORRECTIONS, ...OTHER_EDITS });
  const choose = (peer: Peer) => {
    const choice = any(any(findFindings(peer.text))?.versions ?? [])?.choice;
    if (choice) peer.doc.transact(choice.apply, syncKey);
  };
  const others = Object.entries<(peer: Peer) => unknown>({
    undo: (peer) => peer.editor.commands.undo(),
    'undo twice, redo': ({ editor }) =>
      editor.commands.undo() && editor.commands.undo() && editor.commands.redo(),
    restore: (peer) => {
      commands.set(peer, commands.get(peer) ?? createUndoManager(peer.doc));
      restoreVersion(peer.doc, new Peer(any(versions), 9).doc, () => 'new');
    },
    'undo a restore': (peer) => {
      const [manager, step] = [commands.get(peer), commands.get(peer)?.undoStack.at(-1)];
      if (manager && step) takeStep(manager, 'undo', step);
    },
    purge: (peer) => purgeDeletedText(peer.doc),
    choose,
    'leave and come back': (peer) => renewClient(peer.doc, newClient()),
  });
  for (let round = 0; round < 3; round += 1) {
    const place = pick(4);
    for (let left = 2 + pick(5); left > 0; left -= 1) {
      const who = pick(peers.length);
      if (pick(20) === 0) {
        peers[who]?.close();
        peers[who] = new Peer((peers[who] as Peer).saved, newClient()).offline();
      }
      const peer = peers[who] as Peer;
      const word = wordsOf(peer)[place + Number(pick(3) === 0)] ?? wordsOf(peer)[0];
      if (word && pick(4) > 0) {
        const [name, run] = any(edits);
        const isAtCaret = name in CORRECTIONS && peer.editor.state.selection.head === word.to;
        await act(peer, name, () => run(peer, word, pick));
        // Typing on continues one's own version, also where another is shown.
        const own = /^type|backspace/.test(name) || isAtCaret ? peer.offered : [];
        for (const written of wordsIn([...peer.outline, ...own])) standing.add(written);
      } else {
        const [name, run] = any(others);
        await act(peer, name, () => run(peer));
        check(peer);
      }
      gossip(check);
    }
    versions.push(meet(check).saved);
  }
}

test('D69: a bullet stands under a parent that somebody gave it', LIMITS, () =>
  playMeetings(async (meeting) => {
    const { pick } = meeting;
    const lines = ['- b1', '- b2', '  - b3', '- b4'];
    const { peers, any, gossip, meet, act } = gather(meeting, lines, 2 + pick(2));
    const parentsIn = (outline: readonly string[]) => {
      const path: string[] = [];
      return outline.flatMap((line) => {
        const depth = line.search(/\S|$/) / 2;
        path.splice(depth, path.length, line.match(/b\d+/)?.[0] ?? '');
        return path[depth] ? [[path[depth], path[depth - 1] ?? ''] as const] : [];
      });
    };
    const given = new Map<string, Set<string>>();
    const learn = (outline: readonly string[]) => {
      for (const [line, parent] of parentsIn(outline))
        given.set(line, (given.get(line) ?? new Set()).add(parent));
    };
    learn(lines);
    // Where the parent is gone, or under the line itself, the line moves up to an ancestor.
    const allowed = (line: string, parents: Map<string, string>, seen = new Set<string>()): string[] =>
      [...(given.get(line) ?? [])].flatMap((parent) => {
        let above = parent;
        while (above && above !== line) above = parents.get(above) ?? '';
        const isLost = parent !== '' && (!parents.has(parent) || above === line);
        return isLost && !seen.has(parent) ? ['', ...allowed(parent, parents, seen.add(parent))] : parent;
      });
    const check = ({ outline }: Peer) => {
      const parents = new Map(parentsIn(outline));
      for (const [line, parent] of parents)
        expect(allowed(line, parents), `the parent of ${line}`).toContain(parent);
    };
    let count = 4;
    const acts = Object.entries<(peer: Peer) => unknown>({
      bullet: (peer) => peer.press('Enter').type(`b${++count}`),
      subBullet: (peer) => peer.press('Enter', 'Tab').type(`b${++count}`),
      indent: (peer) => peer.press('Tab'),
      outdent: (peer) => peer.editor.state.selection.$head.depth > 3 && peer.press('Shift-Tab'),
      up: (peer) => peer.press('Alt-Shift-ArrowUp'),
      down: (peer) => peer.press('Alt-Shift-ArrowDown'),
      remove: (peer) => wordsOf(peer).length > 3 && deleteLines(peer.editor),
    });
    for (let round = 0; round < 3; round += 1) {
      for (let left = 2 + pick(4); left > 0; left -= 1) {
        const [peer, [name, run]] = [any(peers), any(acts)];
        const word = any(wordsOf(peer));
        if (!word) continue;
        await act(peer, `${name} ${word.text}`, () => run(peer.selectRange(word.to)));
        learn(peer.outline);
        gossip(check);
      }
      meet(check);
    }
  }, RARE.bullets),
);

test('D69: an action keeps everyone’s assignees, and rival due dates are disputed', LIMITS, () =>
  playMeetings(async (meeting) => {
    const { pick } = meeting;
    const { peers, any, meet, act } = gather(meeting, ['@ call'], 2 + pick(2));
    const attrsOf = (peer: Peer) => (peer.content.content[0] as ActionItemNode).attrs;
    const set = (peer: Peer, patch: object) =>
      act(peer, JSON.stringify(patch), () => editAction(peer.doc, peer.item, 'call' as never, patch));
    for (let round = 0; round < 4; round += 1) {
      const before = attrsOf(any(peers));
      for (const peer of peers) {
        const [person, assignees] = [any(['ann', 'ben', 'cy']), before.assignees as readonly string[]];
        const toggled = assignees.includes(person)
          ? assignees.filter((id) => id !== person)
          : [...assignees, person];
        if (pick(3) > 0) await set(peer, { assignees: toggled });
        if (pick(2) > 0) await set(peer, { due: any(['2027-01-04', '2027-01-05', '2027-01-06', null]) });
      }
      const left = peers.map(attrsOf);
      const merged = meet();
      for (const person of ['ann', 'ben', 'cy'] as never[]) {
        const had = before.assignees.includes(person);
        const isToggled = left.some(({ assignees }) => assignees.includes(person) !== had);
        expect(attrsOf(merged).assignees.includes(person), person).toBe(had !== isToggled);
      }
      const dates = [...new Set(left.map(({ due }) => due))].filter((due) => due !== before.due);
      expect(dates.length > 0 ? dates : [before.due]).toContain(attrsOf(merged).due);
      expect(merged.marked).toEqual([dates.length > 1 ? '@ «call»' : '@ call']);
      if (dates.length > 1) await set(any(peers), { due: `2027-02-0${round + 1}` });
      expect(meet().marked).toEqual(['@ call']);
    }
  }),
);

test(
  'D69: an action is closed for the words it has, and deleted only with its details in sight',
  LIMITS,
  () =>
    playMeetings(
      async (meeting) => {
        const { pick } = meeting;
        const { peers, any, meet, act } = gather(meeting, ['Start', '@ call', 'End'], 2 + pick(2));
        const actionOf = (peer: Peer) => peer.content.content.find((node) => node.type === 'actionItem');
        const set = (peer: Peer, patch: object) => editAction(peer.doc, peer.item, 'call' as never, patch);
        const inAction = (peer: Peer) => peer.selectRange(peer.find('End') - 3);
        const lineOf = ({ outline }: Peer) => (outline.length > 2 ? outline[1] : undefined);
        const empty = (peer: Peer) => {
          const { $head } = inAction(peer).editor.state.selection;
          return $head.parentOffset > 0
            ? peer.selectRange($head.start(), $head.pos).press('Backspace')
            : peer;
        };
        let count = 0;
        const acts = Object.entries<(peer: Peer) => unknown>({
          tick: (peer) => set(peer, { status: actionOf(peer)?.attrs.status === 'done' ? 'open' : 'done' }),
          date: (peer) => set(peer, { due: `${2027 + ++count}-01-04` }),
          assign: (peer) => set(peer, { assignees: [`p${++count}`] }),
          reword: (peer) => inAction(peer).type(` w${++count}`),
          remove: (peer) => deleteLines(inAction(peer).editor),
          // The rare meetings were found without these.
          ...(!RARE.actions.includes(meeting.seed) && {
            empty,
            'empty, make plain': (peer: Peer) => empty(peer).press('Backspace'),
            'erase by Backspace': (peer: Peer) => empty(peer).press('Backspace', 'Backspace'),
            'make a decision': (peer: Peer) =>
              lineOf(peer) !== '@ ' && peer.selectRange(peer.find('Start') + 8).press('Ctrl-Shift-d'),
          }),
        });
        for (let round = 0; round < 4 && actionOf(any(peers)); round += 1) {
          const before = actionOf(any(peers))?.attrs;
          for (const peer of peers) {
            for (let left = pick(3); left > 0 && actionOf(peer); left -= 1) {
              const [name, run] = any(acts);
              await act(peer, name, () => run(peer));
              if (pick(6) === 0) await act(peer, 'undo', () => peer.editor.commands.undo());
            }
          }
          const left = peers.map((peer) => ({ attrs: actionOf(peer)?.attrs, text: lineOf(peer) }));
          const merged = meet();
          // An action without words has nothing to highlight; its versions stand in the margin.
          const isMarked =
            lineOf(merged) === '@ ' ? merged.offered.length > 1 : merged.marked.join().includes('«');
          if (left.some(({ attrs }) => attrs && attrs.due !== before?.due))
            expect(actionOf(merged), 'an action with a new date').toBeDefined();
          if (actionOf(merged) && left.some(({ attrs }) => !attrs)) expect(isMarked, 'undeleted').toBe(true);
          const isEmpty = (text?: string) => text === '' || text === '@ ';
          if (isEmpty(lineOf(merged)))
            expect(
              left.some(({ text }) => isEmpty(text)),
              'emptied',
            ).toBe(true);
          if (actionOf(merged)?.attrs.status === 'done' && before?.status !== 'done' && !isMarked)
            expect(left.flatMap(({ attrs, text }) => (attrs?.status === 'done' ? text : []))).toContain(
              merged.outline[1],
            );
          const judge = any(peers);
          for (let most = 5; most > 0 && findFindings(judge.text).length > 0; most -= 1) {
            const choice = any(any(findFindings(judge.text)).versions).choice;
            await act(judge, 'choose', () => judge.doc.transact(() => choice?.apply(), syncKey));
          }
          const chosen = judge.outline;
          expect(meet().marked).toEqual(chosen);
        }
      },
      [...RARE.actions, ...RARE.conversions],
    ),
);
