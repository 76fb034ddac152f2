// A PDF that can be reopened carries a `.quorum` bundle as an embedded file. The bundle is a zip archive and is stored
// without a filter, so finding it takes no PDF parser.

export const EMBEDDED_NAME = 'meeting.quorum';

/** Without the signs that a PDF name may escape. Earlier releases wrote `application/x-quorum`. */
const SUBTYPES = ['vnd.quorum', 'x-quorum'].map((name) =>
  Array.from(name, (character) => character.charCodeAt(0)),
);
/** Bytes on either side of the subtype within which its stream dictionary lies. */
const WINDOW = 400;
/** Bounds the work on a file that repeats the subtype. */
const MAX_CANDIDATES = 100;

/** The bytes of the embedded bundle, not yet validated; `null` where the PDF has none. */
export function readEmbeddedMeeting(pdf: Uint8Array): Uint8Array | null {
  return SUBTYPES.reduce<Uint8Array | null>((found, subtype) => found ?? findStream(pdf, subtype), null);
}

function findStream(pdf: Uint8Array, subtype: readonly number[]): Uint8Array | null {
  let candidates = 0;
  for (let at = 0; at < pdf.length && candidates < MAX_CANDIDATES; at += 1) {
    if (pdf[at] !== subtype[0] || subtype.some((byte, index) => pdf[at + index] !== byte)) continue;
    candidates += 1;
    const before = String.fromCharCode(...pdf.subarray(Math.max(0, at - WINDOW), at));
    const after = /^[\s\S]*?>>\s*stream\r?\n/.exec(
      String.fromCharCode(...pdf.subarray(at, at + WINDOW)),
    )?.[0];
    if (after === undefined) continue;
    const dictionary = before.slice(before.lastIndexOf(' obj')) + after;
    const length = /\/Length\s+(\d+)/.exec(dictionary)?.[1];
    if (length === undefined || !dictionary.includes('/EmbeddedFile')) continue;
    return pdf.slice(at + after.length, at + after.length + Number(length));
  }
  return null;
}
