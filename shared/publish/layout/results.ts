// What the top of an ended meeting's page lists. It comes from the same copy as the PDF, so the two cannot disagree.

import type { ItemId } from '../../domain/ids.ts';
import type { Copy } from '../redact.ts';
import { spans, textOfSpans } from './blocks.ts';
import { createContext } from './context.ts';
import { minutesOfDay } from './days.ts';
import { typedLines, withList } from './decision-list.ts';
import { peopleFacts, subtitleOf } from './head.ts';
import type { RegisterId } from './line.ts';
import type { PlacedLines } from './rich-text.ts';

export interface ResultLine {
  readonly id: string;
  readonly item: ItemId;
  /** "D3". */
  readonly number: string;
  /** Each point of a decision's list has a line of its own. */
  readonly text: string;
  readonly itemTitle: string;
}

export interface Results {
  /** When and where it took place. */
  readonly subtitle: string;
  readonly decisions: readonly ResultLine[];
  readonly actions: readonly ResultLine[];
  /** Who chaired, came and was absent, each with its label. */
  readonly people: readonly (readonly [string, string])[];
}

export function resultsOf(copy: Copy): Results {
  const context = createContext(copy);
  const placed: PlacedLines = new Map();
  for (const day of copy.record.days) minutesOfDay(day, context, placed);
  const linesOf = (wanted: RegisterId): readonly ResultLine[] =>
    [...placed.values()].flatMap(({ register, source, item, number, summary, content, list }) =>
      register === wanted && source
        ? {
            ...source,
            number,
            itemTitle: item?.title ?? '',
            text: textOfSpans(typedLines(withList(summary ?? content, list))),
          }
        : [],
    );
  return {
    subtitle: textOfSpans(spans(subtitleOf(context))),
    decisions: linesOf('decisions'),
    actions: linesOf('actions'),
    people: peopleFacts(context)
      .filter(([, value]) => value.length > 0)
      .map(([label, value]) => [context.t(label), textOfSpans(value)]),
  };
}
