import { expect, test } from 'vitest';
import { optInOf } from '../../../../renderer/features/tickets/ticket-source.ts';

const LINE = 'https://jira.example.org/browse/ DM';

test.each([
  ['never turned on', LINE, undefined, undefined, 'off'],
  ['turned on', LINE, LINE, undefined, 'on'],
  ['another project was added', `${LINE} HR`, LINE, LINE, 'changed'],
  ['the tracker was removed', '', LINE, LINE, 'off'],
  ['the meeting joined a series', LINE, undefined, LINE, 'series'],
  ['then turned off for the series', LINE, '', LINE, 'off'],
])('fetching: %s', (_, line, ofScope, ofMeeting, expected) => {
  expect(optInOf(line, ofScope, ofMeeting)).toBe(expected);
});
