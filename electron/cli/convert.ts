// convert IN OUT: read, understand, render, write; nothing is written unless all of it went well.

import { createHash } from 'node:crypto';
import { basename } from 'node:path';
import { fail, ok, type Result } from '../../shared/base/result.ts';
import { importSource, sourceFingerprint } from '../../shared/domain/files/import-source.ts';
import type { AttachmentId, NewId } from '../../shared/domain/ids.ts';
import type { Instant } from '../../shared/domain/time.ts';
import type { PackedDocument } from '../../shared/import/formats/zip-documents.ts';
import { isScan, keptSource, whyNoSource } from '../../shared/import/kept-source.ts';
import type { ConvertCommand } from './arguments.ts';
import { describeImport } from './describe-import.ts';
import { checkOutput, readInput, writeOutput } from './files.ts';
import { importInput } from './import-input.ts';
import { type OpenedMeeting, renderOutput } from './render-output.ts';
import { terminalLine } from './terminal-line.ts';

const SCAN =
  'This PDF is a scan with no text to read. Run text recognition (OCR) on it, or convert it to .quorum, which keeps it attached.';

const NO_ORIGINAL = {
  unseen: 'comments or hidden content could be passed on',
  'too-large': 'it is too large',
  other: "it holds several meetings, or is one of Quorum's own files",
};

export interface Converted {
  /** What goes to standard output; `null` when it went to a file. */
  readonly bytes: Uint8Array | null;
  /** What was understood and what was not. */
  readonly summary: string;
}

/** `onSkipped` hears of each file of an archive that is not read, also if the conversion then fails. */
export async function convert(
  command: ConvertCommand,
  now: Instant,
  onSkipped?: (line: string) => void,
): Promise<Result<Converted, string>> {
  const input = await readInput(command.input);
  if (!input.ok) return input;
  if (command.output !== null) {
    const writable = await checkOutput(command.output, command.input);
    if (!writable.ok) return writable;
  }
  const name = basename(command.input);
  const newId = createContentIds(input.value);
  const { zone: timeZone, date, dateOrder } = command;
  const opened = await importInput(name, input.value, { newId, now, timeZone, date, dateOrder }, onSkipped);
  if (!opened.ok) return { ok: false, error: `${command.input}: ${opened.error.message}` };

  const { record, report, attachments, history, notice = '', source } = opened.value;
  const document = command.format === 'quorum' ? source : undefined;
  const isWanted = command.original || isScan(opened.value);
  const kept = document && isWanted && keptSource(opened.value, document.bytes);
  if (!kept && isScan(opened.value)) return fail(`${command.input}: ${SCAN}`);
  const meta = {
    ...record.meta,
    ...(timeZone !== null && { timeZone }),
    ...(document && sourceFingerprint(document.bytes)),
  };
  const meeting: OpenedMeeting = { record: { ...record, meta }, attachments, history };
  const warnings: string[] = [];
  if (isWanted && !kept) {
    const reason = document ? (whyNoSource(opened.value, document.bytes) ?? 'too-large') : 'other';
    warnings.push(`Warning: The original is not attached, because ${NO_ORIGINAL[reason]}.\n`);
  }
  const rendered = await renderOutput(
    kept ? withSource(meeting, { ...document, bytes: kept }, newId) : meeting,
    command,
    now,
    (message) => warnings.push(`Warning: ${terminalLine(message)}\n`),
  );
  if (!rendered.ok) return rendered;
  const summary = describeImport(meeting.record, report) + notice + warnings.join('');
  if (command.output === null) return ok({ bytes: rendered.value, summary });
  const written = await writeOutput(command.output, rendered.value);
  return written.ok ? ok({ bytes: null, summary }) : written;
}

function withSource(
  { record, attachments }: OpenedMeeting,
  { name, bytes }: PackedDocument,
  newId: NewId,
): OpenedMeeting {
  const sha256 = createHash('sha256').update(bytes).digest('hex');
  const file = importSource({ id: newId() as AttachmentId, name, date: null, size: bytes.length, sha256 });
  return {
    record: { ...record, attachments: [...record.attachments, file] },
    attachments: new Map(attachments).set(sha256, bytes),
  };
}

/** Ids drawn from the content: the same page gives the same file, so a script can compare and cache. */
function createContentIds(bytes: Uint8Array): NewId {
  const seed = createHash('sha256').update(bytes).digest();
  let count = 0;
  return () => {
    count += 1;
    return createHash('sha256').update(seed).update(String(count)).digest('base64url').slice(0, 22);
  };
}
