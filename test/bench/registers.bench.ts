// The task report over 500 meetings with 5,000 action items, in the built app in a real Chromium: how long each
// letter typed into its filter takes.
import type { Page } from 'playwright-core';
import { type BenchResult, figure } from '../../build/scripts/bench-figure.ts';
import { DERIVED_FORM } from '../../renderer/storage/lists/derived.ts';
import type { MeetingRegister } from '../../shared/domain/registers/register-lines.ts';
import { startApp } from '../e2e/support/app.ts';
import { quantile } from '../net/app/key-times.ts';
import { date, line, person, register } from '../renderer/features/actions/action-rows.ts';
import { measurePresses, workOf } from './press-times.ts';

const MEETINGS = 500;
const ACTIONS = 10;
const NAMES = ['Ann', 'Ben', 'Catarina', 'Dov'];
const WORDS = ['book', 'write', 'ask', 'count', 'rewrite', 'list', 'bring', 'agree on', 'submit', 'give'];
const THINGS = ['the load test', 'the shelf map', 'the naming note', 'opening times', 'kiosk numbers'];
const TYPED = ['load test ann', 'kiosk', 'shelf map 42', 'rewrite'];

export async function bench(): Promise<readonly BenchResult[]> {
  const app = await startApp();
  try {
    const page = await app.open();
    await page.getByRole('heading', { level: 1 }).first().waitFor();
    await putRegisters(
      page,
      Array.from({ length: MEETINGS }, (_, index) => buildRegister(index)),
    );
    await page.goto(`${app.url}#/actions`);
    await page.reload();
    const field = page.getByRole('textbox', { name: 'Find an action item' });
    await page.getByText('5000', { exact: true }).first().waitFor();
    await field.click();
    const letters = TYPED.flatMap((text) => [...text].map((letter) => () => page.keyboard.press(letter)));
    const back = TYPED.join('')
      .split('')
      .map(() => () => page.keyboard.press('Backspace'));
    const times = (await measurePresses(page, 'input', [...letters, ...back])).map(workOf);
    return [
      figure('5,000 action items of 500 meetings: a letter in the filter, p50', quantile(times, 0.5), 'ms'),
      figure(
        '5,000 action items of 500 meetings: a letter in the filter, p95',
        quantile(times, 0.95),
        'ms',
        100,
      ),
      figure(
        '5,000 action items of 500 meetings: a letter in the filter, slowest',
        Math.max(...times),
        'ms',
        100,
      ),
    ];
  } finally {
    await app.close();
  }
}

function buildRegister(index: number): MeetingRegister {
  const people = Array.from({ length: 12 }, (_, i) =>
    person(`p${i}`, `${NAMES[i % NAMES.length]} ${(index * 7 + i) % 60}`),
  );
  const day = (after: number) =>
    date(new Date(Date.UTC(2025, 0, 1 + index + after)).toISOString().slice(0, 10));
  const actions = Array.from({ length: ACTIONS }, (_, i) =>
    line(
      `${WORDS[(index + i) % WORDS.length]} ${THINGS[(index * 3 + i) % THINGS.length]} of round ${index}`,
      {
        number: i + 1,
        assignees: [people[i]?.id ?? people[0]?.id].flatMap((id) => id ?? []),
        due: i % 4 === 0 ? null : day(i * 5),
        itemTitle: `Topic ${i}`,
        day: day(0),
      },
    ),
  );
  const series = `Series ${index % 20}`;
  return register(`bench-${index}`, { series, people, actions, firstDay: day(0) });
}

/** As the app keeps them beside their documents, which the report does not read. */
async function putRegisters(page: Page, registers: readonly MeetingRegister[]): Promise<void> {
  await page.evaluate(
    async ([list, form]) => {
      const open = indexedDB.open('quorum');
      const db = await new Promise<IDBDatabase>((resolve, reject) => {
        open.onsuccess = () => resolve(open.result);
        open.onerror = () => reject(open.error);
      });
      const transaction = db.transaction(['meetings', 'summaries', 'registers'], 'readwrite');
      for (const { meeting: id, ...register } of list) {
        const { title, series, firstDay } = register;
        const when = { firstDay, lastDay: firstDay, timeZone: null, startMinutes: null };
        const summary = { id, title, series, ...when, live: null, updatedAt: 0 };
        transaction.objectStore('meetings').put({ id, createdAt: 0, deletedAt: null });
        transaction.objectStore('summaries').put({ id, through: 0, form, summary });
        transaction.objectStore('registers').put({ id, through: 0, form, register });
      }
      await new Promise<void>((resolve, reject) => {
        transaction.oncomplete = () => resolve();
        transaction.onerror = () => reject(transaction.error);
      });
      db.close();
    },
    [registers, DERIVED_FORM] as const,
  );
}
