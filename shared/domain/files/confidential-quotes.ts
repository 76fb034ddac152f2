// Finds confidential talk in public items. A quote is recognised by its words, so it may be old, moved or edited.

import type { ItemId } from '../ids.ts';
import type { Attachment, Meeting, MeetingRecord } from '../meeting.ts';
import { confidentialItems } from '../plan/confidential.ts';
import { agendaItems } from '../plan/find-item.ts';
import type { DecisionLine, MeetingRegister } from '../registers/register-lines.ts';
import { plainText, type RichNode } from '../registers/registers.ts';
import { isWithin, type Stretches, secretStretches } from './quote-transcript.ts';
import { type Cue, isTranscript } from './transcript.ts';

export interface ConfidentialQuote {
  readonly item: ItemId;
  readonly title: string;
  readonly text: string;
}

/** The cues of transcripts, by the hashes of their files. */
export type CuesByFile = ReadonlyMap<string | null, readonly Cue[]>;

/** How many letters in a row must match the transcript: in a quotation, and in other text. */
const [IN_QUOTE, IN_TEXT] = [24, 48];

const lettersOf = (text: string): string => text.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '');

/** Tells whether a line may repeat confidential talk. */
export type DisclosureTest = (line: string, isQuoted: boolean) => boolean;

/** A paragraph is tested as a whole, and line by line. */
const partsOf = (text: string): readonly string[] => [...new Set([text, ...text.split('\n')])];

export function isSecret(text: string, isQuoted: boolean, discloses: DisclosureTest): boolean {
  return partsOf(text).some((part) => part !== '' && discloses(part, isQuoted));
}

export function sensitiveTranscripts({
  days,
  attachments,
}: Pick<Meeting, 'days' | 'attachments'>): Attachment[] {
  return attachments.filter(
    (file) => isTranscript(file) && (file.confidential || confidentialItems(days).size > 0),
  );
}

/** Returns `null` where no transcript has confidential talk. Any quotation may be from a transcript that `cues` lacks. */
export function disclosureTest(
  meeting: Pick<Meeting, 'days' | 'run' | 'attachments'>,
  cues: CuesByFile,
): DisclosureTest | null {
  const tests = sensitiveTranscripts(meeting).map((file) =>
    lineTest(cues.get(file.sha256), secretStretches(meeting, file)),
  );
  return tests.length > 0 ? (line, isQuoted) => tests.some((test) => test(line, isQuoted)) : null;
}

/** Searches `days`, which may be those of a published version. */
export function confidentialQuotes(
  meeting: Pick<Meeting, 'days' | 'run' | 'attachments'> & Pick<MeetingRecord, 'reviewNotes'>,
  days: MeetingRecord['days'],
  cues: CuesByFile,
): ConfidentialQuote[] {
  const hidden = new Set([...confidentialItems(meeting.days), ...confidentialItems(days)]);
  const test = disclosureTest(meeting, cues);
  if (!test) return [];
  const search = (node: RichNode, isQuoted: boolean): string[] => {
    const inner: readonly RichNode[] = ('content' in node && node.content) || [];
    if (!inner.some(({ type }) => type === 'text'))
      return inner.flatMap((child) => search(child, isQuoted || node.type === 'blockquote'));
    const text = plainText(node);
    return isSecret(text, isQuoted, test) ? [text] : [];
  };
  const notesUnder = (id: string): readonly RichNode[] =>
    meeting.reviewNotes?.flatMap(({ item, text }) => (item === id ? text : [])) ?? [];
  return agendaItems(days)
    .filter(({ id }) => !hidden.has(id))
    .flatMap(({ id, title, prep, minutes }) =>
      [...new Set([prep, minutes, ...notesUnder(id)].flatMap((doc) => search(doc, false)))].map((text) => ({
        item: id,
        title,
        text,
      })),
    );
}

/** Marks the lines that repeat confidential talk as confidential, unless the answer was Print. */
export function withSecretTalkMarked(register: MeetingRegister, cues: CuesByFile | null): MeetingRegister {
  if (!register.secretTalk || !cues?.size) return register;
  const tests = register.secretTalk.map(({ sha256, stretches }) => lineTest(cues.get(sha256), stretches));
  const printed = register.answers?.flatMap(({ kind, line, print }) =>
    kind === 'quote' && print ? line : [],
  );
  const mark = <L extends Pick<DecisionLine, 'text' | 'points'>>(lines: readonly L[]): L[] =>
    lines.map((line) =>
      [line, ...(line.points ?? [])].some(
        ({ text }) => !printed?.includes(text) && tests.some((test) => test(text, false)),
      )
        ? { ...line, confidential: true as const }
        : line,
    );
  const { actions, decisions, remarks } = register;
  return {
    ...register,
    actions: mark(actions),
    decisions: mark(decisions),
    ...(remarks && { remarks: mark(remarks) }),
  };
}

/** Words that were also said in public disclose nothing. */
function lineTest(cues: readonly Cue[] | undefined, secret: Stretches): DisclosureTest {
  if (!cues) return (_, isQuoted) => isQuoted;
  const isSecret = isWithin(secret);
  const said = cues.map(({ text }) => lettersOf(text));
  const [all, open] = [said.join(''), cues.map((cue, i) => (isSecret(cue) ? '|' : said[i])).join('')];
  const discloses = (letters: string): boolean => all.includes(letters) && !open.includes(letters);
  return (line, isQuoted) => {
    const sentences = isQuoted ? [line, line.replace(/^.*?: /, ''), ...line.split(/[.!?:] /).slice(1)] : [];
    if (sentences.map(lettersOf).some(discloses)) return true;
    const [letters, size] = [lettersOf(line), isQuoted ? IN_QUOTE : IN_TEXT];
    for (let end = letters.length; end >= size; end -= size / 3)
      if (discloses(letters.slice(end - size, end))) return true;
    return false;
  };
}
