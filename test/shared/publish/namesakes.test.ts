import { strToU8 } from 'fflate';
import { expect, test } from 'vitest';
import { collectRegisters } from '../../../shared/domain/registers/registers.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import { renderMarkdown } from '../../../shared/publish/render-markdown.ts';
import { reopen } from './export-samples.ts';
import { action, day, doc, emptyRecord, ids, item, NOW, person } from './sample-record.ts';

test('namesakes keep their own tasks through Markdown', () => {
  const minutes = doc(
    action('a', 'Call', { assignees: ids('second') }),
    action('b', 'Pay', { assignees: ids('first') }),
  );
  const people = [person('first', 'Sam Lee'), person('second', 'Sam Lee'), person('room', 'Room #4')];
  const written = renderMarkdown(
    emptyRecord({ people, days: [day('d', '2026-10-27', [item('news', { minutes })])] }),
    defaultPublishOptions('minutes', NOW),
  );
  const { record } = reopen('minutes.md', strToU8(written));
  expect(record.people.map(({ name }) => name)).toEqual(['Sam Lee', 'Sam Lee', 'Room #4']);
  const assignees = collectRegisters(record).actions.map(({ action }) =>
    record.people.findIndex(({ id }) => id === action.attrs.assignees[0]),
  );
  expect(assignees).toEqual([1, 0]);
});
