import { strToU8 } from 'fflate';
import { describe, expect, test } from 'vitest';
import type { MeetingRecord, Publication } from '../../../shared/domain/meeting.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import { versionsOf } from '../../../shared/domain/versions/versions.ts';
import { importFile } from '../../../shared/import/import-file.ts';
import { layOut } from '../../../shared/publish/build-printable.ts';
import { textOf } from '../../../shared/publish/layout/blocks.ts';
import { summarize } from '../../../shared/publish/mail/summary.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import { latestPublished } from '../../../shared/publish/published.ts';
import { redact } from '../../../shared/publish/redact.ts';
import { redactWithAmendments } from '../../../shared/publish/versions/amendments.ts';
import { freezeVersion } from '../../../shared/publish/versions/freeze-version.ts';
import { openVersion } from '../../../shared/publish/versions/open-version.ts';
import { writeMeetingJson } from '../../../shared/publish/write-meeting-json.ts';
import type { RichBlock } from '../../../shared/text/rich-text.ts';
import { newId } from '../doc/peers.ts';
import { exportedText, reopen } from './export-samples.ts';
import {
  bullets,
  decision,
  doc,
  link,
  NOW,
  para,
  point,
  sampleRecord,
  table,
  text,
} from './sample-record.ts';

const MINUTES = defaultPublishOptions('minutes', NOW);
const withOverview = (...blocks: RichBlock[]): MeetingRecord => ({
  ...sampleRecord(),
  overview: doc(...blocks),
});
const RICH = withOverview(
  para('We chose ', text('a roofer', link('https://roof.example/offer')), '.'),
  { type: 'heading', attrs: { level: 1 }, content: [text('People')] },
  table(['Firm', 'Price'], ['Slate & Co', '900']),
  bullets(point('Gutters', bullets(point('North side'))), point('Tiles')),
);

describe('the overview in exports', () => {
  test.for(['minutes', 'agenda'] as const)('the %s print it directly under the title', (what) => {
    const { blocks } = layOut(redact(RICH, defaultPublishOptions(what, NOW)));
    const body = blocks.slice(1).filter((block) => block.type !== 'paragraph' || block.style !== 'subtitle');
    expect(textOf(body.slice(0, 1))).toBe('We chose a roofer.');
  });

  test('it starts the email, with its links and lists', () => {
    const lines = summarize(redact(RICH, MINUTES)).text.split('\n');
    expect(lines.slice(2, 14)).toEqual([
      ...['', 'We chose a roofer <https://roof.example/offer>.', '', 'People', ''],
      ...['Firm | Price', 'Slate & Co | 900', '', '- Gutters', '  • North side', '- Tiles', ''],
    ]);
  });

  test('it starts the description of a calendar event', async () => {
    expect(await exportedText('ics', withOverview(para('Roof')))).toContain('DESCRIPTION:Roof\\n\\n');
  });

  test('in readable Markdown, it comes first, and its last list stays apart from the list of facts', async () => {
    const markdown = await exportedText('readable', RICH);
    expect(markdown).toMatch(/^# .*\n\nWe chose /);
    expect(markdown).toContain('- Tiles\n\n***\n\n- **Date:**');
  });

  test('importing readable Markdown keeps its words, and finds the same items and people as without it', async () => {
    const through = async (record: MeetingRecord) => {
      const bytes = strToU8(await exportedText('readable', record));
      const result = await importFile('meeting.md', bytes, { newId, now: NOW, timeZone: null });
      if (!result.ok) throw new Error(result.error.message);
      return result.value.record;
    };
    const found = ({ days, people }: MeetingRecord) => [
      days.map(({ date }) => date),
      agendaItems(days).map(({ title }) => title),
      people.map(({ name }) => name),
    ];
    const record = await through(
      withOverview(para('We chose a roofer.'), bullets(point('Gutters'), point('Tiles'))),
    );
    expect(found(record)).toEqual(found(await through(sampleRecord())));
    for (const words of ['We chose a roofer.', 'Gutters']) expect(JSON.stringify(record)).toContain(words);
  });

  test.for(['md', 'html'] as const)('it comes back from %s as it was', async (format) => {
    const { record } = reopen(`meeting.${format}`, strToU8(await exportedText(format, RICH)));
    expect(record.overview).toEqual(RICH.overview);
  });

  test('it comes back from JSON, where a decision in it becomes a paragraph', () => {
    const through = (record: MeetingRecord) =>
      reopen('meeting.json', strToU8(writeMeetingJson(record))).record;
    expect(through(RICH).overview).toEqual(RICH.overview);
    expect(through(withOverview(decision('d9', 'We ship'))).overview).toEqual(doc(para('We ship')));
    expect(through(sampleRecord())).not.toHaveProperty('overview');
  });

  test.for(['actions', 'decisions'] as const)('a list of %s does not have it', (what) => {
    expect(redact(RICH, defaultPublishOptions(what, NOW)).record).not.toHaveProperty('overview');
  });

  test('it loses passcodes, reasons for absence and confidential quotations as other texts do', () => {
    const record = withOverview(
      para('Passcode: 918273'),
      para('Apologies'),
      bullets(point('Ann Lee (surgery)')),
      para('The keeper is dismissed'),
    );
    const discloses = (line: string): boolean => line.includes('keeper');
    const copy = redact(record, { ...MINUTES, dialIn: false, absenceReasons: false, discloses });
    expect(JSON.stringify(copy.record.overview)).toContain('Ann Lee');
    expect(JSON.stringify(copy.record)).not.toMatch(/918273|surgery|dismissed/);
  });

  test('a version keeps it, and a change after approval is an amendment', () => {
    const record = withOverview(para('We chose a roofer'));
    const publication = {
      ...freezeVersion(record, { by: 'Mara', options: MINUTES }),
      ...{ id: 'p1', approval: { at: NOW, by: 'Mara', date: '2026-04-01', meeting: null } },
    } as Publication;
    expect(latestPublished({ ...record, publications: [publication] })?.isAmended).toBe(false);
    const today = { ...withOverview(para('We chose no roofer')), publications: [publication] };
    const opened = versionsOf(today.publications).map((version) => openVersion(today, version));
    expect(opened).toMatchObject([{ value: { record: { overview: record.overview } } }]);
    expect(redactWithAmendments(today, MINUTES).amendments).toEqual([
      { place: '', before: 'We chose a roofer', after: 'We chose no roofer' },
    ]);
  });
});
