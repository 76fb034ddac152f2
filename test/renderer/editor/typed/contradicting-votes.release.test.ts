// @vitest-environment happy-dom
// Words that contradict their own figures stay in the text and get a warning.

import { expect, test } from 'vitest';
import { motionsIn, plainText } from '../../../../shared/domain/registers/registers.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { importFile } from '../../../../shared/import/import-file.ts';
import type { RichDoc } from '../../../../shared/text/rich-text.ts';
import { pasteLines, typeLines, writer } from './three-ways.ts';

const SCENE = { names: ['Ann Lee', 'Bob Ray', 'Cy Dunn'], date: '2026-05-06' };

/** The text and whether it has a warning: typed, pasted and imported, at the end of a motion and below it. */
async function read(words: string): Promise<{ text: string; warns: boolean }[]> {
  let count = 0;
  const options = { newId: () => `id${++count}`, now: 0 as Instant, timeZone: null };
  const ways = [`Motion: Fix the gate, ${words}`, `Motion: Fix the gate\n${words}`].map(async (lines) => {
    const bytes = new TextEncoder().encode(`# Minutes\n\n## Gate\n\n${lines.replace('\n', '\n\n')}`);
    const imported = await importFile('a.md', bytes, options);
    if (!imported.ok) throw new Error(imported.error.message);
    const { record, report } = imported.value;
    const written = [typeLines, pasteLines].map((way) => {
      const { editor } = way(writer(SCENE), lines);
      const doc = editor.getJSON() as RichDoc;
      expect(motionsIn(doc)[0]?.motion.attrs.result).toBeTruthy();
      return { text: plainText(doc), warns: editor.view.dom.textContent.includes('disagrees') };
    });
    const warns = report.findings.some(({ message }) => message.includes('disagrees'));
    return [...written, { text: plainText(record.days[0]?.blocks[0]?.items[0]?.minutes ?? []), warns }];
  });
  return (await Promise.all(ways)).flat();
}

test.each([
  ...['carried unanimously 4-1', 'carried 4-1, all in favour', 'rejected unanimously 1-4'],
  ...['einstimmig angenommen 4:1:0', 'einstimmig 4:1:0', 'adoptée à l’unanimité 4-1'],
  ...['aprobada por unanimidad 4-1', 'carried unanimously, 3 for, 1 against, 1 abstention'],
  ...['carried 4-1, none against', 'carried 4-1 with two against', 'carried 4-1-0 with one abstention'],
  ...[
    'mit 4:1 ohne Gegenstimmen angenommen',
    'carried 5-0, not unanimously',
    'carried unanimously (Bob against)',
  ],
  ...['carried 4-1 (Bob and Cy against)', 'carried 3-2 (Ann Lee, Bob Ray and Cy voted against)'],
  ...['angenommen 4:1 (Bob und Cy dagegen)', 'adoptée 4-1 (Bob et Cy contre)', 'carried 5-0 (Bob against)'],
  ...['aprobada 4-1 (Bob y Cy en contra)', 'carried 4-0-1 (Bob and Cy abstained)'],
])('%j stays, with a warning', async (words) => {
  expect(await read(words)).toEqual(Array(6).fill({ text: expect.stringContaining(words), warns: true }));
});

test.each([
  ...['carried unanimously 4-0-1', 'einstimmig angenommen 4:0:1', 'rejected unanimously 0-5'],
  ...['carried 4-1, not unanimously', 'adoptée 4-1, pas à l’unanimité', 'carried 5 to 2 in favour'],
  ...['carried 4-1, all in favour except Bob', 'carried 4-1 (a unanimous vote was not needed)'],
  ...['carried, all in favour: 4, against: 1', 'carried 5-0, no one against', 'carried 5-0 (Nobody against)'],
  ...['carried 3-2 (Bob and Cy against)', 'carried 3-2 (Bob against)', 'carried 4-1 (Ray, Bob against)'],
  ...['carried 3-2 (Mr. Ray and Cy against)', 'carried 3-2 (for: Ann, Di, Ed; Bob and Cy against)'],
])('%j is no contradiction', async (words) => {
  expect((await read(words)).map(({ warns }) => warns)).toEqual(Array(6).fill(false));
});

test.each(['carried, not unanimously', 'Seconded by Bob. Carried unanimously 4-1'])(
  '%j below a motion keeps what its result does not hold',
  (words) => {
    expect(plainText(typeLines(writer(SCENE), `Motion: Sell\n${words}`).content)).toContain('unanimously');
  },
);
