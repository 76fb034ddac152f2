// Skip for now on the running item, by two chairs with real documents and undo. Each item is planned for ten minutes.

import { strFromU8 } from 'fflate';
import { describe, expect, test } from 'vitest';
import {
  appendPress,
  correctTime,
  makeMove,
  type Press,
  resetPresses,
  skipLive,
  takeBackStep,
} from '../../../../../renderer/session/meeting/run/press.ts';
import { entryWords, readTimerHistory } from '../../../../../renderer/session/meeting/run/timer-history.ts';
import { addSlot, editItem } from '../../../../../shared/doc/commands/items.ts';
import { editMeta } from '../../../../../shared/doc/commands/meeting.ts';
import { appendRunEvents } from '../../../../../shared/doc/commands/run.ts';
import { readMeeting } from '../../../../../shared/doc/read-meeting.ts';
import { readRecord } from '../../../../../shared/doc/record.ts';
import { readRunSteps } from '../../../../../shared/doc/runners.ts';
import { itemText, writeRichText } from '../../../../../shared/doc/texts.ts';
import type { ItemId } from '../../../../../shared/domain/ids.ts';
import { pressesToReset, turnsOf } from '../../../../../shared/domain/run/corrections.ts';
import { liveLength } from '../../../../../shared/domain/run/fixed-starts.ts';
import { heldTimes } from '../../../../../shared/domain/run/held-times.ts';
import { itemSpans } from '../../../../../shared/domain/run/item-spans.ts';
import { skippedItems } from '../../../../../shared/domain/run/left-for-later.ts';
import { nextItem } from '../../../../../shared/domain/run/next-item.ts';
import { runOrder } from '../../../../../shared/domain/run/run-order.ts';
import { reportRun } from '../../../../../shared/domain/run/run-report.ts';
import { deriveRun, elapsedAt } from '../../../../../shared/domain/run/run-state.ts';
import { findRunners } from '../../../../../shared/domain/run/runners.ts';
import type { Instant, TimeOfDay, TimeZone } from '../../../../../shared/domain/time.ts';
import { readMeetingJson } from '../../../../../shared/import/meeting-json.ts';
import { type ExportHost, exportCopy } from '../../../../../shared/publish/export-copy.ts';
import { defaultPublishOptions } from '../../../../../shared/publish/publish-options.ts';
import { writeMeetingJson } from '../../../../../shared/publish/write-meeting-json.ts';
import { setOffline } from '../../../../../shared/text/crdt/write/context.ts';
import { type Computer, createComputers } from '../../../../convergence/real-days/computers.ts';
import { createScene, newId, present } from '../../../../shared/doc/peers.ts';
import * as stored from '../../../../shared/domain/presses.ts';
import { para, doc as richDoc } from '../../../../shared/publish/sample-record.ts';
import { ofRevision } from '../../../../shared/publish/whole-meeting.ts';

const MINUTE = 60_000;
const UTC = 'UTC' as TimeZone;

function meetingOf(titles = 'ABCD') {
  const { doc, item } = createScene();
  const ids = new Map([...titles].map((title) => [title, item({ title: `Item ${title}`, duration: '10' })]));
  const start = Date.parse(`${present(readMeeting(doc).days[0]).date}T10:00Z`);
  const { mara, ben, world, ...net } = createComputers(doc, start);
  const id = (title: string): ItemId => present(ids.get(title));
  const name = (of: ItemId) => [...ids].find(([, each]) => each === of)?.[0];
  const run = (who = mara) => deriveRun(readMeeting(who.doc).run);
  const following = (who: Computer) =>
    nextItem(runOrder(readMeeting(who.doc).days), run(who))?.item.id ?? null;
  const press = (what: Press, who = mara) => appendPress(who.open, who.services, what);
  const minutes = (length: number) => Math.round(length / MINUTE);
  return {
    ...{ mara, ben, id, run, press, ...net },
    at: (minute: number) => {
      world.time = start + minute * MINUTE;
    },
    moment: (minute: number) => (start + minute * MINUTE) as Instant,
    start: (title = 'A') => press({ type: 'start', item: id(title) }),
    next: (who = mara, to = following(who)) =>
      makeMove(who.open, who.services, present(run(who).item), to ? { type: 'next', to } : { type: 'end' }),
    skip: (who = mara, isAfterGap = false) =>
      skipLive(who.open, who.services, { to: following(who), isAfterGap }),
    /** Each stay as its item, the minute of its start and the minutes that it had; then what is skipped. */
    story: (who = mara) => {
      const state = run(who);
      const stays = state.stays.map(({ item, start: from, end, paused }) => {
        const had =
          end === null
            ? elapsedAt(state, who.now()) - (state.done.get(item)?.spent ?? 0)
            : end - from - paused;
        return `${name(item)} ${minutes(from - start)}+${minutes(had)}${end === null ? ` ${state.phase}` : ''}`;
      });
      return [...stays, ...[...state.skipped.keys()].map((each) => `skipped ${name(each)}`)].join(', ');
    },
  };
}

/** B has been live since minute 10, and it is minute 12. */
function waitingForB(titles?: string) {
  const m = meetingOf(titles);
  m.start();
  m.at(10);
  m.next();
  m.sync();
  m.at(12);
  return m;
}

const host: ExportHost = {
  readAttachment: async () => null,
  readPicture: async () => null,
  writeDocx: async () => ({ bytes: new Uint8Array(), warnings: [] }),
  writePdf: async (job) => ({ bytes: new TextEncoder().encode(JSON.stringify(job)), warnings: [] }),
};

async function printed({ doc }: Computer, format: 'html' | 'pdf' = 'html'): Promise<string> {
  const options = defaultPublishOptions('minutes', 0 as Instant);
  const text = strFromU8((await exportCopy(format, readRecord(doc), options, host)).bytes);
  return format === 'pdf' ? text : text.replace(/(<(script|style).*?<\/\2>|<[^>]*>|\s)+/gs, ' ');
}

describe('skipping the running item', () => {
  test('gives the next item its whole time, and the wait to no item', () => {
    const m = waitingForB();
    expect(m.skip()).toBe(true);
    expect(m.story()).toBe('A 0+10, C 12+0 running, skipped B');
    expect(readMeeting(m.mara.doc).run.map(({ type }) => type)).toEqual(['start', 'next', 'skip-to']);
  });

  test('dates the next item from the skip on, and the one before until its own end', () => {
    const m = waitingForB();
    m.skip();
    m.at(20);
    m.next();
    const spans = [...'AC'].flatMap((title) =>
      itemSpans({ id: m.id(title), kind: 'topic', slots: [] }, m.run()),
    );
    const minutes = spans.map(({ start, end }) =>
      [start, end ?? 0].map((at) => Math.round((at - m.moment(0)) / MINUTE)),
    );
    expect(minutes.join(' ')).toBe('0,10 12,20');
  });

  test('keeps the start of the meeting if it is the first, and the starter keeps the controls', () => {
    const m = meetingOf();
    m.start();
    m.sync();
    m.at(3);
    m.skip(m.ben);
    m.sync();
    expect(m.story()).toBe('B 3+0 running, skipped A');
    const meeting = readMeeting(m.mara.doc);
    expect([...heldTimes(meeting.days, m.run(), UTC).values()]).toMatchObject([{ start: m.moment(0) }]);
    const facts = { meeting, steps: readRunSteps(m.mara.doc), takeOvers: [], personOf: () => undefined };
    const today = present(meeting.days[0]).date;
    expect(findRunners({ ...facts, today, zone: UTC }, m.mara.services.me, false).includesMe).toBe(true);
    const open = { doc: m.mara.doc, meeting: m.mara.open.meeting } as never;
    expect(readTimerHistory(open).map((entry) => entryWords(open, entry))).toEqual([
      'mara: Started Item A',
      'ben: Skipped Item A',
    ]);
  });

  test('returns to the item before if it is the last, where Take up offers it', () => {
    const m = waitingForB('AB');
    m.skip();
    expect(m.story()).toBe('A 0+10, A 12+0 running, skipped B');
    const facts = { hasMinutes: () => false, isAdded: () => false };
    const day = present(readMeeting(m.mara.doc).days[0]);
    expect(skippedItems(day, m.run(), facts).map(({ item }) => item.title)).toEqual(['Item B']);
    m.at(15);
    m.next(m.mara, m.id('B'));
    expect(m.story()).toBe('A 0+10, A 12+3, B 15+0 running');
  });

  test('works twice in a row, and for an item that was taken up too early', () => {
    const m = waitingForB();
    m.skip();
    m.at(13);
    m.skip();
    expect(m.story()).toBe('A 0+10, D 13+0 running, skipped B, skipped C');
    m.at(20);
    m.next(m.mara, m.id('B'));
    m.at(21);
    m.skip();
    expect(m.story()).toBe('A 0+10, D 13+7, D 21+0 running, skipped C, skipped B');
  });

  test('goes on within a round, slot by slot', () => {
    const m = meetingOf('AB');
    editItem(m.mara.doc, m.id('A'), { kind: 'round' });
    const [ana, bo] = ['Ana', 'Bo'].map((title) => present(addSlot(m.mara.doc, newId, m.id('A'), { title })));
    m.press({ type: 'start', item: present(ana) });
    m.at(1);
    m.skip();
    expect([m.run().item, ...m.run().skipped.keys()]).toEqual([bo, ana]);
  });

  test('lets a break that follows it end at the pinned start after that', () => {
    const m = waitingForB();
    editItem(m.mara.doc, m.id('C'), { kind: 'break' });
    editItem(m.mara.doc, m.id('D'), { start: (10 * 60 + 30) as TimeOfDay });
    m.skip();
    const length = present(liveLength(readMeeting(m.mara.doc).days, m.run(), UTC));
    expect(Math.round(length / MINUTE)).toBe(18);
  });

  test('goes on running if the timer was paused for the wait', () => {
    const m = waitingForB();
    m.press({ type: 'pause', from: m.id('B') });
    m.at(14);
    m.skip();
    m.at(15);
    expect(m.story()).toBe('A 0+10, C 14+1 running, skipped B');
  });

  test.each([7, 11])('keeps the end of the item before if that was corrected to minute %i', (minute) => {
    const m = waitingForB();
    m.press({ type: 'backdate', event: present(m.run().startEvent), to: m.moment(minute) });
    m.skip();
    expect(m.story()).toBe(`A 0+${minute}, C 12+0 running, skipped B`);
  });

  test('counts the night for no item if the timer was left running', () => {
    const m = waitingForB();
    m.at(1440);
    m.skip(m.mara, true);
    expect(m.story()).toBe('A 0+10, C 1440+0 running, skipped B');
    m.mara.undo.undo();
    expect(m.story()).toBe('A 0+10, B 10+1430 running');
  });

  test('brings back no rehearsal that was cleared', () => {
    const m = meetingOf();
    m.start();
    m.at(1);
    resetPresses(m.mara.open, m.mara.services, pressesToReset(readMeeting(m.mara.doc), UTC));
    m.at(5);
    m.start();
    m.at(6);
    m.skip();
    expect(m.story()).toBe('B 6+0 running, skipped A');
  });

  test('is refused for the only item, and for one that has had time', () => {
    const only = meetingOf('A');
    only.start();
    expect(only.skip()).toBe(false);
    const m = waitingForB();
    m.next(m.mara, m.id('A'));
    m.at(13);
    const before = readMeeting(m.mara.doc).run;
    expect([m.skip(), readMeeting(m.mara.doc).run]).toEqual([false, before]);
  });
});

describe.each([
  ['the first item', 'ABC', 0, 'A 0+0 running', 'B 0+0 running, skipped A'],
  ['a middle item', 'ABC', 1, 'A 0+10, B 10+0 running', 'A 0+10, C 10+0 running, skipped B'],
  ['the last item', 'AB', 1, 'A 0+10, B 10+0 running', 'A 0+10, A 10+0 running, skipped B'],
])('a skip of %s, seconds after it began,', (_, titles, moves, before, after) => {
  function justBegun() {
    const m = meetingOf(titles);
    m.start();
    m.sync();
    m.at(moves * 10);
    // Both chairs move on at once.
    if (moves > 0) for (const who of [m.mara, m.ben]) m.next(who);
    m.sync();
    m.at(moves * 10 + 0.05);
    return m;
  }

  test('can be undone, redone, undone and made again', () => {
    const m = justBegun();
    const { undo } = m.mara;
    const steps = [
      () => m.skip(),
      () => undo.undo(),
      () => undo.redo(),
      () => undo.undo(),
      () => m.skip(),
      () => undo.undo(),
    ];
    expect(steps.map((step) => step() && m.story())).toEqual([after, before, after, before, after, before]);
  });

  test('counts once if two make it at once, and either of them can undo it', () => {
    for (const undoer of ['mara', 'ben'] as const) {
      const m = justBegun();
      m.skip();
      m.at(moves * 10 + 0.07);
      m.skip(m.ben);
      m.sync();
      expect([m.story(), m.story(m.ben)]).toEqual([after, after]);
      expect(m[undoer].undo.undo()).toBe(true);
      m.sync();
      expect([m.story(), m.story(m.ben)]).toEqual([before, before]);
    }
  });

  test('can be undone by a colleague in Timer history', () => {
    const m = justBegun();
    m.skip();
    m.sync();
    expect(takeBackStep(m.ben.open, m.ben.services, present(readRunSteps(m.ben.doc).at(-1)))).toBe(true);
    expect(m.story(m.ben)).toBe(before);
  });
});

/** Stores the skip of the live item as 0.9.0 did. */
function skipAsPause(m: ReturnType<typeof meetingOf>, to: ItemId): void {
  const { item, startEvent, stays } = m.run();
  const { at } = present(readMeeting(m.mara.doc).run.find(({ id }) => id === startEvent));
  const after = (ms: number) => (at + ms) as Instant;
  const [from, before] = [present(item), stays.at(-2)?.item];
  appendRunEvents(m.mara.doc, [
    stored.skip('skip', m.mara.now(), from),
    stored.undo('undo', after(1), present(startEvent)),
    stored.next('between', after(1), from, from),
    before ? stored.next('move', after(2), before, to) : stored.start('move', after(2), to),
    stored.plain('wait', after(3), 'pause', to),
    stored.plain('resume', m.mara.now(), 'resume', to),
  ]);
}

describe.each(['skip-to', 'a pause, as in 0.9.0'])('a skip that is stored as %s', (how) => {
  /** The skip is made at minute 15, and its item was live since minute 10. */
  function skipped(isFirst = false) {
    const m = meetingOf();
    m.at(isFirst ? 10 : 0);
    m.start(isFirst ? 'B' : 'A');
    m.at(10);
    if (!isFirst) m.next();
    m.at(15);
    if (how === 'skip-to') m.skip();
    else skipAsPause(m, m.id('C'));
    m.at(25);
    m.next(m.mara, null);
    const meeting = () => readMeeting(m.mara.doc);
    const turns = () => turnsOf(present(meeting().days[0]), meeting(), UTC, m.mara.now());
    const minute = (at: Instant | null) => at && Math.round((at - m.moment(0)) / MINUTE);
    return {
      ...m,
      turns: () =>
        turns()
          .map(({ at, isEnd }) => `${isEnd ? 'end' : 'start'} ${minute(at)}`)
          .join(', '),
      correct: (index: number, to: number) =>
        correctTime(m.mara.open, m.mara.services, present(turns()[index]), m.moment(to)),
      report: () => {
        const { blocks, held } = present(reportRun(meeting().days, m.run(), UTC)[0]);
        const starts = blocks.flatMap(({ lines }) => lines.map(({ start }) => minute(start)));
        return {
          starts,
          from: minute(present(held).start),
          paused: Math.round(present(held).paused / MINUTE),
        };
      },
    };
  }

  test('starts the next item at the skip in Planned vs. actual and Correct a time', () => {
    const m = skipped();
    expect(m.report()).toEqual({ starts: [0, null, 15, null], from: 0, paused: 5 });
    expect(m.turns()).toBe('start 0, end 10, start 15, end 25');
  });

  test('lets the next item’s start and the end of the one before be corrected apart', () => {
    const m = skipped();
    m.correct(2, 13);
    expect(m.story()).toBe('A 0+10, C 13+12, skipped B');
    m.correct(1, 8);
    expect(m.story()).toBe('A 0+8, C 13+12, skipped B');
    m.correct(1, 12);
    m.correct(2, 17);
    expect(m.story()).toBe('A 0+12, C 17+8, skipped B');
  });

  test('lets the start of a meeting whose first item was skipped be corrected', () => {
    const m = skipped(true);
    expect(m.turns()).toBe('start 10, start 15, end 25');
    m.correct(0, 7);
    expect(m.report()).toEqual({ starts: [null, null, 15, null], from: 7, paused: 8 });
  });
});

test.each([
  [6, /Item B Not reached.*Item C 10:10–10:25/, '10:10'],
  [7, /Item B Not reached.*Item C 10:13–10:25/, '10:10'],
  [8, /Item B Not discussed.*Item C 10:13–10:25/, '10:13'],
])(
  'a version of revision %i states a skip that 0.9.0 stored as it always did',
  async (revision, items, started) => {
    const m = waitingForB('ABC');
    editMeta(m.mara.doc, { timeZone: UTC });
    m.at(13);
    skipAsPause(m, m.id('C'));
    m.at(25);
    m.next();
    const options = { ...defaultPublishOptions('minutes', 0 as Instant), timesTable: true };
    const { bytes } = await exportCopy('html', ofRevision(readRecord(m.mara.doc), revision), options, host);
    const text = strFromU8(bytes).replace(/(<(script|style).*?<\/\2>|<[^>]*>|\s)+/gs, ' ');
    expect(text).toMatch(items);
    expect(text).toMatch(new RegExp(`${started} 3\\.? Item C 10 12`));
  },
);

test('after two skips in a row, the next item’s start can be corrected to before both', () => {
  const m = waitingForB();
  m.skip();
  m.at(13);
  m.skip();
  m.press({ type: 'backdate', event: present(m.run().startEvent), to: m.moment(11) });
  expect(m.story()).toBe('A 0+10, D 11+2 running, skipped B, skipped C');
});

describe('a colleague who is offline', () => {
  test('skips the same item much later, and changes nothing', () => {
    const m = waitingForB();
    m.skip();
    m.at(20);
    m.next();
    m.at(25);
    m.next(m.mara, m.id('B'));
    m.at(30);
    m.skip(m.ben);
    m.sync();
    expect(m.story(m.ben)).toBe('A 0+10, C 12+8, D 20+5, B 25+5 running');
  });

  test('skips the same last item after it was taken up, and changes nothing', () => {
    const m = waitingForB('AB');
    m.skip();
    m.at(15);
    m.next(m.mara, m.id('B'));
    m.at(20);
    m.skip(m.ben);
    m.sync();
    expect(m.story(m.ben)).toBe('A 0+10, A 12+3, B 15+5 running');
  });

  test.each([
    ['Next', 11, 'A 0+10, B 10+1, C 11+9 running'],
    ['Next', 20, 'A 0+10, B 10+10, C 20+0 running'],
    ['End', 11, 'A 0+10, B 10+1'],
    ['End', 20, 'A 0+10, B 10+10'],
  ])(
    'skips at minute 12 an item that the chair leaves with %s at minute %i, which stands',
    (how, minute, story) => {
      const m = waitingForB();
      setOffline(m.ben.doc, true);
      const steps = [
        [12, () => m.skip(m.ben)],
        [minute, () => m.next(m.mara, how === 'End' ? null : m.id('C'))],
      ] as const;
      for (const [at, step] of steps.toSorted(([a], [b]) => a - b)) {
        m.at(at);
        step();
      }
      m.at(20);
      m.sync();
      expect([m.story(), m.story(m.ben)]).toEqual([story, story]);
      const record = readRecord(m.mara.doc);
      expect(readMeetingJson(writeMeetingJson(record))).toMatchObject({ value: { run: record.run } });
    },
  );

  test.each(['Next', 'End'])('skips an item, which stays live when the chair undoes a later %s', (how) => {
    const m = waitingForB();
    setOffline(m.ben.doc, true);
    m.skip(m.ben);
    m.at(20);
    m.next(m.mara, how === 'End' ? null : m.id('C'));
    m.sync();
    m.mara.undo.undo();
    expect(m.story()).toBe('A 0+10, B 10+10 running');
  });

  test('skips an item and undoes that, which does not take the chair’s Next along', () => {
    const m = waitingForB();
    setOffline(m.ben.doc, true);
    m.skip(m.ben);
    m.at(13);
    m.next();
    m.at(14);
    m.ben.undo.undo();
    m.sync();
    expect(m.story()).toBe('A 0+10, B 10+3, C 13+1 running');
  });

  test('skips an item and times the rest of the meeting, which one late Next does not wipe out', () => {
    const m = waitingForB();
    setOffline(m.ben.doc, true);
    m.skip(m.ben);
    for (const minute of [20, 30]) {
      m.at(minute);
      m.next(m.ben);
    }
    m.at(35);
    m.next();
    m.sync();
    expect(m.story()).toBe('A 0+10, C 12+8, D 20+10, skipped B');
  });

  test.each(['Next', 'End'])(
    'presses %s in an item that the chair has skipped, and changes nothing',
    (how) => {
      const m = waitingForB();
      setOffline(m.ben.doc, true);
      m.skip();
      m.at(20);
      m.next(m.ben, how === 'End' ? null : m.id('C'));
      m.sync();
      expect(m.story()).toBe('A 0+10, C 12+8 running, skipped B');
    },
  );

  test('writes in the skipped item, and the minutes print those words', async () => {
    const m = waitingForB('ABC');
    writeRichText(present(itemText(m.ben.doc, m.id('B'), 'minutes')), richDoc(para('Dana is late.')));
    m.skip();
    m.at(20);
    m.next();
    m.sync();
    expect(await printed(m.mara)).toContain('Dana is late.');
    expect(await printed(m.mara)).not.toMatch(/Not (reached|discussed)/);
  });
});

test.each(['A', 'B', 'C'])('the minutes print the skipped item %s as not discussed', async (title) => {
  const m = meetingOf('ABC');
  m.start();
  for (let minute = 10; m.run().item !== null; minute += 10) {
    m.at(minute);
    if (m.run().item === m.id(title)) m.skip();
    else m.next();
  }
  expect(await printed(m.mara)).toMatch(
    new RegExp(`Item ${title} [^–]*Not discussed|Not discussed:? Item ${title}`),
  );
  expect((await printed(m.mara, 'pdf')).match(/Not (discussed|reached)/g)).toEqual(['Not discussed']);
});
