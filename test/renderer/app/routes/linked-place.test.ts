import { expect, test } from 'vitest';
import { resolveLink } from '../../../../renderer/app/routes/linked-place.ts';
import { linkedPath, readMeetingPath } from '../../../../renderer/app/routes/paths.ts';
import { addProposal } from '../../../../shared/doc/commands/proposals.ts';
import { itemText, writeRichText } from '../../../../shared/doc/texts.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { hashedPath, placeWithin } from '../../../../shared/invite/place-link.ts';
import type { RichDoc } from '../../../../shared/text/rich-text.ts';
import { createScene, newId, present } from '../../../shared/doc/peers.ts';

const [ID, SERIES] = ['the-meeting', 'the-series'] as [MeetingId, MeetingId];
const { doc, item } = createScene();
const [roof, proposal] = [item({ title: 'Roof' }), addProposal(doc, newId, { title: 'Gutters' })];
const decision = {
  type: 'decision',
  attrs: { id: 'the-line' },
  content: [{ type: 'text', text: 'Mend it' }],
};
writeRichText(present(itemText(doc, roof, 'minutes')), { type: 'doc', content: [decision] } as RichDoc);

function follow(place: string): string {
  const path = hashedPath([ID, SERIES], `/m/${ID}/${place}`);
  expect(path).toMatch(/^\/open\/[0-9a-f]{16}-[0-9a-f]{16}\/[a-z]+(\/[0-9a-f]{16}){0,2}$/);
  const address = present(linkedPath(ID, placeWithin(path, ID)));
  return resolveLink(doc, present(readMeetingPath(address))).replace(`/m/${ID}/`, '');
}

test('a copied link names no id, and leads back to its view, item, line or proposal', () => {
  const places = [
    'plan',
    'run/notes',
    'run/times',
    `run/${roof}`,
    `run/${roof}/the-line`,
    `plan/${proposal}`,
  ];
  expect(places.map(follow)).toEqual(places);
});

test('a link to a line that is gone, or that the address names by its words, leads to the item', () => {
  expect(follow(`run/${roof}/gone`)).toBe(`run/${roof}`);
  expect(follow(`run/${roof}/at/Secret%20words`)).toBe(`run/${roof}`);
});

test('a link to an unknown item leads to Run, which says that it is missing', () => {
  expect(follow('run/unknown')).toMatch(/^run\/[0-9a-f]{16}$/);
});

test('whoever has only the series is not led to a place in it', () => {
  expect(placeWithin(hashedPath([ID, SERIES], `/m/${ID}/run/${roof}`), SERIES)).toBe('');
});
