import { expect, test } from 'vitest';
import { retypeDay } from './support/retype-day.ts';

test('three people type at once over slow links, through cuts and a reload, and the PDF has every word', async () => {
  const { typed, missing } = await retypeDay({ pace: 60, maxPhrases: 15 });
  expect(typed.length).toBeGreaterThan(60);
  expect(missing).toEqual([]);
}, 300_000);
