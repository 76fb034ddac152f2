import { expect, test } from 'vitest';
import { addBlock } from '../../../../shared/doc/commands/blocks.ts';
import { addItem } from '../../../../shared/doc/commands/items.ts';
import { appendRunEvent } from '../../../../shared/doc/commands/run.ts';
import { readMeeting } from '../../../../shared/doc/read-meeting.ts';
import {
  readRunSteps,
  readTakeOvers,
  takeOver,
  takeOversOf,
  undoTakeOver,
} from '../../../../shared/doc/runners.ts';
import type { PersonId } from '../../../../shared/domain/ids.ts';
import type { Person } from '../../../../shared/domain/meeting.ts';
import { BLANK_PERSON } from '../../../../shared/domain/people/blank-person.ts';
import type { RunEvent } from '../../../../shared/domain/run/run-event.ts';
import type { RunnerFacts } from '../../../../shared/domain/run/runners.ts';
import { findRunners } from '../../../../shared/domain/run/runners.ts';
import type { Instant, TimeZone } from '../../../../shared/domain/time.ts';
import { createScene, fork, meet, newId, present } from '../../doc/peers.ts';

const USERS = ['host', 'ben', 'cleo', 'dan'];

/** Two sections, of which Dan moderates the second. */
function scene(roles: Readonly<Record<string, string>> = {}) {
  const { doc, item } = createScene();
  const people = USERS.map(
    (name) => ({ ...BLANK_PERSON, id: name as PersonId, name, role: roles[name] ?? '' }) as Person,
  );
  const A = item({ title: 'A' });
  const second = present(addBlock(doc, newId, present(readMeeting(doc).days[0]).id));
  const B = present(addItem(doc, newId, second, { title: 'B' }));
  const days = readMeeting(doc).days.map((day) => ({
    ...day,
    blocks: day.blocks.map((block) =>
      block.id === second ? { ...block, moderators: ['dan' as PersonId] } : block,
    ),
  }));
  let at = 0;
  const press = (user: string | undefined, what: object): string => {
    at += 60_000;
    appendRunEvent(doc, { id: `e${at}`, at, by: user, ...what } as RunEvent, user);
    return `e${at}`;
  };
  const runners = (): string[] => {
    const facts: RunnerFacts = {
      meeting: { days, people, run: readMeeting(doc).run },
      steps: readRunSteps(doc),
      takeOvers: readTakeOvers(doc),
      personOf: (user) => people.find(({ id }) => id === user),
      today: present(days[0]).date,
      zone: 'UTC' as TimeZone,
    };
    return USERS.filter((user) => findRunners(facts, { user, name: user }, user === 'host').includesMe);
  };
  return { doc, A, B, press, runners };
}

test('the host runs a meeting until somebody else starts it, and again once that is undone', () => {
  const { A, press, runners } = scene();
  expect(runners()).toEqual(['host']);
  const event = press('ben', { type: 'start', item: A });
  expect(runners()).toEqual(['ben']);
  press('host', { type: 'undo', event });
  expect(runners()).toEqual(['host']);
});

test('a namesake of the starter does not run the meeting', () => {
  const { A, press, runners } = scene();
  press('ben', { type: 'start', item: A, by: 'cleo' });
  expect(runners()).toEqual(['ben']);
});

test('a start by release 0.5.0 is matched by name, and the host keeps the controls', () => {
  const { A, press, runners } = scene();
  press(undefined, { type: 'start', item: A, by: 'cleo' });
  expect(runners()).toEqual(['host', 'cleo']);
});

test('the starter still runs a meeting that somebody reset', () => {
  const { A, press, runners } = scene();
  press('cleo', { type: 'undo', reset: true, event: press('ben', { type: 'start', item: A }) });
  expect(runners()).toEqual(['host', 'ben']);
});

test('a moderator runs their own section only', () => {
  const { A, B, press, runners } = scene();
  press('host', { type: 'start', item: A });
  expect(runners()).toEqual(['host']);
  press('host', { type: 'next', from: A, to: B });
  expect(runners()).toEqual(['host', 'dan']);
});

test.each([
  ['chair', 'Chair'],
  ['note-taker', 'Note taker'],
])('the listed %s runs the meeting until the role is handed over', (role, listed) => {
  const { press, runners } = scene({ ben: listed });
  expect(runners()).toEqual(['host', 'ben']);
  press('host', { type: 'hand-over', role, person: 'cleo' });
  expect(runners()).toEqual(['host', 'cleo']);
});

test('two who take over while apart both join the starter, and a broken entry is ignored', () => {
  const { doc, A, press, runners } = scene();
  press('host', { type: 'start', item: A });
  const apart = fork(doc);
  takeOver(doc, { user: 'ben', name: 'Ben' }, 1 as Instant);
  takeOver(apart, { user: 'cleo', name: 'Cleo' }, 2 as Instant);
  takeOversOf(apart).set('dan', null);
  meet(doc, apart);
  expect(runners()).toEqual(['host', 'ben', 'cleo']);
  undoTakeOver(doc, 'ben');
  expect(runners()).toEqual(['host', 'cleo']);
});
