import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { expect, test } from 'vitest';
import { meetingJsonSchema } from '../../../shared/import/formats/quorum/json-schema.ts';
import { writeMeetingJson } from '../../../shared/publish/write-meeting-json.ts';
import { importDocument } from '../import/documents.ts';

const FIXTURES = join(import.meta.dirname, '../../fixtures');
const read = (name: string): Buffer => readFileSync(join(FIXTURES, name));
const meetings = globSync(['{import,pages}/*', '**/*.{quorum,json,md}'], { cwd: FIXTURES }).filter(
  (name) => !name.endsWith('.json') || JSON.parse(read(name).toString()).format === 'quorum.meeting',
);
const validate = new Ajv2020().compile(JSON.parse(meetingJsonSchema()));

test.each(meetings)('the JSON of %s fits the schema', async (name) => {
  const opened = await importDocument(name, new Uint8Array(read(name)));
  const texts = [opened, ...(opened.earlier ?? [])].map(({ record }) => writeMeetingJson(record));
  if (/^released-.*json$/.test(name)) texts.push(read(name).toString());
  for (const text of texts) {
    validate(JSON.parse(text));
    expect(validate.errors).toBeNull();
  }
});
