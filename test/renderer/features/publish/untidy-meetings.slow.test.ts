// Random meetings whose truth is known: who came, who is who, and what was decided. They are held untidily, and the questions
// are answered truthfully. What the PDF's layout then states is compared with the truth.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import * as Y from 'yjs';
import {
  convertLine,
  dropTicks,
  effectOnVotes,
  markPresent,
  takeRoll,
} from '../../../../renderer/features/publish/questions/answers.ts';
import { findQuestions } from '../../../../renderer/features/publish/questions/find-questions.ts';
import { readFacts } from '../../../../renderer/features/publish/questions/read-facts.ts';
import { lastingConflicts } from '../../../../renderer/session/meeting/lasting-conflicts.ts';
import { addTyped } from '../../../../renderer/session/meeting/people/add-typed.ts';
import { editAction } from '../../../../shared/doc/commands/actions.ts';
import { appendBlocks } from '../../../../shared/doc/commands/append-action.ts';
import { editMeta } from '../../../../shared/doc/commands/meeting.ts';
import { mergePeople, nameEntry } from '../../../../shared/doc/commands/people.ts';
import { appendRunEvent } from '../../../../shared/doc/commands/run.ts';
import { noteVote, updateVotes } from '../../../../shared/doc/commands/voting.ts';
import { countConflicts } from '../../../../shared/doc/conflicts.ts';
import { readFloor, readVotes } from '../../../../shared/doc/read-floor.ts';
import { readRecord, writeRecord } from '../../../../shared/doc/record.ts';
import { itemText } from '../../../../shared/doc/texts.ts';
import { noteWriter } from '../../../../shared/doc/writers.ts';
import type { MeetingRecord, Person } from '../../../../shared/domain/meeting.ts';
import { collectRegisters, plainText } from '../../../../shared/domain/registers/registers.ts';
import { changeResult } from '../../../../shared/domain/voting/record-vote.ts';
import { USUAL_RULES } from '../../../../shared/domain/voting/rules.ts';
import { descendants, textOfSpans } from '../../../../shared/publish/layout/blocks.ts';
import type { Block } from '../../../../shared/publish/layout/model.ts';
import { defaultPublishOptions } from '../../../../shared/publish/publish-options.ts';
import { setLineAttrs } from '../../../../shared/text/crdt/lines.ts';
import { fork, meet, newId, present } from '../../../shared/doc/peers.ts';
import { withMeta } from '../../../shared/publish/export-samples.ts';
import {
  action,
  bullets,
  day,
  decision,
  emptyRecord,
  instant,
  item,
  motion,
  NOW,
  para,
  person,
  point,
} from '../../../shared/publish/sample-record.ts';
import { buildPrintable } from '../../../shared/publish/whole-meeting.ts';

const NAMES = ['Ann Lee', 'Carl Ostrom', 'Dina Roy', 'Emil Voss', 'Fay Wu'];
const [ME = '', OTHER_CARL, GUEST] = [NAMES[0], 'Carl', 'Gus Hale'];
const THINGS = ['roof', 'hall', 'gate', 'van', 'sign'];
const [ITEM, MEETING] = ['Business' as never, 'meeting' as never];
const START = instant('2026-03-10T10:00Z');
const minute = (count: number) => (START + count * 60_000) as never;

const PERSON = fc.record({ came: fc.boolean(), isTyped: fc.boolean() });
const LINE = fc.record({
  is: fc.constantFrom('decision', 'task', 'talk'),
  /** `text`: the note-taker typed on past the offer. `bare`: an action item got no assignee. */
  as: fc.constantFrom('line', 'text', 'bullet', 'bare'),
  who: fc.nat(),
});
const STORY = fc.record({
  people: fc.array(PERSON, { minLength: 2, maxLength: NAMES.length }),
  lines: fc.array(LINE, { maxLength: THINGS.length }),
  roll: fc.constantFrom('full', 'none', 'herself', 'latecomer', 'all but me'),
  me: fc.constantFrom('listed', 'nameless', 'unlisted'),
  guest: fc.constantFrom(null, 'came', 'stayed away'),
  hasOtherCarl: fc.boolean(),
  isTimed: fc.boolean(),
});
type Story = typeof STORY extends fc.Arbitrary<infer S> ? S : never;

const first = (name: string) => name.split(' ')[0] ?? '';
const TIDY: Story = {
  people: [0, 1, 2].map(() => ({ came: true, isTyped: false })),
  lines: [],
  ...{ roll: 'full', me: 'listed', guest: null, hasOtherCarl: false, isTimed: true },
};

function hold(story: Story) {
  const cast = story.people.map((each, at) => ({
    ...each,
    name: NAMES[at] ?? '',
    came: each.came || at < 2,
  }));
  if (story.hasOtherCarl) cast.push({ name: OTHER_CARL, came: true, isTyped: false });
  const isListed = story.me !== 'unlisted' || story.roll !== 'none';
  const me = { user: 'u-ann', name: story.me === 'nameless' && story.roll !== 'all but me' ? '' : ME };
  /** Whom each entry stands for. */
  const who = new Map<string, string>();
  const entry = (name: string, shown = name, fields: Partial<Person> = {}) => {
    who.set(`p-${who.size}`, name);
    return person(`p-${who.size - 1}`, shown, fields);
  };
  const listed = cast.filter(({ name }) => isListed || name !== ME).map(({ name }) => entry(name));
  const typed = cast
    .filter(({ isTyped, came, name }) => isTyped && came && name !== ME)
    .filter(({ name }) => !(story.hasOtherCarl && first(name) === OTHER_CARL))
    .map(({ name }) => entry(name, first(name)));
  const guests = story.guest && story.roll === 'none' ? [entry(GUEST, GUEST, { kind: 'guest' })] : [];
  const idOf = (name: string) => [...typed, ...listed].find(({ id }) => who.get(id) === name)?.id;
  const came = cast.filter((each) => each.came).map(({ name }) => name);
  const doc = new Y.Doc();
  const people = [...listed, ...typed, ...guests];
  const days = [day('d', '2026-03-10', [item('Business', { presenters: typed.map(({ id }) => id) })])];
  writeRecord(doc, withMeta(emptyRecord({ people, days }), { timeZone: 'UTC' as never, createdAt: START }));
  noteWriter(doc, doc.clientID, me);
  if (story.isTimed)
    for (const press of [
      { type: 'start', item: ITEM, at: minute(0) },
      { type: 'end', at: minute(60) },
    ])
      appendRunEvent(doc, { id: newId(), by: me.name, ...press } as never, me.user);

  const ticked = {
    full: came,
    none: [],
    herself: came.slice(1, 2),
    latecomer: story.isTimed ? came.slice(1, 2) : [],
    'all but me': came.slice(1),
  }[story.roll];
  for (const name of ticked) {
    const { id } = present(listed.find((each) => who.get(each.id) === name));
    markPresent(doc, newId, id, [minute(story.roll === 'latecomer' ? 20 : 0)]);
  }

  const [decided, tasks] = [[] as string[], new Map<string, string>()];
  const blocks = story.lines.map(({ is, as, who: pick }, at) => {
    const thing = THINGS[at] ?? '';
    const plain = (words: string) =>
      as === 'bullet' ? bullets(point('Noted'), point(words), point('More')) : para(words);
    // This reads like a task, and is none.
    if (is === 'talk') return plain(`${came[1]} will talk about the ${thing} some day`);
    if (is === 'decision') {
      decided.push(thing);
      return as === 'line'
        ? decision(`d${at}`, `We mend the ${thing}`)
        : plain(`Agreed that we mend the ${thing}`);
    }
    const owners = came.filter((name) => name !== OTHER_CARL);
    const name = owners[pick % owners.length] ?? '';
    tasks.set(thing, name);
    if (as === 'bare' && idOf(name)) return action(`a${at}`, `check the ${thing}`);
    if (as !== 'line' && name !== ME) return plain(`${name} to check the ${thing}`);
    const id = name === ME ? addTyped(doc, newId, { name: 'Me', kind: 'named' }, me) : present(idOf(name));
    return action(`a${at}`, `check the ${thing}`, { assignees: [id] });
  });
  appendBlocks(doc, ITEM, [para('We met.'), ...blocks]);
  const absent = cast.flatMap((each) => (each.came ? [] : each.name));
  const truth = {
    came,
    absent,
    guests: guests.length > 0 && story.guest === 'came' ? [GUEST] : [],
    decided,
    tasks,
  };
  return { doc, me, who, truth };
}
type Held = ReturnType<typeof hold>;

const questionsOf = ({ doc, me }: Pick<Held, 'doc' | 'me'>, left: readonly string[] = []) =>
  findQuestions(readRecord(doc), { what: 'minutes' }, { ...readFacts(doc, me), left });

/** Answers the question at `pick` until none is left, so the order varies. */
function answerTruthfully(held: Held, pick: number): void {
  const { doc, me, who, truth } = held;
  const left: string[] = [];
  const nameOf = ({ id }: Person) => who.get(id) ?? ME;
  const hasCome = (each: Person) => [...truth.came, ...truth.guests].includes(nameOf(each));
  for (let presses = 0; presses < 40; presses += 1) {
    const questions = questionsOf(held, left);
    const question = questions[pick % questions.length];
    if (!question) return;
    const { offer, quote = '', key } = question;
    const thing = THINGS.find((each) => quote.includes(each)) ?? '';
    const same = offer?.kind === 'same' && offer.others.find((each) => nameOf(each) === nameOf(offer.person));
    if (offer?.kind === 'attendance') {
      const came = offer.invited.filter((each) => hasCome(each.person));
      const away = offer.invited.flatMap((each) => (hasCome(each.person) ? [] : each.person));
      takeRoll(doc, { newId, me }, [...came, ...(offer.me ? [offer.me] : [])], away, offer.replaces);
    } else if (offer?.kind === 'present' && hasCome(offer.person))
      markPresent(doc, newId, offer.person.id, offer.from);
    else if (offer?.kind === 'same' && same) mergePeople(doc, offer.person.id, same.id);
    else if (offer?.kind === 'name') {
      nameEntry(doc, offer.person, ME);
      me.name = ME;
    } else if (offer?.kind === 'assignee') {
      const owner = readRecord(doc).people.find((each) => nameOf(each) === truth.tasks.get(thing));
      editAction(doc, offer.item, offer.action, { assignees: [present(owner).id] });
    } else if (offer && 'words' in offer && (truth.tasks.has(thing) || truth.decided.includes(thing)))
      convertLine(doc, { newId, meeting: MEETING }, offer);
    else left.push(key);
  }
  throw new Error('The questions do not end');
}

const wordsOf = (blocks: readonly Block[]): string =>
  descendants(blocks)
    .flatMap((block) => ('spans' in block ? textOfSpans(block.spans) : []))
    .join(' ');

/** What the layout states, in the form of the truth. */
function stated({ doc }: Held) {
  const { blocks } = buildPrintable(readRecord(doc), defaultPublishOptions('minutes', NOW));
  const rows = descendants(blocks)
    .flatMap((block) => (block.type === 'table' ? block.rows : []))
    .map(({ cells }) => cells.map(wordsOf));
  const names = (label: RegExp) =>
    rows
      .filter(([head = '']) => label.test(head))
      .flatMap(([, list = '']) => list.replace(/ \([^)]*\)/g, '').split(', '))
      .sort();
  const thingIn = (words = '') => THINGS.find((each) => words.includes(each)) ?? words;
  const numbered = (letter: string) =>
    rows.filter(([head = '']) => new RegExp(`^\\W*${letter}\\d+$`).test(head));
  return {
    came: names(/^(Present|Attendees)$/),
    absent: names(/^Absent$/),
    guests: names(/^Guests$/),
    decided: numbered('D').map(([, words]) => thingIn(words)),
    tasks: new Map(numbered('A').map(([, words, owner]) => [thingIn(words), owner])),
  };
}

const truthOf = ({ truth }: Held) => ({
  ...truth,
  came: truth.came.toSorted(),
  absent: truth.absent.toSorted(),
});

test('after truthful answers, the minutes of an untidy meeting state who came and what was decided', () => {
  let wrongAtFirst = 0;
  fc.assert(
    fc.property(STORY, fc.nat(), (story, pick) => {
      const held = hold(story);
      const before = stated(held);
      answerTruthfully(held, pick);
      expect(stated(held)).toEqual(truthOf(held));
      wrongAtFirst += Number(JSON.stringify(before) !== JSON.stringify(stated(held)));
    }),
    { numRuns: Number(process.env.QUORUM_MEETINGS ?? 60) },
  );
  expect(wrongAtFirst).toBeGreaterThan(0);
});

test('a tidy meeting gets no question, and its minutes are right', () => {
  fc.assert(
    fc.property(STORY, ({ people, lines, isTimed }) => {
      const held = hold({
        ...{ ...TIDY, isTimed },
        people: people.map((each) => ({ ...each, isTyped: false })),
        lines: lines.flatMap((each) => (each.is === 'talk' ? [] : { ...each, as: 'line' as const })),
      });
      expect([questionsOf(held), stated(held)]).toEqual([[], truthOf(held)]);
    }),
    { numRuns: 20 },
  );
});

test('two people who give the same answers at once get one decision, one action item and one roll call', () => {
  const lines = [
    { is: 'decision', as: 'bullet', who: 0 },
    { is: 'task', as: 'text', who: 1 },
  ] as const;
  const people = TIDY.people.map((each) => ({ ...each, isTyped: true }));
  const ann = hold({ ...TIDY, people, lines: [...lines], roll: 'none' });
  const other = { ...ann, doc: fork(ann.doc) };
  answerTruthfully(ann, 0);
  answerTruthfully(other, 3);
  meet(ann.doc, other.doc);
  expect([stated(ann), stated(other)]).toEqual([truthOf(ann), truthOf(ann)]);
  expect([questionsOf(ann), countConflicts(ann.doc, ITEM)]).toEqual([[], 0]);
  expect(readRecord(ann.doc).days[0]?.blocks[0]?.items.map(({ minutes }) => plainText(minutes))).toEqual([
    'We met.\nNoted\nAgreed that we mend the roof\nMore\ncheck the hall',
  ]);
});

/** The same meeting on another device, whose user believes that those came whom `hasCome` picks. */
function believing(held: Held, name: string, hasCome: (at: number) => boolean): Held {
  const [doc, me] = [fork(held.doc), { user: name, name }];
  noteWriter(doc, doc.clientID, me);
  // Both users know that Ann came, who wrote the minutes.
  const came = readRecord(doc).people.flatMap((each, at) => (at === 0 || hasCome(at) ? each.name : []));
  return { ...held, doc, me, truth: { ...held.truth, came, guests: [] } };
}

test('where attendance was answered differently on two devices, a question settles it for both', () => {
  const belief = fc.array(fc.boolean(), { minLength: 7, maxLength: 7 });
  fc.assert(
    fc.property(STORY, belief, belief, ({ people, guest, isTimed }, hers, his) => {
      const plain = people.map((each) => ({ ...each, isTyped: false }));
      const held = hold({ ...TIDY, people: plain, guest, isTimed, roll: 'none' });
      const names = readRecord(held.doc).people.map(({ name }) => name);
      const ann = believing(held, ME, (at) => !!hers[at]);
      const carl = believing(held, 'Carl Ostrom', (at) => !!his[at]);
      const differing = names.filter((_, at) => at > 0 && hers[at] !== his[at]);
      // In the second round both answer that question apart, and each insists.
      for (const _round of [1, 2]) {
        for (const each of [ann, carl]) answerTruthfully(each, 0);
        meet(ann.doc, carl.doc);
        const asked = questionsOf(ann).flatMap(({ offer }) =>
          offer?.kind === 'attendance' ? offer.invited : [],
        );
        expect(asked.map((each) => each.person.name)).toEqual(differing);
      }
      answerTruthfully(ann, 0);
      meet(ann.doc, carl.doc);
      const { came, guests, absent } = stated(carl);
      expect([[...came, ...guests].sort(), guests, absent, questionsOf(carl)]).toEqual([
        ann.truth.came.toSorted(),
        ann.truth.came.filter((name) => name === GUEST),
        names.filter((name) => name !== GUEST && !ann.truth.came.includes(name)).sort(),
        [],
      ]);
    }),
    { numRuns: Number(process.env.QUORUM_MEETINGS ?? 40) },
  );
});

test('people who share a roll call, tick themselves or add a latecomer get no question', () => {
  const held = hold({ ...TIDY, people: NAMES.map(() => ({ came: true, isTyped: false })), roll: 'none' });
  const tick = ({ doc }: Held, at: number, ...who: number[]) =>
    who.map((each) => markPresent(doc, newId, `p-${each}` as never, [minute(at)]));
  const device = (name: string) => believing(held, name, () => true);
  const [ann, carl, dina] = [device(ME), device('Carl Ostrom'), device('Dina Roy')];
  tick(dina, 0, 2);
  tick(ann, 0, 0, 2);
  meet(ann.doc, carl.doc);
  tick(carl, 0, 1, 3);
  meet(ann.doc, carl.doc);
  const again = believing(ann, 'Emil Voss', () => true);
  for (const each of [ann, again]) tick(each, 20, 4);
  for (const each of [dina, again]) meet(ann.doc, each.doc);
  expect(questionsOf(ann)).toEqual([]);
});

test('a late arrival that a roll call from another device hides is asked about first, and then printed', () => {
  const held = hold({ ...TIDY, people: NAMES.map(() => ({ came: true, isTyped: false })), roll: 'none' });
  const [ann, ben] = [believing(held, ME, () => true), believing(held, 'Carl Ostrom', () => true)];
  for (const who of NAMES.keys()) {
    markPresent(ben.doc, newId, `p-${who}` as never, [minute(0)]);
    if (who !== 3) markPresent(ann.doc, newId, `p-${who}` as never, [minute(who === 2 ? 20 : 0)]);
  }
  meet(ann.doc, ben.doc);
  const [{ offer } = {}, ...others] = questionsOf(ann);
  expect([offer, others]).toMatchObject([{ kind: 'arrival', person: { id: 'p-2' } }, []]);
  const answer = () =>
    offer?.kind === 'arrival' && dropTicks(ann.doc, newId, offer.person.id, offer.replaces);
  expect([answer(), answer()]).toEqual([true, false]);
  expect(questionsOf(ann)).toMatchObject([
    { offer: { kind: 'attendance', invited: [{ person: { id: 'p-3' } }] } },
  ]);
  answerTruthfully(ann, 0);
  meet(ann.doc, ben.doc);
  expect(questionsOf(ben)).toEqual([]);
  const arrivals = readRecord(ben.doc).attendance.filter(({ person }) => person === 'p-2');
  expect(arrivals.map(({ from }) => from)).toEqual([minute(20)]);
});

test('a vote that two devices counted with different attendance is no lasting conflict', () => {
  const held = withVote();
  const [ann, carl] = [believing(held, ME, () => false), believing(held, 'Carl Ostrom', () => true)];
  for (const each of [ann, carl]) {
    answerTruthfully(each, 0);
    updateVotes(each.doc);
  }
  meet(ann.doc, carl.doc);
  expect([countConflicts(ann.doc, ITEM), readFacts(ann.doc, ann.me).conflicts]).toEqual([1, []]);
  for (const [yes, { doc }] of [ann, carl].entries()) {
    const { ref, result } = present(readVotes(doc)[0]);
    setLineAttrs(ref, { result: { ...result, count: { yes: yes + 2, no: 0, abstain: 0 } } });
  }
  meet(ann.doc, carl.doc);
  expect(lastingConflicts(ann.doc, [ITEM])).toEqual([ITEM]);
});

test('a converted action item is due on the Friday after its meeting, and a line that is gone is not converted', () => {
  const { doc } = hold(TIDY);
  const words = 'Carl and Dina to book the hall by Friday';
  appendBlocks(doc, ITEM, [para(words)]);
  const convert = () => convertLine(doc, { newId, meeting: MEETING }, { item: ITEM, words });
  expect([convert(), convert()]).toEqual([true, false]);
  expect(collectRegisters(readRecord(doc)).actions).toMatchObject([
    { text: 'book the hall', action: { attrs: { assignees: ['p-1', 'p-2'], due: '2026-03-13' } } },
  ]);
});

function withVote(): Held {
  const { doc, ...rest } = hold({ ...TIDY, roll: 'none' });
  editMeta(doc, { voting: USUAL_RULES });
  const { conditions } = readFloor(doc, readRecord(doc), present(itemText(doc, ITEM, 'minutes')));
  const result = changeResult(null, { count: { yes: 1, no: 0, abstain: 0 } }, conditions, 'Buy a van');
  appendBlocks(doc, ITEM, [motion('m', 'Buy a van', { result })]);
  noteVote(doc, 'm' as never, minute(30));
  updateVotes(doc);
  return { doc, ...rest };
}

test('an answer that changes the quorum and an outcome says so, without changing the meeting', () => {
  const { doc } = withVote();
  const before = readRecord(doc);
  const [ann, ...others] = before.people;
  const came = [{ person: present(ann), from: [minute(0)] }];
  const me = { user: 'u-ann', name: ME };
  const effectIn = (shown: MeetingRecord) =>
    effectOnVotes(doc, (copy) => takeRoll(copy, { newId, me }, came, others), NOW, shown);
  expect(effectIn(before)).toEqual({
    before: ['Quorum: Not checked (M1)', 'M1 “Buy a van”: Carried'],
    after: ['Quorum: Not met, 1 of 3 voting members, 2 needed', 'M1 “Buy a van”: No quorum'],
  });
  // A series can mark an item as confidential without the meeting's document saying so.
  const secret = { ...present(before.days[0]?.blocks[0]?.items[0]), confidential: true };
  const days = [day('d', '2026-03-10', [secret])];
  expect(effectIn({ ...before, days })?.after).toContain('M1: No quorum');
  expect(effectOnVotes(doc, (copy) => nameEntry(copy, present(ann).id, 'Ann Li'), NOW)).toBeNull();
  expect(readRecord(doc)).toEqual(before);
});
