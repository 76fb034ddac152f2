import { expect, test } from 'vitest';
import { importText, itemNamed, namesOf } from './import-fixture.ts';

test.each([
  ['山田 太郎、佐々木', ['山田 太郎', '佐々木']],
  ['김민수', ['김민수']],
  ['ليلى حسن', ['ليلى حسن']],
  ['全員', []],
])('%s in a column of presenters names %j', (cell, names) => {
  const { record } = importText('a.csv', `Start,Topic,Presenter\n09:00,Roof,${cell}\n09:10,Van,Ann Lee`);
  expect(namesOf(record, itemNamed(record, 'Roof').presenters)).toEqual(names);
});
