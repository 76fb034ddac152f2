import { describe, expect, test } from 'vitest';
import * as Y from 'yjs';
import { readRecord, writeRecord } from '../../../../shared/doc/record.ts';
import type { ItemId, NewId, PersonId } from '../../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../../shared/domain/meeting.ts';
import { confidentialItems } from '../../../../shared/domain/plan/confidential.ts';
import { agendaItems } from '../../../../shared/domain/plan/find-item.ts';
import { collectRegisters } from '../../../../shared/domain/registers/registers.ts';
import {
  carryOver,
  findLeftOver,
  idsTaken,
  REVIEW_TITLE,
} from '../../../../shared/domain/series/carry-over.ts';
import { planAgain } from '../../../../shared/domain/series/plan-again.ts';
import type { CalendarDate, Instant } from '../../../../shared/domain/time.ts';
import type { ProgressNote } from '../../../../shared/text/rich-text.ts';
import {
  action,
  at,
  day,
  doc,
  emptyRecord,
  ids,
  item,
  para,
  person,
  remark,
  text,
} from '../../publish/sample-record.ts';
import { next, start } from '../presses.ts';

let made = 0;
const newId: NewId = () => {
  made += 1;
  return `new-${made}`;
};

const noted: ProgressNote = {
  type: 'progressNote',
  attrs: { date: '2026-03-11' as CalendarDate, by: 'b' as PersonId },
  content: [text('Half of it')],
};

/** Spoken about: news. Passed over: later, and what was cancelled. */
const spring = emptyRecord({
  people: [person('a', 'Ann', { kind: 'named', email: 'ann@example.org' }), person('b', 'Ben')],
  days: [
    day('d', '2026-03-10', [
      item('welcome', { start: at(9), duration: '10', minutes: doc(para('Hello')) }),
      item('news', {
        minutes: doc(
          action('1', 'Book the test', { assignees: ids('a'), due: '2026-03-16' as CalendarDate }, noted),
          action('2', 'Write it down', { status: 'done' }),
          action('3', 'Ask the others', {
            status: 'deferred',
            deferredTo: 'some day',
            carriedFrom: 'Winter',
          }),
          remark('q', 'question', 'Who pays?'),
          remark('t', 'topic', 'The new office'),
          remark('i', 'information', 'It rained'),
          remark('s', 'question', 'Settled?', true),
        ),
      }),
      item('later', { presenters: ids('a'), duration: '45', prep: doc(para('Read this')) }),
      item('gone', { cancelled: '' }),
      item('pause', { kind: 'break' }),
    ]),
  ],
});

const NAME = 'Spring review, 10 Mar 2026';

function nextOf(record: MeetingRecord, agenda: 'all' | 'frame' = 'frame', as = NAME): MeetingRecord {
  const planned = planAgain(
    record,
    {
      title: 'Next',
      series: 'Reviews',
      timeZone: null,
      template: false,
      dates: ['2026-06-09' as CalendarDate],
      agenda,
      prep: false,
      proposals: true,
      next: [],
      createdAt: 5 as Instant,
    },
    newId,
  );
  return carryOver(planned, record, findLeftOver(record), as, newId);
}

const actionsOf = (record: MeetingRecord) => collectRegisters(record).actions.map((entry) => entry.action);

describe('what a meeting leaves open', () => {
  test('is what was not done, not reached, parked or not answered', () => {
    const { actions, unreached, remarks } = findLeftOver(spring);
    expect(actions.map((entry) => entry.text)).toEqual(['Book the test', 'Ask the others']);
    expect(unreached.map(({ id }) => id)).toEqual(['later']);
    expect(remarks.map((entry) => entry.text)).toEqual(['Who pays?', 'The new office']);
  });

  test('is nothing that a meeting which was planned since has got', () => {
    const taken = idsTaken([nextOf(spring)]);
    expect(findLeftOver(spring, taken)).toEqual({ actions: [], unreached: [], remarks: [] });
  });

  test('are no topics before it has begun, and none that had time or is live', () => {
    const fresh = emptyRecord({ days: [day('d', '2026-03-10', [item('one'), item('two'), item('three')])] });
    expect(findLeftOver(fresh).unreached).toEqual([]);
    const [one, two] = ['one', 'two'] as ItemId[] as [ItemId, ItemId];
    const run = [start('e1', 1 as Instant, one), next('e2', 2 as Instant, one, two)];
    expect(findLeftOver({ ...fresh, run }).unreached.map(({ id }) => id)).toEqual(['three']);
  });
});

describe('the next meeting', () => {
  test('reviews the open action items first: the same ones, with their progress and who they are for', () => {
    const summer = nextOf(spring);
    expect(agendaItems(summer.days)[0]).toMatchObject({ title: REVIEW_TITLE, start: at(9) });
    const [book, ask] = actionsOf(summer);
    expect(book).toMatchObject({ attrs: { id: '1', status: 'open', due: '2026-03-16', carriedFrom: NAME } });
    expect(book?.content).toContainEqual(noted);
    expect(ask?.attrs).toMatchObject({ id: '3', status: 'open', deferredTo: null, carriedFrom: 'Winter' });
    expect(summer.people.map(({ name, kind }) => [name, kind])).toEqual([
      ['Ben', 'attendee'],
      ['Ann', 'named'],
    ]);
  });

  test('proposes what was not reached, parked or asked, and says where it is from', () => {
    const { proposals } = nextOf(spring);
    expect(proposals.map(({ title }) => title)).toEqual(['later', 'Who pays?', 'The new office']);
    expect(proposals[0]).toMatchObject({ estimate: '45', requestedBy: ['a'], state: 'open' });
    expect(new Set(proposals.map(({ requestNote }) => requestNote))).toEqual(
      new Set([`Carried from ${NAME}`]),
    );
  });

  test('has a line once that stood in the preparation of a topic which was not reached', () => {
    const prep = doc(para('Read this'), action('1', 'Bring figures'), remark('q', 'question', 'Who pays?'));
    const autumn = emptyRecord({
      days: [
        day('d', '2026-03-10', [item('said', { minutes: doc(para('Hello')) }), item('later', { prep })]),
      ],
    });
    const { proposals, ...next } = nextOf(autumn);
    expect(actionsOf({ ...next, proposals }).map(({ attrs }) => attrs.id)).toEqual(['1']);
    expect(proposals.map(({ title }) => title)).toEqual(['later', 'Who pays?']);
    expect(proposals[0]?.notes).toEqual(doc(para('Read this')));
  });

  test('names its review in the meeting’s language, and keeps that review when the language changes', () => {
    const summer = nextOf({ ...spring, meta: { ...spring.meta, language: 'de' } }, 'all');
    expect(summer.proposals[0]?.requestNote).toBe(`Übernommen aus ${NAME}`);
    const autumn = nextOf({ ...summer, meta: { ...summer.meta, language: 'fr' } }, 'all');
    expect(agendaItems(autumn.days).map(({ title }) => title)).toEqual([
      'welcome',
      'Stand der Aufgaben',
      'news',
      'later',
      'pause',
    ]);
  });

  test('is a meeting that can be written and read again', () => {
    const written = new Y.Doc();
    const summer = nextOf(spring);
    writeRecord(written, summer);
    expect(readRecord(written)).toEqual(summer);
  });

  test('after the next has one review, which comes after a welcome with a time of its own', () => {
    const after = nextOf(nextOf(nextOf(spring, 'all'), 'all', 'Summer'), 'all', 'Autumn');
    expect(agendaItems(after.days).map(({ title }) => title)).toEqual([
      'welcome',
      REVIEW_TITLE,
      'news',
      'later',
      'pause',
    ]);
    expect(actionsOf(after).map(({ attrs }) => attrs.carriedFrom)).toEqual([NAME, 'Winter']);
  });
});

test('what comes from a confidential item stays confidential, meeting after meeting', () => {
  const board = emptyRecord({
    days: [
      day('d', '2026-03-10', [
        item('news', { minutes: doc(action('1', 'Order lunch')) }),
        item('staff', {
          confidential: true,
          minutes: doc(action('2', 'Draft the SECRET'), remark('q', 'question', 'SECRET pay?')),
        }),
        item('later', { confidential: true }),
      ]),
    ],
  });
  for (const record of [nextOf(board), nextOf(nextOf(board), 'all')]) {
    const hidden = confidentialItems(record.days);
    expect(
      Object.fromEntries(collectRegisters(record).actions.map(({ text, item }) => [text, hidden.has(item)])),
    ).toEqual({ 'Order lunch': false, 'Draft the SECRET': true });
    expect(record.proposals.map(({ confidential }) => confidential)).toEqual([true, true]);
  }
});
