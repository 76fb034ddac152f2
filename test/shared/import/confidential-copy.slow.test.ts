// What was confidential in a copy is confidential again when that copy is imported.

import { readFileSync } from 'node:fs';
import { strFromU8, strToU8 } from 'fflate';
import { describe, expect, test } from 'vitest';
import { loadPdf } from '../../../electron/cli/load-pdf.ts';
import { LANGUAGES } from '../../../shared/domain/language.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { importFile } from '../../../shared/import/import-file.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import { renderMarkdown } from '../../../shared/publish/render-markdown.ts';
import { exported, reopen, withMeta } from '../publish/export-samples.ts';
import { action, decision, doc, NOW } from '../publish/sample-record.ts';

const file = new URL('../../fixtures/export/closed-session.quorum', import.meta.url);
const closed = reopen('closed-session.quorum', readFileSync(file)).record;
const lawyer = closed.people.filter(({ name }) => name === 'ZZLAWYER').map(({ id }) => id);
const nora = closed.people.filter(({ name }) => name === 'Nora Vale').map(({ id }) => id);

/** Every confidential word begins with ZZ. */
const meeting: MeetingRecord = {
  ...closed,
  days: closed.days.map((day) => ({
    ...day,
    blocks: day.blocks.map((block) => ({
      ...block,
      items: block.items.map((item) => ({
        ...item,
        minutes: item.confidential
          ? doc(action('a2', 'ZZACTION', { assignees: [...nora, ...lawyer] }), decision('d2', 'ZZDECISION'))
          : doc(action('a1', 'Call the roofer', { assignees: nora }), decision('d1', 'Pay the roofer')),
      })),
    })),
  })),
};

async function imported(name: string, bytes: Uint8Array) {
  let count = 0;
  const opened = await importFile(
    name,
    bytes,
    { newId: () => `id${++count}`, now: NOW, timeZone: null },
    loadPdf,
  );
  if (!opened.ok) throw new Error(opened.error.message);
  const { record, report } = opened.value;
  const usual = defaultPublishOptions('minutes', NOW);
  const [open, whole] = [false, true].map((confidential) =>
    renderMarkdown(record, { ...usual, confidential }),
  );
  return { record, open, whole, isTold: report.findings.some(({ kind }) => kind === 'confidential') };
}

test.each([
  ['actions', 'Call the roofer', 'ZZACTION'],
  ['decisions', 'Pay the roofer', 'ZZDECISION'],
  ['minutes', 'Nora Vale', 'ZZLAWYER'],
] as const)('of a CSV of %s, the marked rows are confidential and no others', async (what, shown, secret) => {
  const csv = strFromU8((await exported('csv', meeting, { what, confidential: true })).bytes);
  for (const mark of ['confidential', 'vertraulich', 'confidentiel', 'Confidencial']) {
    const { record, open, whole, isTold } = await imported(
      'copy.csv',
      strToU8(csv.replaceAll('confidential', mark)),
    );
    expect(open).toContain(shown);
    expect(open).not.toContain('ZZ');
    expect(whole).toContain(secret);
    expect(whole).not.toContain(`${mark}\\]`);
    expect(record.people.filter(({ name }) => name === 'Nora Vale').length).toBeLessThan(2);
    expect(isTold).toBe(true);
  }
});

test('so they are where every row is marked', async () => {
  const csv =
    'No.,Action,Assigned to,With,Due,State,Item\r\nA1,ZZACTION,Zora ZZLAWYER,,,open,2 ZZTITLE [confidential]';
  const { open, whole } = await imported('copy.csv', strToU8(csv));
  expect(open).not.toContain('ZZ');
  expect(whole).toContain('ZZACTION');
});

describe.each(LANGUAGES)('%s', (language) => {
  test.each([
    ['pdf', 'minutes'],
    ['pdf', 'actions'],
    ['docx', 'minutes'],
    ['docx', 'agenda'],
    ['docx', 'actions'],
    ['md', 'actions'],
    ['md', 'decisions'],
    ['html', 'actions'],
    ['html', 'decisions'],
    ['ics', 'agenda'],
  ] as const)('%s of the %s does not say what is confidential, so all of it is', async (format, what) => {
    const read = async (confidential: boolean) =>
      imported(
        `copy.${format}`,
        (await exported(format, withMeta(meeting, { language }), { what, confidential })).bytes,
      );
    const full = await read(true);
    expect(full.whole).toContain('ZZ');
    expect(full.open).not.toContain('ZZ');
    expect(full.isTold).toBe(true);
    const usual = await read(false);
    expect(usual.open).toMatch(/roof/i);
    expect(usual.isTold).toBe(false);
  });
});
