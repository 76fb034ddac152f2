// Compares a Markdown folder with the library, and renders the files that are out of date.

import { utf8ToBytes } from '@noble/hashes/utils.js';
import { confidentialQuotes, disclosureTest } from '../../../../shared/domain/files/confidential-quotes.ts';
import { isLanguage } from '../../../../shared/domain/language.ts';
import type { MeetingRecord } from '../../../../shared/domain/meeting.ts';
import type { MeetingRegister } from '../../../../shared/domain/registers/register-lines.ts';
import { tasksOf } from '../../../../shared/domain/registers/tasks.ts';
import type { Instant, TimeZone } from '../../../../shared/domain/time.ts';
import { readSensitiveCues } from '../../../../shared/import/read-transcript.ts';
import type { FolderChoice, FolderEntry, FolderUpdate } from '../../../../shared/ipc/markdown-folder.ts';
import { withDoubtedTitles } from '../../../../shared/publish/doubts/screen-meeting.ts';
import { writeActions, writeActionsFile } from '../../../../shared/publish/folder/actions-file.ts';
import { fingerprint, writeMeetingFile } from '../../../../shared/publish/folder/meeting-file.ts';
import { countConfidential } from '../../../../shared/publish/without-confidential.ts';
import { openShelf } from '../../../storage/files/meeting-files.ts';
import type { LibraryDb } from '../../../storage/library-db.ts';
import { readSource } from './folder-source.ts';
import { readPicture } from './read-picture.ts';

export interface FolderJob {
  readonly choice: FolderChoice;
  readonly entries: readonly FolderEntry[];
  readonly now: Instant;
}

const ACTIONS = 'open-action-items';
/** Each batch costs two writes of the manifest. */
const BATCH = 10;

/** Disks may ignore case and Unicode normalisation. */
const folded = (name: string): string => name.toUpperCase().normalize('NFD');

/** Returns the titles of the meetings that could not be read. Their files stay as they are. */
export async function writeChanges(
  db: LibraryDb,
  job: FolderJob,
  write: (updates: FolderUpdate[]) => Promise<unknown>,
): Promise<readonly string[]> {
  const source = await readSource(db, job.choice, job.now);
  const { library, registers } = source;
  const entries = new Map(job.entries.filter(({ key }) => key !== ACTIONS).map((each) => [each.key, each]));
  // The action items are written last, so their stamp stands for a whole pass.
  const passStamp = (): string =>
    fingerprint(source.stamp, [...entries.values()].map(({ stamp }) => stamp).sort());
  if (job.entries.find(({ key }) => key === ACTIONS)?.stamp === passStamp()) return [];

  const batch: FolderUpdate[] = [];
  const add = async (update: FolderUpdate): Promise<void> => {
    if (batch.push(update) === BATCH || update.files.length > 1) await write(batch.splice(0));
  };
  // A resumed meeting keeps its file, which must follow its confidential marks.
  const meetings = registers.filter(
    (own) => !own.kind && (source.hasEnded(own) || (own.isHeld && entries.has(own.meeting))),
  );
  const wanted = new Set<string>(meetings.map(({ meeting }) => meeting));
  for (const entry of entries.values()) {
    // The file of a meeting that was lost with an earlier library may be all that is left of it.
    if (wanted.has(entry.key) || (entry.library !== library && !source.has(entry.key))) continue;
    entries.delete(entry.key);
    await add({ ...entry, files: [] });
  }

  const { zone, language, clock, isMonthFirst } = job.choice.reader;
  const reader = {
    ownZone: zone as TimeZone,
    fallbackLanguage: isLanguage(language) ? language : 'en',
    region: { clock, dateOrder: isMonthFirst ? 'month-first' : 'day-first' },
  } as const;
  const tasks = tasksOf(registers);
  const unreadable: string[] = [];
  const sections: string[] = [];

  async function render(own: MeetingRegister): Promise<FolderUpdate | null> {
    const key = own.meeting;
    const shelf = openShelf(db, key, () => job.now);
    const actionsOf = (record: MeetingRecord | null): string =>
      writeActions(
        own,
        tasks.filter(({ of }) => of === own),
        reader.fallbackLanguage,
        record,
      );
    const listed = actionsOf(null);
    const stamp = fingerprint(source.inputsOf(own), listed);
    const isCurrent = own.kind || entries.get(key)?.stamp === stamp;
    if (isCurrent && (listed === '' || entries.get(key)?.isListedAsIs)) {
      sections.push(listed);
      return null;
    }
    const { record, layout } = await source.load(own);
    const cues = await readSensitiveCues(record, shelf.get);
    const discloses = disclosureTest(record, cues);
    const actions = actionsOf(record);
    sections.push(actions);
    if (isCurrent) return null;
    const file = await writeMeetingFile(
      key,
      record,
      { ...layout, ...reader },
      (each) => readPicture(shelf, each),
      discloses,
    );
    const name = freeName(file.stem, key, entries);
    const withheld =
      countConfidential(withDoubtedTitles(record)) +
      confidentialQuotes(record, record.days, cues).length +
      (record.answers ?? []).filter(({ print }) => !print).length +
      source.erasures(own);
    const entry = { key, stamp, library, name, withheld, isListedAsIs: actions === listed };
    entries.set(key, entry);
    return { ...entry, files: [{ path: name, bytes: utf8ToBytes(file.text) }, ...file.pictures] };
  }

  for (const own of [...meetings, ...registers.filter(({ kind }) => kind)]) {
    const update = await render(own).catch(() => void unreadable.push(own.title));
    if (update) await add(update);
    // One edit does not wait until all other meetings have been compared.
    else if (batch.length > 0) await write(batch.splice(0));
  }
  const name = `${ACTIONS}.md`;
  const files = [{ path: name, bytes: utf8ToBytes(writeActionsFile(sections, reader.fallbackLanguage)) }];
  const withheld = registers.reduce(
    (sum, own) => sum + source.erasures(own),
    tasks.filter(({ confidential }) => confidential).length,
  );
  await write([
    ...batch,
    { key: ACTIONS, name, library, withheld, files, stamp: unreadable.length > 0 ? '' : passStamp() },
  ]);
  return unreadable;
}

/** The second meeting with the same date and title gets a suffix, and keeps it. No stem has two hyphens in a row. */
function freeName(stem: string, key: string, entries: ReadonlyMap<string, FolderEntry>): string {
  const [plain, suffixed] = [`${stem}.md`, `${stem}--${fingerprint(key).slice(0, 8)}.md`];
  const isTaken = [...entries.values()].some(
    (each) => each.key !== key && folded(each.name) === folded(plain),
  );
  return isTaken || entries.get(key)?.name === suffixed ? suffixed : plain;
}
