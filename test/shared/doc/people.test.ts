import fc from 'fast-check';
import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { checkDocument } from '../../../shared/doc/check-document.ts';
import { appendAction } from '../../../shared/doc/commands/append-action.ts';
import {
  addPerson,
  mergePeople,
  removePerson,
  separatePerson,
  setPresenters,
} from '../../../shared/doc/commands/people.ts';
import { claimsOf, personOfUser, readClaims, readRoster } from '../../../shared/doc/people/read-claims.ts';
import { applyClaim } from '../../../shared/doc/people/write-claims.ts';
import { readMeeting, watchMeeting } from '../../../shared/doc/read-meeting.ts';
import { readRecord } from '../../../shared/doc/record.ts';
import { readRegister } from '../../../shared/doc/series/read-register.ts';
import { createUndoManager } from '../../../shared/doc/undo.ts';
import { encodeWithoutDeleted } from '../../../shared/doc/without-deleted.ts';
import type { MeetingId, PersonId } from '../../../shared/domain/ids.ts';
import {
  claimOf,
  findCandidates,
  firstClaim,
  questionFor,
} from '../../../shared/domain/people/candidates.ts';
import type { Claim } from '../../../shared/domain/people/claim.ts';
import { latestClaim, listingOf, ownPersonId, renamed } from '../../../shared/domain/people/claims.ts';
import type { User } from '../../../shared/domain/people/known-people.ts';
import { distinctName } from '../../../shared/domain/people/namesakes.ts';
import { dueActions } from '../../../shared/domain/registers/due-actions.ts';
import { createScene, date, fork, itemOf, meet, newId, present } from './peers.ts';

const LEE = { user: 'user-lee', name: 'Sam Lee' };
const ORTIZ = { user: 'user-ortiz', name: 'Sam Ortiz' };
const OTHER_LEE = { user: 'user-other', name: 'Sam Lee' };
const DUE = date('2026-03-10');

const names = (doc: Y.Doc) => readMeeting(doc).people.map(({ name }) => name);
const candidates = (doc: Y.Doc, who: User) => findCandidates([readRoster(doc)], who);
const claimed = (doc: Y.Doc, { user }: User) => latestClaim([readRoster(doc)], user);
const apply = (doc: Y.Doc, { user }: User, claim: Claim) =>
  applyClaim(doc, listingOf([readRoster(doc)], user, claim));
const join = (doc: Y.Doc, who: User) =>
  apply(doc, who, claimed(doc, who) ?? firstClaim(who, candidates(doc, who), true));
const answer = (doc: Y.Doc, who: User, id: PersonId | null) =>
  apply(
    doc,
    who,
    claimOf(who, candidates(doc, who).find((each) => each.id === id) ?? null, claimed(doc, who)),
  );
const asked = (doc: Y.Doc, who: User) => questionFor(present(claimed(doc, who)), candidates(doc, who));
const tasks = (doc: Y.Doc, who: User) =>
  dueActions([readRegister('m' as MeetingId, doc)], who, DUE).map(({ text }) => text);

function scene() {
  const { doc, item } = createScene();
  const talk = item({ title: 'Talk' });
  const assign = (text: string, person: PersonId) =>
    appendAction(doc, newId, talk, { text, assignees: [person], due: DUE });
  const mention = (name: string) => addPerson(doc, newId, { name, kind: 'named' });
  return { doc, talk, assign, mention };
}

test('D140: a claim is in no record or history file, and one that cannot be read is passed over', () => {
  const { doc } = scene();
  join(doc, LEE);
  expect(JSON.stringify(readRecord(doc))).not.toContain(LEE.user);
  const copy = new Y.Doc();
  Y.applyUpdate(copy, present(encodeWithoutDeleted(doc)));
  expect([names(copy), readClaims(copy)]).toEqual([['Sam Lee'], {}]);
  for (const [user, value] of Object.entries({ a: 1, b: null, c: { person: {} }, 'no id': { person: 'p' } }))
    claimsOf(doc).set(user, value);
  expect(Object.keys(readClaims(doc))).toEqual([LEE.user]);
});

test('D140: claims on the two copies of a person who was added twice are claims on one person', () => {
  const { doc, mention, assign } = scene();
  const peer = fork(doc);
  assign('Book', mention('Sam Lee'));
  addPerson(peer, newId, { name: 'Sam Lee' });
  join(peer, LEE);
  meet(doc, peer);
  expect([names(doc), tasks(doc, { ...LEE, name: 'S.' })]).toEqual([['Sam Lee'], ['Book']]);
});

test('D141: namesakes who join while apart stay two attendees, each with their own tasks', () => {
  const { doc, assign } = scene();
  const [peer, undo] = [fork(doc), createUndoManager(doc)];
  join(doc, LEE);
  join(peer, OTHER_LEE);
  expect([undo.canUndo(), asked(doc, LEE)]).toEqual([false, null]);
  meet(doc, peer);
  assign('Book', ownPersonId(LEE.user));
  const { people } = readMeeting(doc);
  expect(people.map((each) => `${distinctName(people, each)} ${each.kind}`)).toEqual([
    'Sam Lee (#1) attendee',
    'Sam Lee (#2) attendee',
  ]);
  expect([tasks(doc, LEE), tasks(doc, OTHER_LEE), tasks(doc, { user: 'third', name: 'Sam Lee' })]).toEqual([
    ['Book'],
    [],
    [],
  ]);
});

test('D142: "@sam" becomes the newcomer who says so, and is given back if that was a mistake', () => {
  const { doc, assign, mention } = scene();
  const sam = mention('Sam');
  assign('Book', sam);
  join(doc, ORTIZ);
  assign('Call', ownPersonId(ORTIZ.user));
  expect([asked(doc, ORTIZ)?.likely?.id, tasks(doc, ORTIZ)]).toEqual([sam, ['Call']]);
  answer(doc, ORTIZ, sam);
  expect([names(doc), tasks(doc, ORTIZ), asked(doc, ORTIZ)]).toEqual([['Sam Ortiz'], ['Book', 'Call'], null]);
  answer(doc, ORTIZ, null);
  expect(readMeeting(doc).people.map(({ name, kind }) => `${name} ${kind}`)).toEqual([
    'Sam named',
    'Sam Ortiz attendee',
  ]);
  expect([tasks(doc, ORTIZ), tasks(doc, LEE)]).toEqual([['Call'], []]);
});

test('D142: two who claim one entry while apart share it, until one says otherwise', () => {
  const { doc, assign, mention } = scene();
  assign('Book', mention('Sam Lee'));
  const peer = fork(doc);
  join(doc, LEE);
  join(peer, OTHER_LEE);
  meet(doc, peer);
  expect([names(doc), tasks(doc, LEE), tasks(doc, OTHER_LEE)]).toEqual([['Sam Lee'], ['Book'], ['Book']]);
  answer(peer, OTHER_LEE, null);
  meet(doc, peer);
  expect(readMeeting(doc).people.map(({ kind }) => kind)).toEqual(['attendee', 'attendee']);
  expect([tasks(doc, LEE), tasks(doc, OTHER_LEE)]).toEqual([['Book'], []]);
});

test('a second device is offered its owner under a shorter name too, but not as the likely answer', () => {
  const { doc } = scene();
  join(doc, LEE);
  join(doc, { user: 'user-dana', name: 'Dana' });
  const phone = { user: 'user-phone', name: 'Sam' };
  join(doc, phone);
  expect(asked(doc, phone)).toMatchObject({ candidates: [{ name: 'Sam Lee' }], likely: null });
});

test.each(['Zoë Le-Roux', 'zoe le-roux', ' ZOË  LE ROUX', 'Zoe\u0308\u00a0LeRoux', 'Z'])(
  'a second device called "%s" is suggested its owner, and is not them until it says so',
  (name) => {
    const { doc, assign } = scene();
    const zoe = addPerson(doc, newId, { name: 'Zoë Le-Roux' });
    addPerson(doc, newId, { name: 'Zoë' });
    assign('Book', zoe);
    const [laptop, phone] = [
      { user: 'user-laptop', name: 'Z' },
      { user: 'user-phone', name },
    ];
    join(doc, laptop);
    answer(doc, laptop, zoe);
    join(doc, phone);
    expect([asked(doc, phone)?.likely?.id, tasks(doc, phone)]).toEqual([zoe, []]);
    answer(doc, phone, zoe);
    expect([names(doc), tasks(doc, phone)]).toEqual([['Zoë Le-Roux', 'Zoë'], ['Book']]);
  },
);

test('the first device is not asked about the second, and a free entry is suggested before a taken one', () => {
  const { doc } = scene();
  join(doc, LEE);
  join(doc, OTHER_LEE);
  expect([asked(doc, LEE), asked(doc, OTHER_LEE)?.likely?.id]).toEqual([null, ownPersonId(LEE.user)]);
  const free = addPerson(doc, newId, { name: 'Sam Lee' });
  expect(asked(doc, OTHER_LEE)?.likely?.id).toBe(free);
});

test('"@sam" reminds Sam Lee where nobody has joined, and no other Sam is listed', () => {
  const { doc, assign, mention } = scene();
  assign('Book', mention('Sam'));
  const [joined, namesake] = [fork(doc), fork(doc)];
  join(joined, { user: 'user-dana', name: 'Dana' });
  addPerson(namesake, newId, { name: 'Sam Ortiz' });
  expect([doc, joined, namesake].map((each) => tasks(each, LEE))).toEqual([['Book'], [], []]);
  expect(tasks(doc, { ...LEE, name: 'Samuel Lee' })).toEqual([]);
  expect(dueActions([readRegister('m' as MeetingId, doc)], 'Sam Lee', DUE)).toHaveLength(1);
});

test('D143: somebody who was removed stays so when they return, answer or rename themselves', () => {
  const { doc } = scene();
  join(doc, LEE);
  removePerson(doc, ownPersonId(LEE.user));
  join(doc, LEE);
  answer(doc, LEE, null);
  apply(doc, LEE, renamed(present(claimed(doc, LEE)), 'Sam Park'));
  expect(names(doc)).toEqual([]);
});

test('D144 D145: references follow a merge, and return when it is undone or taken back', () => {
  const { doc, talk, assign, mention } = scene();
  const [bob, robert] = [addPerson(doc, newId, { name: 'Bob', email: 'bob@example.org' }), mention('Robert')];
  setPresenters(doc, talk, [bob]);
  assign('Book', bob);
  const [before, undo] = [readRecord(doc), createUndoManager(doc)];
  mergePeople(doc, bob, robert);
  expect(readRecord(doc).people).toMatchObject([{ id: robert, kind: 'attendee', email: 'bob@example.org' }]);
  expect(itemOf(doc, talk).presenters).toEqual([robert]);
  expect(tasks(doc, { user: 'robert', name: 'Robert' })).toEqual(['Book']);
  undo.undo();
  expect(readRecord(doc)).toEqual(before);
  undo.redo();
  removePerson(doc, robert);
  expect(readRecord(doc).people).toMatchObject([{ id: robert, kind: 'named' }]);
  undo.undo();
  separatePerson(doc, bob);
  expect([names(doc), itemOf(doc, talk).presenters]).toEqual([['Bob', 'Robert'], [bob]]);
});

test('D144: removing a person removes the entries that were merged into them', () => {
  const { doc, mention } = scene();
  const [bob, robert] = [addPerson(doc, newId, { name: 'Bob' }), mention('Robert')];
  mergePeople(doc, bob, robert);
  removePerson(doc, robert);
  expect(names(doc)).toEqual([]);
});

test('D141 D144: whatever three people claim, rename and merge while apart, all agree and nobody is lost', () => {
  const users = [LEE, ORTIZ, OTHER_LEE];
  const step = fc.tuple(
    fc.constantFrom('join', 'answer', 'rename', 'merge', 'separate', 'meet'),
    ...([fc.nat(2), fc.nat(5), fc.nat(5)] as const),
  );
  fc.assert(
    fc.property(fc.array(step, { maxLength: 25, size: 'max' }), (steps) => {
      const { doc, mention, assign } = scene();
      const listed = ['Sam', 'Sam Lee', 'Dana'].map(mention);
      for (const id of listed) assign(id, id);
      const docs = [doc, fork(doc), fork(doc)];
      const ids = [...listed, ...users.map(({ user }) => ownPersonId(user))];
      const watched = watchMeeting(doc, () => {});
      for (const [act, at, a, b] of steps) {
        const [own, who, first, second] = [
          present(docs[at]),
          present(users[at]),
          present(ids[a]),
          present(ids[b]),
        ];
        join(own, who);
        if (act === 'answer') answer(own, who, first);
        if (act === 'rename') apply(own, who, renamed(present(claimed(own, who)), `Name ${a}`));
        if (act === 'merge') mergePeople(own, first, second);
        if (act === 'separate') separatePerson(own, first);
        if (act === 'meet') meet(own, present(docs[a % 3]));
      }
      meet(...docs);
      for (const each of docs) expect(readMeeting(each)).toEqual(watched.current);
      const { people, actions, claims = {} } = readRegister('m' as MeetingId, doc);
      for (const { assignees } of actions) expect(people.map(({ id }) => id)).toContain(assignees[0]);
      for (const user of Object.keys(claims))
        expect(personOfUser(doc, watched.current.people, user)).toBeDefined();
      expect(checkDocument(doc)).toEqual([]);
    }),
    { numRuns: 25 },
  );
});

test('a newcomer who typed the name of exactly one listed person is not asked, unless somebody has claimed it', () => {
  const { doc } = scene();
  const [listed] = ['Sam Lee', 'Dana', 'Dana'].map((name) => addPerson(doc, newId, { name }));
  const dana = { user: 'user-dana', name: 'Dana' };
  for (const who of [LEE, OTHER_LEE, dana]) join(doc, who);
  expect(claimed(doc, LEE)?.person).toBe(listed);
  expect([LEE, OTHER_LEE, dana].map((who) => asked(doc, who) !== null)).toEqual([false, true, true]);
});
