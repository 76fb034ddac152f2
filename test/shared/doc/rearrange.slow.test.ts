import fc from 'fast-check';
import { expect, test } from 'vitest';
import { addBlock } from '../../../shared/doc/commands/blocks.ts';
import { addPerson, removePerson } from '../../../shared/doc/commands/people.ts';
import { readMeeting, watchMeeting } from '../../../shared/doc/read-meeting.ts';
import { markRemoved } from '../../../shared/doc/removal.ts';
import { entityOf } from '../../../shared/doc/schema.ts';
import { createScene, newId, present } from './peers.ts';

const ITEMS = 6;
const which = fc.nat(ITEMS - 1);
const write = fc.oneof(
  fc.record({ item: which, field: fc.constant('block'), value: fc.constantFrom(0, 1, 2, 'gone', 7) }),
  fc.record({ item: which, field: fc.constant('order'), value: fc.constantFrom('a', 'b', 'c', 'd') }),
  fc.record({ item: which, field: fc.constant('parent'), value: fc.oneof(which, fc.constant(null)) }),
  fc.record({ item: which, field: fc.constant('kind'), value: fc.constantFrom('topic', 'round') }),
  fc.record({ item: which, field: fc.constant('removed'), value: fc.boolean() }),
  fc.record({ item: which, field: fc.constant('title'), value: fc.constantFrom('A', 'B') }),
);

test('D70: whatever is changed of items, alone or several at once, they are shown as if all were read anew', () => {
  fc.assert(
    fc.property(fc.array(fc.array(write, { minLength: 1, maxLength: 3 }), { maxLength: 30 }), (changes) => {
      const { doc, day, block, item } = createScene();
      const [anna, gone] = ['Anna', 'Gone'].map((name) => addPerson(doc, newId, { name }));
      const presenters = [present(anna), present(gone)];
      const blocks = [block, ...['Noon', 'Afternoon'].map((title) => addBlock(doc, newId, day, { title }))];
      markRemoved(present(entityOf(doc, 'blocks', present(blocks[2]))));
      const items = Array.from({ length: ITEMS }, (_, i) => item({ title: `${i}`, presenters }));
      removePerson(doc, present(gone));
      let before = readMeeting(doc);
      // Nobody is told of what makes no difference.
      const watch = watchMeeting(doc, (next) => {
        expect(next).not.toEqual(before);
        before = next;
      });
      for (const writes of changes) {
        doc.transact(() => {
          for (const { item, field, value } of writes) {
            const entity = present(entityOf(doc, 'items', present(items[item])));
            const named = field === 'block' ? blocks : field === 'parent' ? items : [];
            if (value === true) markRemoved(entity);
            else entity.set(field, named[value as number] ?? value);
          }
        });
        expect(watch.current).toEqual(readMeeting(doc));
      }
      watch.dispose();
    }),
    { numRuns: 400 },
  );
});
