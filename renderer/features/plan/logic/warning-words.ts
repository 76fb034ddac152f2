// What a warning says, in one or two short sentences.

import { formatClock } from '../../../../shared/domain/calendar/display.ts';
import type { AgendaItem } from '../../../../shared/domain/meeting.ts';
import { formatSlot } from './slot-words.ts';
import type { DayWarning } from './warning.ts';

export function warningWords(warning: DayWarning): string {
  switch (warning.kind) {
    case 'overlap': {
      const { sure, by, next, together } = warning;
      const ends = `${sure ? 'Ends' : 'May end'} ${by} min after ${nextWords(next)} at ${formatClock(warning.nextStart)}.`;
      return together
        ? `${ends} ${together.planned} min are planned where there is time for ${together.available}.`
        : ends;
    }
    case 'round':
      return `Its slots take ${warning.slots} min, the round has ${warning.available}.`;
    case 'unread-length':
      return `“${warning.text}” is not understood as a length, so it takes no time.`;
    case 'absent': {
      const { name, kind, apology } = warning.person;
      if (kind === 'absent') return `${name} is not coming${apology ? ` (${apology})` : ''}.`;
      return `${name} sent apologies${apology ? `: ${apology}` : ''}.`;
    }
    case 'twice':
      return `${warning.person.name} also presents ${titleOf(warning.other)} until ${formatClock(warning.until)}.`;
    case 'night':
      return `For ${warning.person.name} it is ${formatSlot(warning.start, warning.end)} then.`;
  }
}

function nextWords(next: AgendaItem): string {
  if (next.kind === 'break') return 'the break pinned';
  return next.title ? `“${next.title}”, pinned` : 'the pinned start';
}

function titleOf(item: AgendaItem): string {
  return item.title ? `“${item.title}”` : 'an untitled item';
}
