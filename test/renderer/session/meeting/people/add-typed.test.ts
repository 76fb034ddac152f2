import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { addTyped } from '../../../../../renderer/session/meeting/people/add-typed.ts';
import { createMeeting } from '../../../../../shared/doc/commands/meeting.ts';
import { readMeeting } from '../../../../../shared/doc/read-meeting.ts';
import { ownPersonId } from '../../../../../shared/domain/people/claims.ts';

const ANA = { user: 'ana', name: 'Ana Ruiz' };
const BEN = { user: 'ben', name: 'Ben Ode' };

function meeting() {
  const doc = new Y.Doc();
  createMeeting(doc, { title: '', timeZone: null, createdAt: 0 as never });
  return {
    add: (name: string, writer: typeof ANA) =>
      addTyped(doc, () => crypto.randomUUID(), { name, kind: 'named' }, writer),
    names: () => readMeeting(doc).people.map(({ name }) => name),
  };
}

test('"@me" is whoever types it, and lists them once', () => {
  const { add, names } = meeting();
  expect([add('Me', ANA), add('me', BEN), add('me', ANA)]).toEqual(['ana', 'ben', 'ana'].map(ownPersonId));
  expect(names()).toEqual(['Ana Ruiz', 'Ben Ode']);
});

test('"@me" finds a writer whom somebody else listed, and other names are other people', () => {
  const { add, names } = meeting();
  const listed = add('Ana Ruiz', BEN);
  expect(add('me', ANA)).toBe(listed);
  for (const name of ['Mel', 'Yo', 'Moi']) add(name, ANA);
  expect(names()).toEqual(['Ana Ruiz', 'Mel', 'Yo', 'Moi']);
});
