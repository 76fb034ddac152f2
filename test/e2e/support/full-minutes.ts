// A meeting whose minutes are full of every kind of line that the editor treats in a way of its own.
import * as Y from 'yjs';
import { commentOnPassage } from '../../../shared/doc/commands/comments.ts';
import { editMeta } from '../../../shared/doc/commands/meeting.ts';
import { addPerson } from '../../../shared/doc/commands/people.ts';
import { selectWords } from '../../../shared/doc/comments/anchors.ts';
import { itemText, writeRichText } from '../../../shared/doc/texts.ts';
import type { PersonId } from '../../../shared/domain/ids.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import type { Paragraph, RichBlock } from '../../../shared/text/rich-text.ts';
import { buildBigMeeting } from '../../bench/big-meeting.ts';
import { newId, present } from '../../shared/doc/peers.ts';
import { action, decision, motion } from '../../shared/publish/sample-record.ts';

const line = (text: string): Paragraph => ({ type: 'paragraph', content: [{ type: 'text', text }] });
const bullet = (text: string): RichBlock => ({
  type: 'bulletList',
  content: [{ type: 'listItem', content: [line(text)] }],
});

const KINDS = {
  comments: (at) => line(`Point ${at}: the group went over the plan for the spring.`),
  speakers: (at) => bullet(`Mara Okafor: box ${at} has gone missing.`),
  actions: (at, owner) => action(`action-${at}`, `Look for box ${at}`, { assignees: [owner] }),
  decisions: (at) => decision(`decision-${at}`, `Box ${at} stays where it is`),
  motions: (at) => motion(`motion-${at}`, `Box ${at} is to be replaced`),
  links: (at) => ({
    type: 'paragraph',
    content: [
      {
        type: 'text',
        text: `Page ${at}`,
        marks: [{ type: 'link', attrs: { href: `https://wiki.test/${at}` } }],
      },
    ],
  }),
  tickets: (at) => line(`This is BOX-${at + 1} in the tracker.`),
  tables: (at) => ({
    type: 'table',
    attrs: { header: false },
    content: [{ type: 'tableRow', content: [{ type: 'tableCell', content: [line(`Cell ${at}`)] }] }],
  }),
  pictures: (at) => ({ type: 'image', attrs: { file: null, alt: `Picture ${at}`, width: null } }),
} satisfies Record<string, (at: number, owner: PersonId) => RichBlock>;

export type Kind = keyof typeof KINDS;

/** An item for each of `counts`, with so many lines of each kind, and then the lines "Hers 40:" and "His 40:". */
export function buildFullMinutes(counts: readonly number[], kinds = Object.keys(KINDS) as readonly Kind[]) {
  const { snapshot, items } = buildBigMeeting(counts.length, 0);
  const doc = new Y.Doc();
  Y.applyUpdateV2(doc, snapshot);
  editMeta(doc, { tracker: 'https://tracker.test/browse/ BOX' });
  const owner = addPerson(doc, newId, { name: 'Mara Okafor' });
  for (const first of ['Ana', 'Cleo', 'Dev', 'Edda'])
    for (const last of ['Bell', 'Moss', 'Reyes']) addPerson(doc, newId, { name: `${first} ${last}` });
  for (const [index, count] of counts.entries()) {
    const text = present(itemText(doc, present(items[index]), 'minutes'));
    const rows = Array.from({ length: count }, (_, row) => row);
    const content = rows.flatMap((row) => kinds.map((kind) => KINDS[kind](count + row, owner)));
    writeRichText(text, {
      type: 'doc',
      content: [...content, line(`Hers ${count}:`), line(`His ${count}:`)],
    });
    for (const row of kinds.includes('comments') ? rows : []) {
      const words = present(selectWords(text, [[row * kinds.length + kinds.indexOf('comments'), 0, 5]]));
      commentOnPassage(doc, newId, words, { by: 'Ana', at: row as Instant, text: `Remark ${row}` });
    }
  }
  return { snapshot: Y.encodeStateAsUpdateV2(doc), items };
}
