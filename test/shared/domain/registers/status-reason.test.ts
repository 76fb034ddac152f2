import { expect, test } from 'vitest';
import { LANGUAGES } from '../../../../shared/domain/language.ts';
import { missingReason, reasonNote } from '../../../../shared/domain/registers/status-reason.ts';

const notes = (text: string) => [{ date: null, by: null, text }];

test.each(LANGUAGES)('a reason given in %s is not asked for again', (language) => {
  const progress = notes(reasonNote('deferred', 'no budget', language));
  expect(missingReason({ status: 'deferred', progress })).toBe(null);
  expect(missingReason({ status: 'cancelled', progress })).toBe('cancelled');
});

test('reasons stored by earlier releases count; other notes do not', () => {
  expect(missingReason({ status: 'cancelled', progress: notes('Cancelled: done elsewhere') })).toBe(null);
  expect(missingReason({ status: 'deferred', progress: notes('Asked Sam') })).toBe('deferred');
  expect(missingReason({ status: 'open', progress: [] })).toBe(null);
});
