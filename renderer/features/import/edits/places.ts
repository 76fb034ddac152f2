// Ids do not outlast a reading, so an edit finds its topic or line again by its words. Pure.

import type { MeetingRecord, RecordItem } from '../../../../shared/domain/meeting.ts';
import { agendaItems } from '../../../../shared/domain/plan/find-item.ts';
import { linesIn, plainText } from '../../../../shared/domain/registers/registers.ts';
import type { LineNode } from '../../../../shared/text/rich-text.ts';

export const PLACE_KINDS = ['topic', 'action', 'decision', 'motion'] as const;

export interface Place {
  readonly kind: (typeof PLACE_KINDS)[number];
  readonly words: string;
  /** Which of how many with these words. */
  readonly index: number;
  readonly count: number;
}

export interface Target extends Pick<Place, 'kind' | 'words'> {
  readonly id: string;
  readonly line?: LineNode;
}

function targetsIn({ id, title, prep, minutes }: RecordItem): Target[] {
  const lines = [...linesIn(prep), ...linesIn(minutes)].map(
    (line): Target =>
      line.type === 'actionItem'
        ? { id: line.attrs.id, line, kind: 'action', words: plainText(line.content.slice(0, 1)) }
        : {
            id: line.attrs.id,
            line,
            kind: line.type === 'motion' ? 'motion' : 'decision',
            words: plainText([line]),
          },
  );
  return [{ id, kind: 'topic', words: title }, ...lines];
}

const targetsOf = ({ days }: MeetingRecord): Target[] => agendaItems(days).flatMap(targetsIn);
const alike = (record: MeetingRecord, { kind, words }: Target | Place): Target[] =>
  targetsOf(record).filter((one) => one.kind === kind && one.words === words);

export function placeOf(record: MeetingRecord, id: string): Place | undefined {
  const target = targetsOf(record).find((one) => one.id === id);
  if (!target) return undefined;
  const ids = alike(record, target).map((one) => one.id);
  return { kind: target.kind, words: target.words, index: ids.indexOf(id), count: ids.length };
}

/** Nothing where other corrections have changed it, or have added or removed one like it. */
export function targetAt(record: MeetingRecord, place: Place): Target | undefined {
  const found = alike(record, place);
  return found.length === place.count ? found[place.index] : undefined;
}
