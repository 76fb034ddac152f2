import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { TopicFacts } from '../../../../renderer/ui/display/topic-facts.tsx';
import { writeRecord } from '../../../../shared/doc/record.ts';
import { readRegister } from '../../../../shared/doc/series/read-register.ts';
import type { DayFormat } from '../../../../shared/domain/calendar/time-format.ts';
import type { ItemId, MeetingId } from '../../../../shared/domain/ids.ts';
import type { CalendarDate, Instant } from '../../../../shared/domain/time.ts';
import { pressed, skip } from '../../../shared/domain/presses.ts';
import { day, emptyRecord, item } from '../../../shared/publish/sample-record.ts';

test('the inbox tells a skipped item from one that was not reached, as the minutes do', () => {
  const at = (minute: number) => Date.UTC(2026, 2, 10, 9, minute) as Instant;
  const run = [
    pressed('1', at(0), { type: 'start', item: 'News' as ItemId }),
    skip('2', at(5), 'Roof' as ItemId),
    pressed('3', at(9), { type: 'end' }),
  ];
  const doc = new Y.Doc();
  const days = [day('d', '2026-03-10', [item('News'), item('Roof'), item('Van')])];
  writeRecord(doc, emptyRecord({ days, run }));
  const of = readRegister('m' as MeetingId, doc);
  const dayOf = () => ({ date: () => '10 March' }) as unknown as DayFormat;
  const shown = (of.topics ?? [])
    .filter(({ isOpen }) => isOpen)
    .map((topic) =>
      renderToStaticMarkup(
        <TopicFacts topic={{ ...topic, of }} today={'2026-03-11' as CalendarDate} dayOf={dayOf} />,
      ),
    );
  expect(shown).toEqual([
    expect.stringMatching(/^Not discussed on 10 March/),
    expect.stringMatching(/^Not reached on 10 March/),
  ]);
});
