// Screens a whole meeting, or a version of it, for one copy. screen.ts explains the model.

import type { Doubt } from '../../domain/doubts/answers.ts';
import { isLinkTarget } from '../../domain/doubts/lines.ts';
import { secretTitles } from '../../domain/doubts/titles.ts';
import {
  type CuesByFile,
  type DisclosureTest,
  disclosureTest,
  isSecret,
} from '../../domain/files/confidential-quotes.ts';
import type { Attachment, MeetingRecord } from '../../domain/meeting.ts';
import { callSecrets, mergeCallSecrets } from '../../domain/plan/call-secrets.ts';
import { confidentialItems, marked } from '../../domain/plan/confidential.ts';
import { mapItems } from '../../domain/versions/said.ts';
import { EMPTY_RICH_DOC } from '../../text/rich-text.ts';
import type { PublishOptions } from '../publish-options.ts';
import { predates } from '../revisions.ts';
import { createReasonFinder } from './find-reasons.ts';
import { accessRules, publicWay } from './known-access.ts';
import { type Detected, type Detector, type Screened, screen } from './screen.ts';

export type Switches = Pick<PublishOptions, 'dialIn' | 'absenceReasons' | 'confidential' | 'discloses'>;

/** A switch prints the open doubts of its kind. Only a confidential copy also prints what somebody chose to leave out. */
export function screenMeeting(
  record: MeetingRecord,
  { dialIn, absenceReasons = false, confidential, discloses }: Switches,
): Screened<MeetingRecord> {
  const { asVersion, ...own } = record;
  const isOld = predates('doubts', asVersion);
  const { known, code } = accessRules(mergeCallSecrets([record.seriesCalls, callSecrets(record)]), {
    ways: record.logistics,
    gap: isOld ? '…' : undefined,
  });
  const ways = dialIn ? record.logistics : record.logistics.flatMap(publicWay);
  const hasSameWays = JSON.stringify(ways) === JSON.stringify(record.logistics);
  const switches = { code: dialIn, reason: absenceReasons, quote: true, unread: true };
  const { value, doubts, losses } = screen(hasSameWays ? own : { ...own, logistics: ways }, {
    ...(!dialIn && { known }),
    detectors: {
      ...(!dialIn && { code }),
      ...(!absenceReasons && { reason: createReasonFinder(record, !isOld) }),
      ...(discloses && { quote: quoteFinder(discloses) }),
    },
    answers: record.answers ?? [],
    printed: confidential ? (Object.keys(switches) as Detected[]).filter((kind) => switches[kind]) : [],
    ...(isOld && { gaps: { code: '…', reason: '' } }),
  });
  return {
    value: value === own ? record : { ...value, ...(asVersion && { asVersion }) },
    // What a version was published without stays out of it. Only a later mark can make a quotation in it secret.
    doubts: asVersion
      ? doubts.map((doubt) => (doubt.kind === 'quote' ? doubt : { ...doubt, print: doubt.print ?? false }))
      : doubts,
    losses,
  };
}

/** A quotation is a whole line of a text, or of a note in the review. */
function quoteFinder(discloses: DisclosureTest): Detector {
  return (line) => {
    const { text, root, field, isRich, isQuoted } = line;
    const isProse = isRich
      ? root !== 'proposals' && !isLinkTarget(line) && !/\.attrs\.(?!alt$)/.test(field)
      : root === 'review' && field === 'notes.text';
    return isProse && isSecret(text, isQuoted, discloses) ? [[0, text.length]] : [];
  };
}

/** The doubts about the public lines that may quote one transcript, answered ones too. */
export function quoteDoubts(
  record: MeetingRecord,
  transcript: Attachment,
  cues: CuesByFile,
): readonly Doubt[] {
  const discloses = disclosureTest({ ...record, attachments: [transcript] }, cues);
  if (!discloses) return [];
  const hidden = confidentialItems(record.days);
  const { overview, days, reviewNotes } = mapItems(record, (item) =>
    hidden.has(item.id) ? { ...item, prep: EMPTY_RICH_DOC, minutes: EMPTY_RICH_DOC } : item,
  );
  const texts = { overview, days, reviewNotes: reviewNotes?.filter(({ item }) => !hidden.has(item)) };
  const answers = record.answers?.filter(({ kind }) => kind === 'quote') ?? [];
  // No answer can be stored for the description of a picture.
  const quote = quoteFinder(discloses);
  return screen(texts, {
    detectors: { quote: (line) => (line.field.endsWith('.alt') ? [] : quote(line)) },
    answers,
  }).doubts;
}

/** The titles that say "confidential" of items that are not marked. */
export function titleDoubts({ days, answers = [], asVersion }: MeetingRecord): readonly Doubt[] {
  if (predates('doubts', asVersion)) return [];
  return secretTitles(days).map(({ id, title }) => {
    const given = answers.filter(({ kind, line }) => kind === 'title' && line === title);
    const print = given.length > 0 ? given.every((each) => each.print) : asVersion ? false : null;
    return { kind: 'title', line: title, ranges: [[0, title.length]], owner: id, print };
  });
}

/** Counts those items as confidential, unless the answer was Print. Returns the same record where there are none. */
export function withDoubtedTitles(record: MeetingRecord): MeetingRecord {
  const doubted = titleDoubts(record).flatMap(({ owner, print }) => (print ? [] : owner));
  if (doubted.length === 0) return record;
  const hidden = new Set(
    secretTitles(record.days).flatMap(({ id, items }) => (doubted.includes(id) ? items : [])),
  );
  return mapItems(record, (item) => marked(item, hidden.has(item.id)));
}
