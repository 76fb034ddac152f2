// A note-taker with a real document and undo, in a meeting of five items that starts at 13:00.

import * as Y from 'yjs';
import { appendPress, type Press, takeBackPresses } from '../../../renderer/session/meeting/run/press.ts';
import { splitItem } from '../../../renderer/session/meeting/text/split-item.ts';
import { openUndo } from '../../../renderer/session/meeting/undo.ts';
import { commentOnPassage } from '../../../shared/doc/commands/comments.ts';
import { snapshotLines } from '../../../shared/doc/commands/move-minutes.ts';
import { noteVote } from '../../../shared/doc/commands/voting.ts';
import { selectWords } from '../../../shared/doc/comments/anchors.ts';
import { readThreads } from '../../../shared/doc/comments/read-threads.ts';
import { readFloor } from '../../../shared/doc/read-floor.ts';
import { readMeeting } from '../../../shared/doc/read-meeting.ts';
import { readRecord, writeRecord } from '../../../shared/doc/record.ts';
import { itemText } from '../../../shared/doc/texts.ts';
import type { AttendanceId, DecisionId, ItemId } from '../../../shared/domain/ids.ts';
import { deriveRun } from '../../../shared/domain/run/run-state.ts';
import { type Instant, MINUTE, type TimeZone } from '../../../shared/domain/time.ts';
import { changeResult } from '../../../shared/domain/voting/record-vote.ts';
import { USUAL_RULES } from '../../../shared/domain/voting/rules.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import { renderHtml } from '../../../shared/publish/render-html.ts';
import { renderMarkdown } from '../../../shared/publish/render-markdown.ts';
import { readRichText } from '../../../shared/text/crdt/read/read-rich-text.ts';
import { layoutOf } from '../../../shared/text/crdt/read/text-index.ts';
import { editLines } from '../../../shared/text/crdt/write/edit-lines.ts';
import { draftsOf } from '../../../shared/text/crdt/write/write-rich-text.ts';
import type { RichBlock } from '../../../shared/text/rich-text.ts';
import { newId, present } from '../../shared/doc/peers.ts';
import { at, day, emptyRecord, item, motion, person } from '../../shared/publish/sample-record.ts';
import { buildPrintable } from '../../shared/publish/whole-meeting.ts';
import { wordsOf } from '../../shared/text/edit.ts';

export const ITEMS = ['a', 'b', 'c', 'd', 'e'] as [ItemId, ItemId, ItemId, ItemId, ItemId];
export const UTC = 'UTC' as TimeZone;
export const minute = (minutes: number) => (Date.UTC(2026, 2, 10, 13) + minutes * MINUTE) as Instant;

/** Of three members, one leaves at 13:15. */
function createDoc(): Y.Doc {
  const doc = new Y.Doc();
  const people = ['Ana', 'Ben', 'Cy'].map((name) => person(name, name));
  const items = ITEMS.map((id, i) => item(id, { duration: '10', start: i === 0 ? at(13) : null }));
  const attendance = people.map(({ id }, i) => ({
    id: `tick${i}` as AttendanceId,
    person: id,
    from: minute(0),
    to: i === 2 ? minute(15) : null,
    note: '',
  }));
  const meta = { ...emptyRecord().meta, timeZone: UTC, voting: USUAL_RULES };
  writeRecord(doc, emptyRecord({ meta, people, attendance, days: [day('d1', '2026-03-10', items)] }));
  return doc;
}

export function noteTaker(doc = createDoc()) {
  const clock = { minutes: 0, now: () => minute(clock.minutes) };
  const open = { doc, meeting: { getState: () => readMeeting(doc) }, sync: { clock } };
  const services = { newId, me: { name: 'Ana', user: 'ana', device: 'ana' } };
  const undo = openUndo(doc, (presses) => takeBackPresses(open, services, presses));
  const text = (id: ItemId) => present(itemText(doc, id, 'minutes'));
  const words = (id: ItemId) => wordsOf(text(id));
  const run = () => deriveRun(readMeeting(doc).run);
  const find = (said: string) => {
    const item = present(ITEMS.find((id) => words(id).includes(said)));
    const line = words(item).indexOf(said);
    return { item, line, segment: present(layoutOf(text(item)).lines[line]?.segments[0]).id };
  };
  const write = (id: ItemId, ...blocks: RichBlock[]) =>
    doc.transact(() =>
      editLines(text(id), (lines) => {
        // Tables are numbered as they are read, so the new ones are read behind the others.
        const all = draftsOf([...(lines.length > 0 ? readRichText(text(id)).doc.content : []), ...blocks]);
        return [
          ...lines,
          ...all.slice(lines.length).map((line) => ({ ...line, fields: { ...line.fields, apart: null } })),
        ];
      }),
    );
  return {
    ...{ doc, clock, undo, text, words, run, find, write, open, services },
    press: (press: Press, minutes = clock.minutes) => {
      clock.minutes = minutes;
      return appendPress(open, services, press);
    },
    vote: (id: ItemId, said: string) => {
      const { conditions } = readFloor(doc, readMeeting(doc), text(id));
      const result = changeResult(null, { count: { yes: 2, no: 0, abstain: 0 } }, conditions, said);
      write(id, motion(said, said, { result }));
      noteVote(doc, said as DecisionId, clock.now());
    },
    comment: (said: string) => {
      const { item, line } = find(said);
      const selected = present(selectWords(text(item), [[line, 0, said.length]]));
      commentOnPassage(doc, newId, selected, { by: 'Ben', at: clock.now(), text: `On ${said}` });
    },
    comments: () => readThreads(doc).map(({ passage }) => `${passage?.item}: ${passage?.words}`),
    split: (said: string, to: ItemId, minutes: number | null = null, seen = snapshotLines(doc, find(said))) =>
      splitItem({ ...open, undo }, services, find(said), to, minutes === null ? null : minute(minutes), seen),
    starts: () => run().stays.map(({ item, start }) => `${item} ${(start - minute(0)) / MINUTE}`),
    print: (record = readRecord(doc)) => {
      const options = {
        ...defaultPublishOptions('minutes', minute(5000)),
        timesTable: true,
        roomCounts: true,
      };
      const page = renderHtml(buildPrintable(record, options)).replace(/<(script|style).*?<\/\1>/gs, '');
      return renderMarkdown(record, options) + page.replaceAll('><', '>\n<');
    },
  };
}
