// Approvals and amendments as Markdown. Reading passes over them: they are derived.

import { words } from '../layout/blocks.ts';
import type { Context } from '../layout/context.ts';
import { approvedNotes, standingNotes } from '../layout/standing.ts';
import { joinParts } from './markdown-days.ts';
import { escapeLineStart, fieldText } from './markdown-text.ts';

export function renderStanding(context: Context): string {
  const notes = [...standingNotes(context), ...approvedNotes('anywhere', context)];
  const line = (text: string): string => escapeLineStart(fieldText(text));
  const amendments = context.amendments.map(
    ({ place, before, after }) => `- ${line(words(': ', place, `${before || '–'} → ${after || '–'}`))}`,
  );
  const body = joinParts([...notes.map(line), amendments.join('\n')]);
  return body && `## Status\n\n${body}`;
}
