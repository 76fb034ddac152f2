import { expect, test } from 'vitest';
import { readOutputArguments } from '../../../electron/cli/output-arguments.ts';
import { renderOutput } from '../../../electron/cli/render-output.ts';
import { disclosureTest } from '../../../shared/domain/files/confidential-quotes.ts';
import type { Attachment } from '../../../shared/domain/meeting.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import { renderMarkdown } from '../../../shared/publish/render-markdown.ts';
import { day, emptyRecord, item } from './sample-record.ts';

const PAY = 'His contract ends in March and nobody on the board wants to renew it.';
const MOTTO = 'We mend what we can and we replace only that which cannot be mended.';
const NOW = 0 as Instant;
const FILE = {
  ...{ id: 'file', name: 'call.vtt', label: '', author: '', date: null, type: '', item: null },
  ...{ size: 1, sha256: 'a'.repeat(64), transcript: true, confidential: true },
} as Attachment;
const content = [PAY, MOTTO, 'Two nets are torn.'].map((text) => ({
  type: 'paragraph' as const,
  content: [{ type: 'text' as const, text }],
}));
const record = emptyRecord({
  days: [day('d', '2026-03-10', [{ ...item('nets'), minutes: { type: 'doc', content } }])],
  attachments: [FILE],
});

async function convert(flags: Parameters<typeof readOutputArguments>[1]) {
  const command = readOutputArguments('html', flags);
  if (!command.ok) throw new Error(command.error);
  const transcript = new TextEncoder().encode(`WEBVTT\n\n00:01.000 --> 00:09.000\n<v Ann>${PAY}</v>\n`);
  const meeting = { record, attachments: new Map([['a'.repeat(64), transcript]]) };
  const warnings: string[] = [];
  const output = await renderOutput(meeting, command.value, NOW, (words) => warnings.push(words));
  if (!output.ok) throw new Error(output.error);
  return { page: new TextDecoder().decode(output.value), warnings: warnings.join() };
}

test('convert leaves out a public line that repeats confidential talk, and says so', async () => {
  const { page, warnings } = await convert({});
  expect(page).not.toContain('contract');
  expect(page).toContain('Two nets are torn.');
  expect(page).toMatch(/Left out[^<]*1 passage\./);
  expect(warnings).toContain(PAY);
  for (const flags of [{ quotes: true }, { confidential: true }])
    expect((await convert(flags)).page).toContain(PAY);
});

test('a line whose answer is Print is printed, while another match stays out', () => {
  const cues = new Map([[FILE.sha256, [PAY, MOTTO].map((text) => ({ start: 0, speaker: '', text }))]]);
  const printed = (released: readonly string[]): boolean[] => {
    const discloses = disclosureTest(record, cues);
    const answers = released.map((line) => ({ kind: 'quote' as const, line, print: true }));
    const text = renderMarkdown(
      { ...record, answers },
      { ...defaultPublishOptions('minutes', NOW), discloses },
    );
    return [PAY, MOTTO].map((line) => text.includes(line));
  };
  expect([printed([]), printed([MOTTO])]).toEqual([
    [false, false],
    [false, true],
  ]);
});
