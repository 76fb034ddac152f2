import { splitTranscript } from '../../../shared/domain/files/transcript.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { Passage } from '../../../shared/domain/search/passages.ts';
import { readTranscript } from '../../../shared/import/read-transcript.ts';
import { getBlob } from '../files/blobs.ts';
import type { LibraryDb } from '../library-db.ts';

/** Adds what was said in a meeting's transcripts, item by item, as far as their files are on this computer. */
export async function withTranscripts(
  db: LibraryDb,
  meeting: MeetingId,
  passages: readonly Passage[],
): Promise<readonly Passage[]> {
  const all = [...passages];
  for (const { transcript, ...file } of passages) {
    // Knowing the hash of another meeting's file gives no access to it.
    if (!transcript || !(await db.brought.get([meeting, transcript.sha256]))) continue;
    const blob = await getBlob(db, transcript.sha256);
    const read = blob && (await readTranscript(blob));
    for (const { span, cues } of splitTranscript(read?.ok ? read.value : [], transcript.spans)) {
      all.push({
        ...file,
        kind: 'transcript',
        item: span?.item ?? file.item,
        title: span?.title ?? file.title,
        text: cues.map(({ speaker, text }) => (speaker ? `${speaker}: ${text}` : text)).join('\n'),
        people: [],
      });
    }
  }
  return all;
}
