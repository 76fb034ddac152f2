import { Ajv2020 } from 'ajv/dist/2020.js';
import { strToU8 } from 'fflate';
import { describe, expect, test } from 'vitest';
import { readRecord } from '../../../shared/doc/record.ts';
import { itemText, writeRichText } from '../../../shared/doc/texts.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import { namesOfLines } from '../../../shared/domain/registers/registers.ts';
import { passagesOf } from '../../../shared/domain/search/passages.ts';
import { meetingJsonSchema } from '../../../shared/import/formats/quorum/json-schema.ts';
import { writeMeetingJson } from '../../../shared/publish/write-meeting-json.ts';
import { DETAILS } from '../../../shared/text/crdt/merge/fields.ts';
import { LAYOUT_FIELDS } from '../../../shared/text/flatten.ts';
import { ALL_LINE_KINDS, LINE_KINDS, REMARK_KINDS } from '../../../shared/text/line-kinds.ts';
import { choicesOf } from '../../../shared/text/line-nodes.ts';
import { createScene, fork, present } from '../doc/peers.ts';
import { exported, exportedText, minuted, reopen, unzipped, withMeta } from '../publish/export-samples.ts';
import { LINE_CASES, textWith, WORDS, withoutIds } from './line-cases.ts';

const fitsSchema = new Ajv2020().compile(JSON.parse(meetingJsonSchema()));
const minutesOf = (record: MeetingRecord) => agendaItems(record.days)[0]?.minutes;

test('each kind has a letter of its own', () => {
  const letters = Object.values(LINE_KINDS).map(({ letter }) => letter);
  for (const letter of letters) expect(letter).toMatch(/^[A-Z]$/);
  expect(new Set(letters).size).toBe(letters.length);
});

test.each(ALL_LINE_KINDS)('no field of %s has a name that means something else', (kind) => {
  const reserved = [...LAYOUT_FIELDS, ...DETAILS, 'id', 'kind', 'state', 'join', 'seam', 'parent', 'whole'];
  const isRemark = REMARK_KINDS.some((each) => each === kind);
  for (const { field } of choicesOf(kind)) {
    expect(reserved).not.toContain(field);
    expect(field === 'settled').toBe(isRemark);
  }
});

describe.each(LINE_CASES)('$title', (line) => {
  const { kind, choice } = line;
  const { letter } = LINE_KINDS[kind];
  const text = textWith(line);
  const record = withMeta(minuted(...text.content), { language: 'de' });

  test('reaches a peer', () => {
    const { doc, item } = createScene();
    writeRichText(present(itemText(doc, item({ title: 'Roof' }), 'minutes')), text);
    expect(minutesOf(readRecord(fork(doc)))).toEqual(text);
  });

  test('reads back from JSON and Markdown', async () => {
    const json = writeMeetingJson(record);
    expect(fitsSchema(JSON.parse(json))).toBe(true);
    expect(minutesOf(reopen('m.json', strToU8(json)).record)).toEqual(text);
    const markdown = reopen('m.md', (await exported('md', record)).bytes);
    expect(withoutIds(minutesOf(markdown.record))).toEqual(withoutIds(text));
  });

  test('is numbered, and printed in the language of the meeting', async () => {
    expect(namesOfLines(record)).toHaveLength(1);
    const word = unzipped((await exported('docx', record, { summary: false })).bytes)['word/document.xml'];
    const tail = choice ? ` · ${choice.words[1]}` : '';
    for (const markup of [await exportedText('html', record, { summary: false }), word])
      expect(markup?.replace(/<[^>]+>/g, '')).toContain(`${letter}1 ${WORDS}${tail}`);
  });

  test('is found once, also in a table', () => {
    const cell = { type: 'tableCell', content: text.content } as const;
    const grid = {
      type: 'table',
      attrs: { header: false },
      content: [{ type: 'tableRow', content: [cell] }],
    } as const;
    const expected = typeof choice?.value === 'string' ? `${WORDS} ${choice.words[1]}` : WORDS;
    for (const each of [record, withMeta(minuted(grid), { language: 'de' })])
      expect(passagesOf(each).flatMap((passage) => passage.text || [])).toEqual([expected]);
  });
});
