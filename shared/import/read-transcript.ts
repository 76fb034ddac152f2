import { fail, ok, type Result } from '../base/result.ts';
import { type Cue, MAX_TRANSCRIPT_BYTES, parseTranscript } from '../domain/files/transcript.ts';
import { decodeText } from './formats/decode-text.ts';

interface TranscriptFile {
  readonly size: number;
  arrayBuffer(): Promise<ArrayBuffer>;
}

/** The cues of a VTT or SRT file, or a sentence that says why there are none. */
export async function readTranscript(file: TranscriptFile): Promise<Result<readonly Cue[], string>> {
  if (file.size > MAX_TRANSCRIPT_BYTES)
    return fail(
      `This transcript is larger than ${MAX_TRANSCRIPT_BYTES / 1024 / 1024} MB, so it cannot be shown or searched.`,
    );
  const decoded = decodeText(new Uint8Array(await file.arrayBuffer()));
  const cues = decoded.ok ? parseTranscript(decoded.value.text) : [];
  return cues.length > 0
    ? ok(cues)
    : fail('This file has no timed text. Download the transcript again as VTT or SRT.');
}
