// Today's code and release 0.4.0 each import a file, store it in a document and export it in every format. PDF and Word
// are compared by the layout that their writers are given.

import { globSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../../build/scripts/project.ts';
import type { ExportFormat } from '../../shared/publish/export-formats.ts';
import { releaseCheckout } from '../bench/release.ts';
import { parseWithKnownTimes } from '../support/known-times.ts';

const NOW = Date.UTC(2027, 0, 5);
const FILES = [
  ...globSync('test/fixtures/released-*/*meeting.{json,md,quorum}', { cwd: ROOT }),
  'renderer/features/library/sample-meeting.json',
  ...(process.env.QUORUM_PAGE ? [process.env.QUORUM_PAGE] : []),
];
const asJson = async (layout: unknown) => ({ bytes: Buffer.from(JSON.stringify(layout)), warnings: [] });
const HOST = {
  readAttachment: async () => null,
  readPicture: async () => null,
  writePdf: asJson,
  writeDocx: asJson,
};

const EMBEDDED_JSON = /\{\n {2}"format": "quorum\.meeting".*?\n\}/s;

/** Leaves out what has changed on purpose: the gap between a web page's columns, and "draft" in an extract's name. */
const comparable = (text: string): string =>
  text
    .replace(/^.*margin-right: clamp.*\n/m, '')
    .replace(/(?<=(?:actions|decisions)(?:, |%2C%20))v1( |%20)draft/g, 'based$1on$1v1');

/** 0.4.0 called an extract of published minutes a draft, so it is given today's status. */
const EXTRACT_STATUS: Readonly<Record<string, string>> = {
  'Minutes, draft from version 1': 'Minutes, based on version 1',
  'Approved minutes, draft from version 1': 'Minutes, based on approved version 1',
};

async function exportsOf(root: string, file: string): Promise<Record<string, unknown>> {
  const load = (path: string) => createRequire(import.meta.url)(join(root, 'shared', `${path}.ts`));
  let count = 0;
  const how = { newId: () => `id-${count++}`, now: NOW, timeZone: null };
  const read = await load('import/import-file').importFile(file, readFileSync(resolve(ROOT, file)), how);
  const doc = load('doc/without-deleted').decode();
  load('doc/record').writeRecord(doc, read.value.record);
  const record = load('doc/record').readRecord(doc);
  // Drafts ask for the layout of 0.4.0. Published versions must choose it themselves.
  const options = {
    ...load('publish/publish-options').defaultPublishOptions('minutes', NOW),
    versionFormat: 2,
    roomCounts: true,
    legacyDays: true,
    legacyRecord: true,
    placeholders: false,
  };
  const states = [
    { record: read.value.record, options },
    { record, options },
    { record, options: { ...options, confidential: true, dialIn: true, proposals: true, comments: true } },
    ...load('domain/versions/versions')
      .versionsOf(record.publications)
      .flatMap(
        (version: unknown) => load('publish/versions/open-version').openVersion(record, version).value ?? [],
      ),
  ];
  const parse = root === ROOT ? JSON.parse : parseWithKnownTimes;
  const written: Record<string, unknown> = {
    json: parse(load('publish/write-meeting-json').writeMeetingJson(record)),
  };
  for (const [index, state] of states.entries())
    for (const [format, { holds }] of Object.entries<ExportFormat>(
      load('publish/export-formats').EXPORT_FORMATS,
    ))
      for (const what of holds) {
        const said = load('publish/published').statusWords(state.record, what);
        const status = root !== ROOT && what !== 'minutes' && EXTRACT_STATUS[said];
        const { bytes } = await load('publish/export-copy').exportCopy(
          format,
          state.record,
          { ...state.options, what, ...(status && { status }) },
          HOST,
        );
        written[`${index} ${what}.${format}`] = comparable(Buffer.from(bytes).toString()).replace(
          EMBEDDED_JSON,
          (json) => JSON.stringify(parse(json), null, 2),
        );
      }
  return written;
}

test.for(FILES)('%s exports as in 0.4.0', async (file) => {
  // JSON may gain fields.
  expect(await exportsOf(ROOT, file)).toMatchObject(await exportsOf(releaseCheckout('d6bd50ea'), file));
});
