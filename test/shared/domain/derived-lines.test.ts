import { expect, test } from 'vitest';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import { registerLines } from '../../../shared/domain/registers/register-lines.ts';
import { collectRegisters } from '../../../shared/domain/registers/registers.ts';
import { passagesOf } from '../../../shared/domain/search/passages.ts';
import type { RichDoc, TableCell } from '../../../shared/text/rich-text.ts';
import { importFixture } from '../import/import-fixture.ts';

const { record } = importFixture('spring-review.md');

test('every action item and decision of a page is a line, with the people of the meeting and the title of its item', () => {
  const { actions, decisions } = collectRegisters(record);
  const lines = registerLines(record);
  expect(lines.actions.map(({ id }) => id)).toEqual(actions.map(({ action }) => action.attrs.id));
  expect(lines.decisions).toHaveLength(decisions.length);
  const titles = new Set(agendaItems(record.days).map(({ title }) => title));
  for (const line of lines.actions) {
    expect(titles).toContain(line.itemTitle);
    expect(line.text).not.toBe('');
  }
  const people = new Set(lines.people.map(({ id }) => id));
  const assignees = lines.actions.flatMap((line) => line.assignees);
  expect(assignees).not.toHaveLength(0);
  for (const assignee of assignees) expect(people).toContain(assignee);
});

test('every title and every word of the texts is in a passage that leads to its item', () => {
  const passages = passagesOf(record);
  for (const { id, title } of agendaItems(record.days)) {
    expect(passages).toContainEqual(expect.objectContaining({ kind: 'item', item: id, title }));
  }
  const said = passages.map(({ text }) => text).join('\n');
  for (const { text } of collectRegisters(record).actions) {
    expect(said.replace(/\s+/g, ' ')).toContain(text);
  }
  for (const { name } of record.people) expect(said).toContain(name);
  const decided = passages.filter(({ kind }) => kind === 'decision').map(({ text }) => text);
  expect(decided).toEqual(collectRegisters(record).decisions.map(({ text }) => text));
  // Of its own, and in no other passage.
  for (const text of decided) expect(said.split(text)).toHaveLength(2);
});

test('an action item in a table is found once, and names its people as they are called now', () => {
  const [found] = collectRegisters(record).actions;
  const [day] = record.days;
  const [block] = day?.blocks ?? [];
  const [item] = block?.items ?? [];
  const [person] = record.people;
  if (!found || !day || !block || !item || !person) throw new Error('The page is not what it was');
  const action = { ...found.action, attrs: { ...found.action.attrs, assignees: [person.id] } };
  const cell: TableCell = { type: 'tableCell', content: [action] };
  const minutes: RichDoc = {
    type: 'doc',
    content: [{ type: 'table', attrs: { header: false }, content: [{ type: 'tableRow', content: [cell] }] }],
  };
  const days = [{ ...day, blocks: [{ ...block, items: [{ ...item, minutes }] }] }];
  const naming = (name: string) =>
    passagesOf({ ...record, days, people: [{ ...person, name }] })
      .filter(
        (passage) => ['minutes', 'action'].includes(passage.kind) && JSON.stringify(passage).includes(name),
      )
      .map(({ kind }) => kind);
  expect([naming('Anna'), naming('Hannah')]).toEqual([['action'], ['action']]);
});
