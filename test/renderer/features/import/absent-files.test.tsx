import { strToU8 } from 'fflate';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { ReviewPanes } from '../../../../renderer/features/import/review-panes.tsx';
import { type Services, ServicesContext } from '../../../../renderer/session/services.tsx';
import { importSource } from '../../../../shared/domain/files/import-source.ts';
import type { AttachmentId } from '../../../../shared/domain/ids.ts';
import { openFile } from '../../../../shared/import/open-file.ts';
import { writeMeetingJson } from '../../../../shared/publish/write-meeting-json.ts';
import { emptyRecord, NOW } from '../../../shared/publish/sample-record.ts';

test('the review of a JSON file names the attachments that it does not hold', () => {
  const file = { id: 'f' as AttachmentId, name: 'roof.png', date: null, size: 9, sha256: 'ab'.repeat(32) };
  const json = writeMeetingJson(emptyRecord({ attachments: [{ ...importSource(file), label: '' }] }));
  const source = { name: 'meeting.json', bytes: strToU8(json) };
  const opened = openFile(source.name, source.bytes, { newId: () => 'id', now: NOW, timeZone: null });
  if (!opened.ok) throw new Error(opened.error.message);
  const shown = renderToStaticMarkup(
    <ServicesContext value={{} as Services}>
      <ReviewPanes
        source={source}
        opened={opened.value}
        asking={{ answers: { dates: new Map(), corrections: [] }, onAnswers: () => {}, isBusy: false }}
      >
        {null}
      </ReviewPanes>
    </ServicesContext>,
  );
  expect(shown).toContain('named but not included: roof.png');
  expect(shown).not.toContain('No issues');
});
