// A meeting with a full agenda: days of blocks of items, with presenters, moderators, breaks and doubtful
// lengths.
// Deterministic, so that runs compare.
import * as Y from 'yjs';
import { addBlock } from '../../shared/doc/commands/blocks.ts';
import { addDay } from '../../shared/doc/commands/days.ts';
import { addItem } from '../../shared/doc/commands/items.ts';
import { createMeeting } from '../../shared/doc/commands/meeting.ts';
import { addPerson, setModerators } from '../../shared/doc/commands/people.ts';
import { addDays } from '../../shared/domain/calendar/zones.ts';
import type { ItemId, NewId } from '../../shared/domain/ids.ts';
import type { CalendarDate, Instant, TimeOfDay, TimeZone } from '../../shared/domain/time.ts';

const IN_BLOCK = 6;
const LENGTHS = ['15', '10', '20?', '10–15', '10', '15'];

export interface LongAgenda {
  /** Yjs update v2. */
  readonly snapshot: Uint8Array;
  /** A list a day. */
  readonly items: readonly (readonly ItemId[])[];
}

export function buildLongAgenda(days: number, itemsOfDay: number): LongAgenda {
  const doc = new Y.Doc();
  doc.clientID = 3_912_640_117;
  let count = 0;
  const newId: NewId = () => `bench-${String(count++).padStart(6, '0')}`;
  createMeeting(doc, {
    title: 'A long agenda',
    timeZone: 'America/Phoenix' as TimeZone,
    createdAt: Date.UTC(2026, 0, 5) as Instant,
  });
  const people = Array.from({ length: 24 }, (_, at) => addPerson(doc, newId, { name: `Person ${at + 1}` }));
  const someone = (at: number) => people.slice(at % people.length).slice(0, 1 + (at % 2));
  const items = Array.from({ length: days }, (_, index) => {
    const day = addDay(doc, newId, { date: addDays('2026-03-09' as CalendarDate, index) });
    let block = null;
    const ids: ItemId[] = [];
    for (let at = 0; at < itemsOfDay; at += 1) {
      const place = at % IN_BLOCK;
      if (place === 0) {
        block = addBlock(doc, newId, day, { title: `Block ${at / IN_BLOCK + 1}` });
        if (block) setModerators(doc, block, someone(at));
      }
      const isBreak = place === IN_BLOCK - 1;
      const id =
        block &&
        addItem(doc, newId, block, {
          title: isBreak ? '' : `Topic ${at + 1} of day ${index + 1}`,
          kind: isBreak ? 'break' : 'topic',
          duration: LENGTHS[place] ?? '10',
          start: at === 0 ? ((9 * 60) as TimeOfDay) : null,
          presenters: isBreak ? [] : someone(at),
        });
      if (!id) throw new Error('An item was not added');
      ids.push(id);
    }
    return ids;
  });
  return { snapshot: Y.encodeStateAsUpdateV2(doc), items };
}
