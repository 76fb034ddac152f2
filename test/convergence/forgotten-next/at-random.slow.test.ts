// Two people minute the same random meeting. One presses Next on time. The other presses it late or never, and repairs that
// in any order, during the meeting or the next day.

import { expect, test } from 'vitest';
import { readRecord } from '../../../shared/doc/record.ts';
import type { ItemId } from '../../../shared/domain/ids.ts';
import { readMeetingJson } from '../../../shared/import/meeting-json.ts';
import { writeMeetingJson } from '../../../shared/publish/write-meeting-json.ts';
import type { RichBlock } from '../../../shared/text/rich-text.ts';
import { createRandom } from '../../electron/relay/junk.ts';
import { present } from '../../shared/doc/peers.ts';
import {
  action,
  bullets,
  decision,
  ids,
  para,
  point,
  table,
  text,
} from '../../shared/publish/sample-record.ts';
import { SEED } from '../../shared/text/figures.ts';
import { ITEMS, noteTaker } from './note-taker.ts';

const BLOCKS: readonly ((said: string) => RichBlock)[] = [
  (said) => para(said),
  (said) => para(text(said, { type: 'bold' })),
  (said) => bullets(point(said, bullets(point('Nested'))), point('More')),
  (said) => ({ type: 'orderedList', attrs: { start: 1 }, content: [point(said), point('Second')] }),
  (said) => ({ type: 'blockquote', content: [para(said)] }),
  (said) => table(['What', 'Cost'], [said, '40']),
  (said) => decision(said, said),
  (said) => action(said, said, { assignees: ids('Ben') }),
];

const SEEDS = Array.from({ length: Number(process.env.QUORUM_MEETINGS ?? 20) }, (_, i) => SEED + i);

test.each(SEEDS)(
  'a meeting whose forgotten Nexts were repaired prints as a careful one (seed %i)',
  (seed) => {
    const random = createRandom(seed);
    const below = (count: number) => Math.floor(random() * count);
    const [careful, forgetful] = [noteTaker(), noteTaker()];
    const both = [careful, forgetful];
    const live = (who: typeof careful) => present(who.run().item);
    const pass = (minutes: number) => {
      for (const { clock } of both) clock.minutes += minutes;
    };
    const outcome = (who: typeof careful) => [who.print(), ...who.comments(), ...who.starts()].join('\n');
    const forgotten: { item: ItemId; since: number }[] = [];
    const repairOne = () => {
      const { item, since } = present(forgotten.splice(below(forgotten.length), 1)[0]);
      const before = outcome(forgetful);
      expect(forgetful.split(`${item}0`, item, since)).toBeNull();
      if (random() < 0.5) return;
      forgetful.undo.undo();
      expect(outcome(forgetful)).toBe(before);
      if (random() < 0.5) forgetful.undo.redo();
      else forgetful.split(`${item}0`, item, since);
    };

    for (const who of both) who.press({ type: 'start', item: ITEMS[0] });
    for (const [index, item] of ITEMS.entries()) {
      // Next is pressed before this block, if the item has that many.
      const pressedAt = index === 1 ? 1 + below(4) : below(5);
      if (index > 0) careful.press({ type: 'next', from: live(careful), to: item });
      if (index > 0 && pressedAt > 0) forgotten.push({ item, since: careful.clock.minutes });
      for (let block = 0, count = 1 + below(4); block < count; block += 1) {
        if (block === pressedAt && live(forgetful) !== item)
          forgetful.press({ type: 'next', from: live(forgetful), to: item });
        pass(1 + below(3));
        const [said, make, hasComment] = [item + block, BLOCKS[below(BLOCKS.length + 1)], random() < 0.3];
        for (const who of both) {
          if (make) who.write(live(who), make(said));
          else who.vote(live(who), said);
          if (hasComment) who.comment(said);
        }
        for (const type of random() < 0.2 ? (['pause', 'resume'] as const) : []) {
          for (const who of both) who.press({ type, from: live(who) });
          pass(1 + below(8));
        }
        if (forgotten.length > 0 && random() < 0.2) repairOne();
        pass(1);
      }
    }
    for (const who of both) who.press({ type: 'end', from: live(who) });
    pass(24 * 60);
    while (forgotten.length > 0) repairOne();

    expect(outcome(forgetful)).toBe(outcome(careful));
    const json = writeMeetingJson(readRecord(forgetful.doc));
    const read = readMeetingJson(json);
    expect(read.ok && forgetful.print(read.value)).toBe(careful.print());
  },
);
