// Three people who write on one item at once, and what must hold whatever they do.
//
// What is right for an action item (and a decision, and a remark), which has an id:
// - Only who takes it away makes it go: by deleting, cutting, typing over it, joining it to another line, making it another
//   kind of line, or by undo of what brought it. Every other act leaves it, wherever it stands.
// - Cut here and pasted here it is the same one. A copy, or a second paste, is a new one.
// - Taken away by one while another sets its fields, it is gone for both. What one of them brings back (undo, paste) before
//   they meet is there.
// - Joined to a line that another deletes, it is gone, even if the join is undone meanwhile.
// - Moved to the other text by two at once, it stands twice. One keeps the id, the other gets a new one (D52).
// - Made of a line that another deletes or converts at that moment, it may give way.
// - Made of an action whose fields another sets at that moment, it is offered in a conflict, and the action is shown.

import * as Y from 'yjs';
import { undoManagerOf } from '../../../../renderer/editor/undo.ts';
import { partLines } from '../../../../shared/doc/line-ids.ts';
import { layoutOf } from '../../../../shared/text/crdt/read/text-index.ts';
import { lineId, typeOf } from '../../../../shared/text/flatten.ts';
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
  /** For each id made since they met, its line's first segment; and who changed what such a segment is. */
  const made = new Map<string, string>();
  const reshapedBy = new Map<string, Set<Person>>();
  /** The id that each first segment has had. */
  const homes = new Map([...shapesOf(people[0] as Person)].filter(([, id]) => known.has(id)));
  const network = connect(people, (to, update, origin) => Y.applyUpdate(to.doc, update, origin));
  const meet = () => {
    network.settle();
    for (const { doc } of people) partLines(doc);
    network.settle();
    for (const person of people) checkPerson(person);
    checkSame(people);
    const ids = new Set(linesOf(people[0] as Person).map(({ id }) => id));
    const excused = new Set([...taken.values()].flatMap((one) => [...one]));
    const offered = disputedKinds(people[0] as Person);
    const lost = [...known].filter(
      (id) =>
        !ids.has(id) &&
        !excused.has(id) &&
        !offered.has(made.get(id) ?? '') &&
        (reshapedBy.get(made.get(id) ?? '')?.size ?? 0) < 2,
    );
    if (lost.length > 0) throw new Error(`Nobody took it away: ${lost}`);
    known.clear();
    made.clear();
    reshapedBy.clear();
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
    const shapes = shapesOf(person);
    const segments = segmentsOf(person);
    what.run(editor, pick, person);
    const left = segmentsOf(person);
    const isDeletedInJoin = (head: string) => segments.has(head) && !left.has(head) && !shapes.has(head);
    for (const [head, id] of homes) if (isDeletedInJoin(head)) taken.get(person)?.add(id);
    const reshaped = shapesOf(person);
    for (const head of [...shapes.keys(), ...reshaped.keys()]) {
      if (shapes.get(head) === reshaped.get(head)) continue;
      reshapedBy.set(head, (reshapedBy.get(head) ?? new Set<Person>()).add(person));
      made.set(reshaped.get(head) ?? '', head);
    }
    const after = linesOf(person).map(({ id }) => id);
    for (const [head, id] of reshaped) if (after.includes(id)) homes.set(head, id);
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

/** By first segment, each line's id, or its type where it has none. */
function shapesOf({ texts }: Person): Map<string, string> {
  const lines = texts.flatMap((text) => layoutOf(text).lines);
  return new Map(
    lines.map(({ segments, fields }) => [segments[0]?.id ?? '', lineId(fields) ?? typeOf(fields)]),
  );
}

function segmentsOf({ texts }: Person): Set<string> {
  const segments = texts.flatMap((text) => layoutOf(text).lines).flatMap((line) => line.segments);
  return new Set(segments.flatMap(({ id, isEmpty }) => (isEmpty ? [] : id)));
}

/** The first segments of the lines whose kind is in conflict. */
function disputedKinds({ texts }: Person): Set<string> {
  const heads = texts.flatMap((text) => layoutOf(text).lines).flatMap(({ segments }) => segments.slice(0, 1));
  return new Set(
    heads.flatMap(({ id, conflicts }) => (conflicts.some(({ name }) => name === 'type') ? id : [])),
  );
}

function hasTwice(ids: readonly string[]): boolean {
  return new Set(ids).size < ids.length;
}

/** All letters, in the order of the alphabet: lines may change places. */
function lettersOf({ editors }: Person): string {
  const words = editors.map(({ state }) => state.doc.textContent).join('');
  return [...words.replace(/\s/g, '')].sort().join('');
}
