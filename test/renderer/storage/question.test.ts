import { expect, test } from 'vitest';
import { readQuestion } from '../../../renderer/storage/search/question.ts';

test.each(['"load test"', '“load test”', '„load test“', '« load test »'])('%s is a phrase', (phrase) => {
  expect(readQuestion(`next ${phrase} run`).together).toEqual([[1, 2]]);
});
