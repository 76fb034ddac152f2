// Takes each way out of the app without touching a setting, and searches what the recipient then holds for the words of words.ts.
// Each list is exact, so the words that a recipient must have prove that the search reads that format.

import { globSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Dexie } from 'dexie';
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { defaultFolders } from '../../../electron/backups/default-folders.ts';
import { createExportHost } from '../../../electron/cli/export-host.ts';
import { saveFile } from '../../../electron/services/save-file.ts';
import { openSettings } from '../../../electron/services/settings-file.ts';
import { eraseMeeting } from '../../../renderer/features/erase/erase-meeting.ts';
import { type Choices, OMITS_DELETED, optionsOf } from '../../../renderer/features/publish/choices.ts';
import { outgoingOf } from '../../../renderer/features/publish/outgoing.ts';
import { saveAs } from '../../../renderer/features/publish/save-as.ts';
import { useLinkChoice } from '../../../renderer/features/share/invite/use-link-choice.ts';
import type { SeriesChoice } from '../../../renderer/features/share/invite/use-series-choice.ts';
import { createBackups } from '../../../renderer/session/library/backups.ts';
import { readRegisters } from '../../../renderer/session/library/read-library.ts';
import type { LinkChoice } from '../../../renderer/session/sync-types.ts';
import { LibraryDb } from '../../../renderer/storage/library-db.ts';
import { blobNamesOf } from '../../../renderer/sync/relay/blob-names.ts';
import { decrypt } from '../../../renderer/sync/relay/cipher.ts';
import { orThrow, readEntries, withLog } from '../../../renderer/sync/relay/room-admin.ts';
import { readRecord } from '../../../shared/doc/record.ts';
import { seriesIn } from '../../../shared/domain/series/series-registers.ts';
import type { Invite } from '../../../shared/invite/invite.ts';
import { FORMAT_IDS, type FormatId } from '../../../shared/publish/export-formats.ts';
import { para } from '../../shared/publish/sample-record.ts';
import { type Device, eventually, startDevice, startServer } from '../session/access/team.ts';
import { arrived, targetOf } from '../session/access/weekly-team.ts';
import { date } from '../session/series/desk.ts';
import { testPage } from '../session/test-session.ts';
import { exportOf, shellFolder } from '../storage/test-disk.ts';
import { append, deleteLast, type Planted, picture, plant } from './plant.ts';
import { PLACES, type Place, placesIn, WORDS } from './words.ts';

const stored = vi.hoisted(() => new Map<string, Uint8Array>());
// The page's host needs a canvas and a worker. The command line's runs the same writers in Node.
vi.mock('../../../renderer/features/publish/export-host.ts', () => ({
  createExportHost: () => createExportHost(stored),
}));

beforeEach(() => void testPage());

const only = (...places: readonly (Place | readonly Place[])[]): Place[] => places.flat().sort();
const AGENDA = only(PLACES.everybody, PLACES.call, 'reviewedTask');
const MINUTES = only(PLACES.everybody, PLACES.minutes);
const MEETING = only(PLACES.everybody, 'minutesLine', PLACES.call, PLACES.members);

/** The name and the bytes of the file that Publish saves. */
async function save(
  ana: Device,
  { open, series }: Planted,
  format: FormatId,
  meeting: Choices['meeting'] = {},
) {
  const { id, doc, files } = open;
  const all = seriesIn(await readRegisters(ana.library), series);
  const outgoing = outgoingOf(open, readRecord(doc), all, date('2030-01-01'));
  for (const { sha256 } of outgoing.record.attachments) {
    const blob = sha256 && (await files.read(sha256));
    if (blob) stored.set(sha256, await blob.bytes());
  }
  const options = optionsOf({ series: {}, meeting }, format, outgoing.record, {
    now: ana.services.now(),
    paper: 'A4',
  });
  const saved = vi.fn(async () => 'saved' as const);
  await saveAs(format, outgoing.record, options, {
    host: { saveFile: saved },
    files,
    history: { id, doc, stored: outgoing.stored, omitDeleted: OMITS_DELETED },
    progress: { signal: new AbortController().signal, onStage: () => {} },
  });
  return saved.mock.calls;
}

test('a file or an email holds only what its kind of document is for', async () => {
  const ana = await startDevice('Ana');
  const planted = await plant(ana);
  const found: Record<string, Place[]> = {};
  for (const format of FORMAT_IDS) found[format] = await placesIn(await save(ana, planted, format));
  found.agendaEmail = await placesIn(await save(ana, planted, 'eml', { what: 'agenda', begun: true }));
  found.pack = await placesIn(await save(ana, planted, 'pdf', { what: 'pack', begun: true }));
  expect(found).toEqual({
    ...{ pdf: MINUTES, docx: MINUTES, html: MINUTES, readable: MINUTES, md: MINUTES, eml: MINUTES },
    ...{ ics: only(PLACES.everybody, PLACES.call), agendaEmail: AGENDA, pack: AGENDA },
    csv: [],
    json: only(MEETING, 'reviewedTask').filter((place) => place !== 'confidentialFile'),
    quorum: only(MEETING, 'reviewedTask'),
  });
});

/** Renders what the Share dialog has chosen in a series. Where that is nothing, the user presses the guest's button. */
function GuestLink(): string {
  const series = { isKnown: true, scope: 'series', scopes: ['series', 'meeting'] } as unknown as SeriesChoice;
  const { role, scope } = useLinkChoice(null, series);
  return `${role} ${scope ?? 'meeting'}`;
}

function guestLink(): LinkChoice {
  const [role, scope] = renderToStaticMarkup(createElement(GuestLink)).split(' ');
  return { role, scope } as LinkChoice;
}

async function database({ place: { name, ...place } }: Device): Promise<unknown> {
  const db = await new Dexie(name, place).open();
  return Promise.all(db.tables.map((table) => table.toArray())).finally(() => db.close());
}

/** All that the server gives for the link's keys, decrypted: the records, the replaced ones too, and the files. */
async function server(device: Device, invite: Invite): Promise<unknown> {
  return withLog(await targetOf(device, invite, invite), async (log, entries) => {
    const { key } = blobNamesOf(log.keys);
    const names = await orThrow(log.requests.listBlobs(''));
    const blobs = await Promise.all(
      names.map(async (name) => decrypt(key, name, await orThrow(log.requests.getBlob(name)))),
    );
    await new Promise((onLive) => {
      log.listen({ onLive, onInterrupted: onLive });
      log.readHistory();
    });
    return [entries, blobs];
  });
}

/** Joins on a new device, opens the meeting, and searches once all of `expected` has come. */
async function admit(
  name: string,
  invite: Invite,
  { open }: Planted,
  expected: readonly Place[],
): Promise<Place[]> {
  const device = await startDevice(name);
  await device.join(invite);
  await arrived(device, open.id);
  await device.open(open.id);
  await eventually(async () => placesIn(await database(device))).toEqual(
    expect.arrayContaining([...expected]),
  );
  const found = await placesIn([invite, await server(device, invite), await database(device)]);
  await device.quit();
  return found;
}

test('a link gives the meeting as it stands, and only the team’s link gives more', async () => {
  const [{ address }, ana] = [await startServer(), await startDevice('Ana')];
  const planted = await plant(ana);
  const { open, item } = planted;
  await open.sync.share([address]);
  const guest = await admit('Guest', await open.sync.inviteFor(guestLink()), planted, MEETING);
  const TEAM = only(MEETING, PLACES.team);
  const member = await admit(
    'Member',
    await open.sync.inviteFor({ role: 'edit', scope: 'series' }),
    planted,
    TEAM,
  );

  const view = await open.sync.inviteFor({ role: 'view', scope: 'meeting' });
  const edit = await open.sync.inviteFor({ role: 'edit', scope: 'meeting' });
  append(open.doc, item, para(WORDS.erasedLine), await picture(ana, open, item, WORDS.erasedPicture));
  await eventually(async () => placesIn(await server(ana, edit))).toEqual(
    expect.arrayContaining([...PLACES.erased]),
  );
  deleteLast(open.doc, item, 2);
  eraseMeeting(ana.services, open.doc, { series: '', passages: [] });
  await open.versions.erased();
  await eventually(async () => placesIn(await readEntries(await targetOf(ana, edit, edit)))).not.toContain(
    'erasedLine',
  );
  await eventually(async () => placesIn(await server(ana, edit))).not.toContain('erasedPicture');
  const viewer = await admit('Viewer', view, planted, MEETING);
  expect({ guest, member, viewer }).toEqual({ guest: MEETING, member: TEAM, viewer: MEETING });
});

test('backups are whole, and stay out of the folder that OneDrive and iCloud sync', async () => {
  const home = mkdtempSync(join(tmpdir(), 'quorum-home-'));
  onTestFinished(() => rmSync(home, { recursive: true, force: true }));
  const paths = { home, documents: join(home, 'Documents'), userData: join(home, '.config') };
  for (const path of [paths.documents, paths.userData]) mkdirSync(path);
  const filesIn = (folder: string): Buffer[] =>
    globSync('**', { cwd: folder, withFileTypes: true }).flatMap((entry) =>
      entry.isFile() ? [readFileSync(join(entry.parentPath, entry.name))] : [],
    );
  const ana = await startDevice('Ana');
  await (await plant(ana)).open.dispose();
  const db = new LibraryDb(ana.place);
  onTestFinished(() => db.close());
  const settings = await openSettings(join(paths.userData, 'settings.json'), saveFile);
  const folder = shellFolder(settings, defaultFolders({ getPath: (name) => paths[name] }, []), saveFile);
  const backups = createBackups(db, folder, ana.services.now, ana.services.newId);
  await backups.run();
  const WHOLE = only(MEETING, 'reviewedTask', PLACES.team, PLACES.nobody);
  expect({
    cloud: await placesIn(filesIn(paths.documents)),
    home: await placesIn(filesIn(home)),
    exported: await placesIn(await exportOf(backups)),
  }).toEqual({ cloud: [], home: WHOLE, exported: WHOLE });
});
