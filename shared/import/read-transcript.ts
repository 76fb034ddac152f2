import { strFromU8 } from 'fflate';
import { fail, ok, type Result } from '../base/result.ts';
import { type CuesByFile, sensitiveTranscripts } from '../domain/files/confidential-quotes.ts';
import { type Cue, MAX_TRANSCRIPT_BYTES, type Transcript } from '../domain/files/transcript.ts';
import type { MeetingRecord } from '../domain/meeting.ts';
import { type Message, message } from '../i18n/message.ts';

interface TranscriptFile {
  readonly size: number;
  arrayBuffer(): Promise<ArrayBuffer>;
}

/** The cues of a transcript, or why there are none. */
export async function readTranscript(file: TranscriptFile): Promise<Result<readonly Cue[], Message>> {
  const read = await openTranscript(file);
  return read.ok ? ok(read.value.cues) : read;
}

/** Reads those transcripts of a meeting that may hold confidential talk, and that `open` finds. */
export async function readSensitiveCues(
  meeting: MeetingRecord,
  open: (sha256: string) => Promise<TranscriptFile | null>,
): Promise<CuesByFile> {
  const cues = new Map<string, readonly Cue[]>();
  for (const { sha256 } of sensitiveTranscripts(meeting)) {
    const file = sha256 && (await open(sha256));
    const read = file && (await readTranscript(file));
    if (sha256 && read) cues.set(sha256, read.ok ? read.value : []);
  }
  return cues;
}

export async function openTranscript(file: TranscriptFile): Promise<Result<Transcript, Message>> {
  if (file.size > MAX_TRANSCRIPT_BYTES)
    return fail(message('import.error.transcriptTooLarge', { limit: MAX_TRANSCRIPT_BYTES / 1024 / 1024 }));
  const text = await textOf(new Uint8Array(await file.arrayBuffer()));
  const { parseTranscript } = await import('../domain/files/parse-transcript.ts');
  const transcript = parseTranscript(text);
  return transcript.cues.length > 0 ? ok(transcript) : fail(message('import.error.transcriptEmpty'));
}

async function textOf(bytes: Uint8Array): Promise<string> {
  const isZip = [0x50, 0x4b, 3, 4].every((byte, index) => bytes[index] === byte);
  if (isZip) return (await import('./formats/word-lines.ts')).wordLines(bytes);
  // The encoding detector is a large download, which plain UTF-8 does not need.
  const utf8 = strFromU8(bytes);
  if (!/[\0\ufffd]/.test(utf8)) return utf8;
  const decoded = (await import('./formats/decode-text.ts')).decodeText(bytes);
  return decoded.ok ? decoded.value.text : '';
}
