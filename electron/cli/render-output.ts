// A meeting in the format asked for.

import { fail, ok, type Result } from '../../shared/base/result.ts';
import { hasClosedSession } from '../../shared/domain/closed/closed-title.ts';
import { disputedTitles } from '../../shared/domain/disputes.ts';
import type { DoubtKind } from '../../shared/domain/doubts/answers.ts';
import type { BundleHistory } from '../../shared/domain/files/bundle-history.ts';
import { type DisclosureTest, disclosureTest } from '../../shared/domain/files/confidential-quotes.ts';
import type { ItemId, PersonId } from '../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../shared/domain/meeting.ts';
import { findItem } from '../../shared/domain/plan/find-item.ts';
import type { Instant } from '../../shared/domain/time.ts';
import { readSensitiveCues } from '../../shared/import/read-transcript.ts';
import { type CompleteFormat, isRedacted } from '../../shared/publish/export-formats.ts';
import { describeWarnings, ExportError, namedOnly } from '../../shared/publish/exported.ts';
import { dataAddress, readPicture } from '../../shared/publish/images.ts';
import {
  defaultPublishOptions,
  MAX_LOGO,
  type PublishOptions,
} from '../../shared/publish/publish-options.ts';
import { completeRecord } from '../../shared/publish/versions/open-version.ts';
import { withoutAccess } from '../../shared/publish/without-access.ts';
import { holdsConfidential } from '../../shared/publish/without-confidential.ts';
import { writeBundle } from '../../shared/publish/write-bundle.ts';
import { writeMeetingJson } from '../../shared/publish/write-meeting-json.ts';
import { CommandError } from './command-error.ts';
import { createExportHost } from './export-host.ts';
import { readInput } from './files.ts';
import { chosenVersion, warnOfOldLines } from './minutes-version.ts';
import type { OutputArguments } from './output-arguments.ts';

export interface OpenedMeeting {
  readonly record: MeetingRecord;
  readonly attachments: ReadonlyMap<string, Uint8Array>;
  readonly history?: BundleHistory | undefined;
}

const COMPLETE_WRITERS: Readonly<Record<CompleteFormat, (meeting: OpenedMeeting) => Uint8Array>> = {
  json: ({ record }) => new TextEncoder().encode(writeMeetingJson(record)),
  quorum: ({ record, attachments }) => writeBundle(record, attachments),
};

export async function renderOutput(
  meeting: OpenedMeeting,
  command: OutputArguments,
  now: Instant,
  warn: (message: string) => void = () => {},
): Promise<Result<Uint8Array, string>> {
  const { format, language } = command;
  const inLanguage = (record: MeetingRecord): MeetingRecord =>
    language ? { ...record, meta: { ...record.meta, language } } : record;
  if (!isRedacted(format)) {
    const record = inLanguage(completeRecord(meeting.record, !command.deletedText));
    warnOfDisputes(record, warn);
    await warnOfLateLines(meeting, warn);
    const secrets = privateParts(record).join(', ');
    const except = hasClosedSession(record) ? ' except its closed sessions' : '';
    if (secrets) warn(`A .${format} file holds the whole meeting${except}, including: ${secrets}.`);
    const left = record.attachments.filter(
      ({ sha256 }) => sha256 && (format === 'json' || !meeting.attachments.has(sha256)),
    );
    for (const message of describeWarnings(namedOnly(left))) warn(message);
    return ok(COMPLETE_WRITERS[format]({ ...meeting, record }));
  }
  try {
    const { exportCopy } = await import('../../shared/publish/export-copy.ts');
    const { oldLinesOf } = await import('../../shared/publish/versions/old-lines.ts');
    const version = chosenVersion(meeting.record, command);
    const record = inLanguage(version?.record ?? meeting.record);
    warnOfDisputes(record, warn);
    if (!version) await warnOfLateLines(meeting, warn);
    const asked = await publishOptions(record, command, now);
    const given = Object.entries(asked).filter(([name]) => command.given?.includes(name));
    const options = version ? { ...version.options, ...Object.fromEntries(given) } : asked;
    warnOfOldLines(oldLinesOf(version?.record ?? meeting.record, meeting.record, options), warn);
    const discloses = options.confidential || command.quotes ? null : await readQuoteTest(meeting);
    const { doubtsIn } = await import('../../shared/publish/redact.ts');
    for (const { kind, line, owner, print } of doubtsIn(record, { ...options, discloses })) {
      const title = kind === 'quote' && findItem(record.days, owner as ItemId)?.item.title;
      if (print === null) warn(`${DOUBTS[kind]}: ${JSON.stringify(title ? `${title} · ${line}` : line)}`);
    }
    const { bytes, warnings } = await exportCopy(
      format,
      record,
      { ...options, discloses },
      createExportHost(meeting.attachments),
    );
    for (const message of describeWarnings(warnings)) warn(message);
    return ok(bytes);
  } catch (error) {
    if (error instanceof ExportError || error instanceof CommandError) return fail(error.message);
    throw error;
  }
}

/** What `convert` says of an open doubt. Nobody can be asked here, so its words are left out. */
const DOUBTS: Readonly<Record<DoubtKind, string>> = {
  code: 'A code or number that may be secret is left out (--dial-in prints it)',
  reason: 'What may be a reason for absence is left out (--absence-reasons prints it)',
  quote: 'A line that may repeat confidential talk is left out (--quotes prints it)',
  title: 'An item whose title calls it confidential is left out (--confidential prints it)',
  late: 'A line that may belong to a confidential item counts as part of that item (answer in Publish to print it)',
  unread:
    'Words that somebody outside a closed session wrote while it ran are left out (answer in Publish to print them)',
  moved: 'A line that may have moved into a confidential item is left out (answer in Publish to print it)',
};

async function readQuoteTest({ record, attachments }: OpenedMeeting): Promise<DisclosureTest | null> {
  const cues = await readSensitiveCues(record, async (sha256) => {
    const bytes = attachments.get(sha256);
    return bytes ? new Blob([new Uint8Array(bytes)]) : null;
  });
  return disclosureTest(record, cues);
}

function warnOfDisputes(record: MeetingRecord, warn: (message: string) => void): void {
  const disputed = disputedTitles(record).map((title) => `'${title}'`);
  if (disputed.length > 0)
    warn(
      `Conflicting edits are unresolved in ${disputed.join(', ')}. One edit is given, marked as disputed.`,
    );
}

async function warnOfLateLines({ history }: OpenedMeeting, warn: (message: string) => void): Promise<void> {
  if (!history) return;
  const { lateDoubtsIn } = await import('../../shared/doc/late-doubts.ts');
  for (const { line, print } of lateDoubtsIn(history.state))
    if (print === null) warn(`${DOUBTS.late}: ${JSON.stringify(line)}`);
}

function privateParts(record: MeetingRecord): readonly string[] {
  return [
    holdsConfidential(record) && 'confidential items',
    withoutAccess(record) !== record && 'dial-in details',
    record.people.some(({ email }) => email !== '') && 'e-mail addresses',
  ].filter((part) => part !== false);
}

async function publishOptions(
  record: MeetingRecord,
  command: OutputArguments,
  now: Instant,
): Promise<PublishOptions> {
  const {
    paper,
    preparation,
    days,
    footer = '',
    confidential = false,
    approval = false,
    embed = false,
    recurring = true,
  } = command;
  const usual = defaultPublishOptions(command.what, now);
  const beyond = days?.find((number) => number > record.days.length);
  if (beyond !== undefined)
    throw new CommandError(`--days: there is no day ${beyond}; the meeting has ${record.days.length}.`);
  return {
    ...usual,
    ...{ paper, preparation, footer, confidential, approval, embed, recurring },
    absenceReasons: command.absenceReasons ?? false,
    dialIn: command.dialIn ?? usual.dialIn,
    days: days && record.days.filter((_, index) => days.includes(index + 1)).map(({ id }) => id),
    ...(command.status !== null && { status: command.status }),
    ...(command.person !== undefined && { person: findPerson(record, command.person) }),
    ...(command.logo !== undefined && { logo: await readLogo(command.logo) }),
  };
}

function findPerson({ people }: MeetingRecord, query: string): PersonId {
  const wanted = query.trim().toLowerCase();
  const exact = people.filter(({ name }) => name.toLowerCase() === wanted);
  const [found, other] =
    exact.length > 0 ? exact : people.filter(({ name }) => ` ${name.toLowerCase()}`.includes(` ${wanted}`));
  if (!found) throw new CommandError(`--person: nobody in the meeting is called '${query}'.`);
  if (other) throw new CommandError(`--person: '${query}' could be ${found.name} or ${other.name}.`);
  return found.id;
}

async function readLogo(path: string): Promise<string> {
  const file = await readInput(path);
  if (!file.ok) throw new CommandError(`--logo: ${file.error}`);
  const picture = file.value.length <= MAX_LOGO && readPicture(file.value);
  if (!picture)
    throw new CommandError(
      `--logo: ${path} must be a PNG, JPEG, GIF or WebP picture of at most ${MAX_LOGO / 1e6} MB.`,
    );
  return dataAddress(`image/${picture.type}`, picture.bytes);
}
