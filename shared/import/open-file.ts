// Opens the formats that need no large library: a bundle, a meeting as JSON (alone or in a web page of ours) and text documents,
// told apart by content first and by name second. import-file.ts adds the other formats.

import { strFromU8 } from 'fflate';
import { fail, ok, type Result } from '../base/result.ts';
import type { BundleHistory } from '../domain/files/bundle-history.ts';
import { readEmbeddedMeeting } from '../domain/files/embedded-meeting.ts';
import type { MeetingRecord } from '../domain/meeting.ts';
import { message } from '../i18n/message.ts';
import { readBundle } from './bundle.ts';
import { decodeText } from './formats/decode-text.ts';
import { withPageImages } from './formats/quorum/page-images.ts';
import { type ImportResult, importPage } from './import-page.ts';
import { type ImportProblem, importProblem, refuse } from './import-problem.ts';
import { MEETING_IN_PAGE, readMeetingJson } from './meeting-json.ts';
import type { ImportOptions } from './recognise/read-record.ts';
import { countRecord } from './report/count-record.ts';
import { createFinding, type Finding } from './report/fidelity-report.ts';

export interface OpenedFile extends ImportResult {
  /** `page` was read with doubt and wants a look; the others are Quorum's own forms and exact. */
  readonly kind: 'page' | 'json' | 'bundle';
  /** Bytes of the files that came with it, by SHA-256 in hex. */
  readonly attachments: ReadonlyMap<string, Uint8Array>;
  /** The meeting came out of a PDF or a web page. */
  readonly isEmbedded?: true;
  /** A PDF without its comments, to attach in place of the original; `null` if it could not be cleaned. */
  readonly cleaned?: Uint8Array | null;
  readonly history?: BundleHistory;
  /** What a text file that is not valid Unicode was read as. */
  readonly encoding?: string;
}

export const MAX_PAGE_BYTES = 10 * 1024 * 1024;
export const MAX_JSON_BYTES = 100 * 1024 * 1024;

/** Bytes before the meeting in a web page of ours. */
const LONGEST_HEAD = 64 * 1024;

const NO_FILES: ReadonlyMap<string, Uint8Array> = new Map();

export function openFile(
  name: string,
  bytes: Uint8Array,
  options: ImportOptions,
): Result<OpenedFile, ImportProblem> {
  if (isZip(bytes)) return openBundle(name, bytes);
  if (/\.pdf$/i.test(name) || strFromU8(bytes.subarray(0, 5), true) === '%PDF-') return openPdf(name, bytes);
  const first = firstCharacter(bytes);
  const inPage = first === '<' && carriesMeeting(bytes);
  const isJson =
    inPage ||
    (first === '{' && !/^\s*\{[{%:]/.test(strFromU8(bytes.subarray(0, 20)))) ||
    /\.json$/i.test(name);
  const limit = isJson ? MAX_JSON_BYTES : MAX_PAGE_BYTES;
  if (bytes.length > limit) return fail(tooLarge(bytes.length, limit));
  if (/\.quorum$/i.test(name) && bytes.length > 0) return refuse('damaged', 'import.error.bundleDamaged');
  const decoded = decodeText(bytes, options.encoding);
  if (!decoded.ok) return decoded;
  const { text, sure, encoding } = decoded.value;
  if (isJson) {
    const record = readMeetingJson(inPage ? meetingIn(text) : text);
    if (!record.ok) return record;
    const whole = withPageImages(record.value, inPage ? text : '');
    return ok({
      ...exact('json', name, whole.record, whole.attachments),
      ...(inPage && { isEmbedded: true }),
    });
  }
  const page = importPage({ name, text }, options);
  if (!page.ok) return page;
  const { report } = page.value;
  const findings = sure ? report.findings : [ENCODING, ...report.findings];
  return ok({
    ...page.value,
    kind: 'page',
    report: { ...report, findings },
    attachments: NO_FILES,
    ...(encoding && { encoding }),
  });
}

const ENCODING: Finding = createFinding('encoding', null, '', message('import.finding.encoding'));

function openPdf(name: string, bytes: Uint8Array): Result<OpenedFile, ImportProblem> {
  const bundle = readEmbeddedMeeting(bytes);
  if (!bundle) return refuse('no-meeting', 'import.error.pdf');
  const opened = openBundle(name, bundle);
  return opened.ok ? ok({ ...opened.value, isEmbedded: true }) : opened;
}

function openBundle(name: string, bytes: Uint8Array): Result<OpenedFile, ImportProblem> {
  const bundle = readBundle(bytes);
  return bundle.ok
    ? ok({ ...bundle.value, ...exact('bundle', name, bundle.value.record, bundle.value.attachments) })
    : bundle;
}

function exact(
  kind: 'json' | 'bundle',
  source: string,
  record: MeetingRecord,
  attachments: ReadonlyMap<string, Uint8Array>,
): OpenedFile {
  const report = { source, counts: countRecord(record), findings: [], readings: [] };
  return { kind, record, report, attachments };
}

export function isZip(bytes: Uint8Array): boolean {
  return (
    bytes[0] === 0x50 && bytes[1] === 0x4b && (bytes[2] === 3 || bytes[2] === 5) && bytes[3] === bytes[2] + 1
  );
}

/** Whether it is a web page of ours: they have the meeting in their head. */
function carriesMeeting(bytes: Uint8Array): boolean {
  return strFromU8(bytes.subarray(0, LONGEST_HEAD), true).includes(MEETING_IN_PAGE);
}

function meetingIn(page: string): string {
  const start = page.indexOf(MEETING_IN_PAGE) + MEETING_IN_PAGE.length;
  return page.slice(start, page.indexOf('</script>', start));
}

function firstCharacter(bytes: Uint8Array): string {
  const start = bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf ? 3 : 0;
  const byte = bytes.subarray(start).find((one) => one !== 9 && one !== 10 && one !== 13 && one !== 32);
  return byte === undefined ? '' : String.fromCharCode(byte);
}

export function tooLarge(length: number, limit: number): ImportProblem {
  const mb = (count: number): number => Math.ceil(count / 1024 / 1024);
  return importProblem('too-large', message('import.error.tooLarge', { size: mb(length), limit: mb(limit) }));
}
