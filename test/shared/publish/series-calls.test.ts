import { expect, test } from 'vitest';
import { editItem } from '../../../shared/doc/commands/items.ts';
import { readRecord } from '../../../shared/doc/record.ts';
import type { ItemId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord, Publication } from '../../../shared/domain/meeting.ts';
import { thaw } from '../../../shared/domain/versions/frozen.ts';
import { versionsOf } from '../../../shared/domain/versions/versions.ts';
import { printedNotes, printedRecord } from '../../../shared/publish/gate/records.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import { latestPublished } from '../../../shared/publish/published.ts';
import { redact } from '../../../shared/publish/redact.ts';
import { freezeVersion } from '../../../shared/publish/versions/freeze-version.ts';
import { openVersion } from '../../../shared/publish/versions/open-version.ts';
import { writeMeetingJson } from '../../../shared/publish/write-meeting-json.ts';
import { present } from '../doc/peers.ts';
import { exportedText, minuted } from './export-samples.ts';
import { action, NOW, para } from './sample-record.ts';
import { docOf, weeklySeries } from './sample-series.ts';

const CODE = 'x7Qp2k';
const options = defaultPublishOptions('minutes', NOW);

/** The meeting after one that has an invitation and an open action item. */
function nextMeeting(task: string, title: string) {
  const invitation = ['Microsoft Teams', 'Meeting ID: 312 456 789 012', `Passcode: ${CODE}`];
  const series = weeklySeries(docOf(minuted(action('a', task), ...invitation.map((line) => para(line)))));
  const [id, doc] = series.open('2026-03-17');
  editItem(doc, 'one' as ItemId, { title });
  const record = series.exported(id);
  const publication = { id: 'v', ...freezeVersion(record, { by: 'Ada', options }) } as Publication;
  const publications = [publication];
  return { member: { ...record, publications }, guest: { ...readRecord(doc), publications }, publication };
}

function versionIn(today: MeetingRecord): MeetingRecord {
  const opened = openVersion(today, present(versionsOf(today.publications)[0]));
  return present(opened.ok ? opened.value.record : undefined);
}

test("an earlier meeting's passcode is left out of the next draft, version and print", async () => {
  const { member, guest } = nextMeeting(`send ${CODE} to Ola`, `Retire ${CODE}`);
  for (const output of [
    await exportedText('html', member),
    await exportedText('html', versionIn(member)),
    JSON.stringify(printedNotes(member, new Map())),
    JSON.stringify(printedRecord(guest, [member], null, [])),
  ]) {
    expect(output).toContain('Retire […]');
    expect(output).not.toContain(CODE);
  }
  for (const record of [member, versionIn(member)])
    expect(await exportedText('html', record, { dialIn: true })).toContain(`send ${CODE} to Ola`);
  expect(latestPublished(member)?.isAmended).toBe(false);
});

test("a published review does not give a guest an earlier meeting's passcode", async () => {
  const { guest, publication } = nextMeeting(`send ${CODE} to Ola`, 'News');
  expect(await exportedText('html', versionIn(guest))).toContain('send … to Ola');
  expect(JSON.stringify(thaw(publication))).not.toContain(CODE);
});

test('a meeting that repeats no earlier passcode exports none, and claims to leave nothing out', () => {
  const { member } = nextMeeting('call Ola', 'News');
  expect(redact(member, options).leftOut).toEqual([]);
  const withDialIn = redact(member, { ...options, dialIn: true }).record;
  expect(writeMeetingJson(member) + JSON.stringify(withDialIn)).not.toContain(CODE);
});
