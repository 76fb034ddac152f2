// Three people who write on one item at once, and what must hold whatever they do.
//
// What is right for an action item (and a decision, and a remark), which has an id:
// - Only who takes it away makes it go: by deleting, cutting, typing over it, joining it to another line, making it another
//   kind of line, or by undo of what brought it. Every other act leaves it, wherever it stands.
// - Cut here and pasted here it is the same one. A copy, or a second paste, is a new one.
// - Taken away by one while another edits it, it is gone for both: so is every deleted line. What one of them brings back
//   (undo, paste) before they meet is there.
// - Moved by two at once, or back by undo after its paste, it stands twice. One keeps the id, the other gets a new one (D52).
// - Put into a list item, cell or quotation that another takes apart at that moment, it stays (D68), unless who put it there
//   hears of it from a third who had both.

import * as Y from 'yjs';
import { undoManagerOf } from '../../../../renderer/editor/undo.ts';
import { partLines } from '../../../../shared/doc/line-ids.ts';
import { ACTS } from './acts.ts';
import { checkPerson, checkSame } from './checks.ts';
import { aim, picker } from './hands.ts';
import { mayGo } from './may-go.ts';
import { connect } from './network.ts';
import { createStart, describe, linesOf, openPerson, type Person } from './person.ts';

/** Everything about it follows from these numbers and what was done before. */
export interface Step {
  readonly act: string;
  readonly who: number;
  readonly where: number;
  readonly seed: number;
}

const NAMES = ['A', 'B', 'C'];

export function createWorld() {
  const start = createStart();
  const people = NAMES.map((name, i) => openPerson(name, i + 1, start));
  /** Ids that must be there when all meet: those they had when they last met, and those made since. */
  const known = new Set(people.flatMap((person) => linesOf(person).map(({ id }) => id)));
  /** Whom somebody took away and did not bring back. */
  const taken = new Map(people.map((person) => [person, new Set<string>()]));
  const network = connect(people, (to, update, origin) => Y.applyUpdate(to.doc, update, origin));
  const meet = () => {
    network.settle();
    for (const { doc } of people) partLines(doc);
    network.settle();
    for (const person of people) checkPerson(person);
    checkSame(people);
    const ids = new Set(linesOf(people[0] as Person).map(({ id }) => id));
    const excused = new Set([...taken.values()].flatMap((one) => [...one]));
    const lost = [...known].filter((id) => !ids.has(id) && !excused.has(id));
    if (lost.length > 0) throw new Error(`Nobody took it away: ${lost}`);
    known.clear();
    for (const id of ids) known.add(id);
    for (const one of taken.values()) one.clear();
  };

  const act = (name: string, person: Person, where: number, seed: number) => {
    const what = ACTS[name];
    const editor = person.editors[where];
    if (!what || !editor) throw new Error(`No such act: ${name}`);
    const pick = picker(seed);
    // After a pause begins another step to undo.
    if (seed % 4 > 0) undoManagerOf(person.texts[where] as Y.XmlFragment).stopCapturing();
    aim(editor, what.aim, pick);
    if (pick(3) > 0) editor.commands.focus();
    const before = linesOf(person).map(({ id }) => id);
    const words = lettersOf(person);
    const { doc, selection } = editor.state;
    const allowed = mayGo(what.takes, editor);
    what.run(editor, pick, person);
    const after = linesOf(person).map(({ id }) => id);
    const gone = before.filter((id) => !after.includes(id));
    const fault =
      (gone.some((id) => !allowed.has(id)) && `took away ${gone}`) ||
      (what.takes !== 'own' && hasTwice(after) && !hasTwice(before) && 'doubled a line') ||
      (after.includes('') && !before.includes('') && what.takes !== 'own' && 'made a line without an id') ||
      (what.keepsWords && lettersOf(person) !== words && 'changed the words');
    if (fault) {
      const place = `${selection.constructor.name} ${selection.anchor} to ${selection.head}`;
      throw new Error(
        `${name} ${fault}\nfrom ${describe(doc)}\n${place}\nto   ${describe(editor.state.doc)}`,
      );
    }
    for (const id of gone) taken.get(person)?.add(id);
    for (const id of after) {
      if (before.includes(id)) continue;
      known.add(id);
      taken.get(person)?.delete(id);
    }
  };

  return {
    people,
    do: ({ act: name, who, where, seed }: Step) => {
      const pick = picker(seed);
      if (name === 'meet') meet();
      else if (name === 'cut off') network.cut(who);
      else if (name === 'heal') network.heal(who);
      else if (name === 'deliver') network.deliver(pick(1000), pick(4));
      else if (name === 'part') partLines((people[who] as Person).doc);
      else act(name, people[who] as Person, where, seed);
    },
    dispose: () => {
      for (const person of people) person.dispose();
    },
  };
}

function hasTwice(ids: readonly string[]): boolean {
  return new Set(ids).size < ids.length;
}

/** All letters, in the order of the alphabet: lines may change places. */
function lettersOf({ editors }: Person): string {
  const words = editors.map(({ state }) => state.doc.textContent).join('');
  return [...words.replace(/\s/g, '')].sort().join('');
}
