// Titles for timers, notifications and the tray, which the room or a shared screen may show. `label` stands for a confidential one.

import { isSecretTitle } from '../../domain/doubts/titles.ts';
import type { AgendaItem, Day } from '../../domain/meeting.ts';
import { confidentialItems } from '../../domain/plan/confidential.ts';
import { withoutCodes } from '../without-access.ts';
import { withoutInvites } from '../without-invites.ts';
import { asPublic, type Public } from './public.ts';

/**
 * The agenda with all its times. Of a confidential item no word and no person remains, and days and sections have no headings.
 * `late` has the ids of days, sections and items that count as marked too.
 */
export function publicAgenda(
  days: readonly Day[],
  label: string,
  late: readonly string[],
): Public<readonly Day[]> {
  const hidden = new Set<string>([...confidentialItems(days), ...late]);
  for (const day of days)
    for (const block of day.blocks)
      for (const line of block.items)
        if ([day, block, line].some(({ id }) => late.includes(id)))
          for (const { id } of [line, ...line.slots]) hidden.add(id);
  const item = (each: AgendaItem): AgendaItem => ({
    ...each,
    slots: each.slots.map(item),
    ...(hidden.has(each.id)
      ? { title: label, presenters: [], presenterNote: '', tickets: [], cancelled: each.cancelled && '' }
      : { title: publicTitle(each.title, label) }),
  });
  return asPublic(
    days.map((day) => ({
      ...day,
      title: '',
      blocks: day.blocks.map((block) => ({
        ...block,
        title: '',
        moderators: [],
        items: block.items.map(item),
      })),
    })),
  );
}

interface Summary {
  readonly title: string;
  readonly live: { readonly item: string; readonly confidential?: boolean } | null;
}

/** Meetings as lists have them, with the title of the item that is running. */
export function publicSummaries<T extends Summary>(
  meetings: readonly T[],
  label: string,
): Public<readonly T[]> {
  return asPublic(
    meetings.map(({ live, ...meeting }) => ({
      ...meeting,
      title: withoutInvites(meeting.title),
      live: live && { ...live, item: live.confidential ? label : publicTitle(live.item, label) },
    })) as readonly Summary[] as readonly T[],
  );
}

function publicTitle(title: string, label: string): string {
  return isSecretTitle(title) ? label : withoutCodes(title);
}
