// @vitest-environment happy-dom
// Notes that release 0.5 wrote in a review that is confidential by now, over a real library.

import { strToU8 } from 'fflate';
import { expect, test } from 'vitest';
import { historyEntries } from '../../../../renderer/session/library/file-sync/export-history.ts';
import { setRepeat } from '../../../../renderer/session/series/repeat.ts';
import { editItem } from '../../../../shared/doc/commands/items.ts';
import { readRecord, writeRecord } from '../../../../shared/doc/record.ts';
import { readRegister } from '../../../../shared/doc/series/read-register.ts';
import { itemText, writeRichText } from '../../../../shared/doc/texts.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { agendaItems } from '../../../../shared/domain/plan/find-item.ts';
import { occurrenceId } from '../../../../shared/domain/series/next-id.ts';
import { parseRecurrence } from '../../../../shared/domain/series/recurrence.ts';
import { reviewItemOf } from '../../../../shared/domain/series/standing.ts';
import { withSeries } from '../../../../shared/domain/series/with-series.ts';
import { thaw } from '../../../../shared/domain/versions/frozen.ts';
import { exportName } from '../../../../shared/publish/export-copy.ts';
import { printedRecord } from '../../../../shared/publish/gate/records.ts';
import { defaultPublishOptions } from '../../../../shared/publish/publish-options.ts';
import { freezeVersion } from '../../../../shared/publish/versions/freeze-version.ts';
import { writeMeetingJson } from '../../../../shared/publish/write-meeting-json.ts';
import { addOldNote } from '../../../shared/doc/old-reviews.ts';
import { present } from '../../../shared/doc/peers.ts';
import { reopen } from '../../../shared/publish/export-samples.ts';
import { action, NOW } from '../../../shared/publish/sample-record.ts';
import { docOf } from '../../../shared/publish/sample-series.ts';
import { date, NEWS, startDesk, weekly } from './desk.ts';

const FIRST = 'first' as MeetingId;
const PAY = action('pay', 'Pay the rent');
const options = defaultPublishOptions('minutes', NOW);

async function noted(title: string, marks = {}) {
  const desk = await startDesk('2026-10-27');
  await desk.library.create((doc) => writeRecord(doc, weekly('2026-10-27', {}, [PAY])), { id: FIRST });
  const first = await desk.open(FIRST);
  editItem(first.doc, NEWS, { title });
  const series = await setRepeat(
    desk.services,
    first,
    parseRecurrence('2026-10-27/weekly/1'),
    new Set([NEWS]),
  );
  await first.dispose();
  desk.clock.today = '2026-11-03';
  const open = await desk.open(occurrenceId(series, date('2026-11-03')));
  const note = { date: date('2026-11-03'), by: null, text: 'ZZhush', review: open.id, ...marks };
  await desk.edit(FIRST, (doc) => addOldNote(doc, NEWS, PAY.attrs.id, note) !== '');
  const review = present(reviewItemOf(agendaItems(open.meeting.getState().days))).id;
  const mark = async (confidential: boolean) => {
    editItem(open.doc, review, { confidential });
    const [record, all] = [await desk.library.read(FIRST), await desk.series(series)];
    const own = present(all.all.find(({ meeting }) => meeting === FIRST));
    return withSeries(record, own, { ...all, all: [own, readRegister(open.id, open.doc)] }, note.date);
  };
  return { desk, note, mark };
}

test.each(['News', 'Matters arising'])(
  'a file of the earlier meeting follows the mark, with the item %s',
  async (title) => {
    const { mark } = await noted(title);
    for (const confidential of [true, false, true]) {
      const file = reopen('a.json', strToU8(writeMeetingJson(await mark(confidential)))).record;
      const record = readRecord(docOf(file));
      expect(exportName('json', record, options).includes('confidential')).toBe(confidential);
      expect(exportName('pdf', record, { ...options, confidential: true })).not.toContain('confidential');
    }
  },
);

test('no version, printout or history has the note unannounced', async () => {
  const { desk, note, mark } = await noted('News', { confidential: true });
  const before = await desk.library.read(FIRST);
  const version = thaw(freezeVersion(before, { by: '', options }));
  for (const each of [version, printedRecord(before, [], null, [])])
    expect(JSON.stringify(each).match(/Pay the rent|ZZhush/g)).toEqual(['Pay the rent']);
  await mark(true);
  const { doc } = await desk.open(FIRST);
  const history = async () => present(historyEntries({ id: FIRST, doc }, readRecord(doc))[0]).bytes.text();
  expect(await history()).toContain(note.text);
  writeRichText(present(itemText(doc, NEWS, 'minutes')), { type: 'doc', content: [PAY] });
  expect(await history()).not.toContain(note.text);
});
