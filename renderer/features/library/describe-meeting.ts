// The words of one line of Home: what it holds, and in which state. Pure.

import { t } from '../../../shared/i18n/translate.ts';
import type { Tone } from '../../ui/display/chip.tsx';
import type { MeetingSummary } from './meeting-summary.ts';

export interface StateWords {
  readonly text: string;
  readonly tone: Tone;
}

/** What state the agenda is in, or after the meeting the minutes; `null` where that is no news. `listed` are its neighbours. */
export function stateOf(
  meeting: MeetingSummary,
  past: boolean,
  listed: readonly MeetingSummary[] = [],
): StateWords | null {
  if (meeting.waiting) return { text: t('library.state.waiting'), tone: 'neutral' };
  if (meeting.live) return { text: t('library.state.live'), tone: 'over' };
  if (!past && meeting.nextDay)
    return {
      text: t('library.state.nextDay', { day: meeting.nextDay, days: meeting.dayCount }),
      tone: 'neutral',
    };
  if (!past)
    return {
      text: t(meeting.itemCount === 0 ? 'library.state.noAgenda' : 'library.state.planned'),
      tone: 'neutral',
    };
  if (meeting.minutes === 'draft' && !isPublishingDue(meeting, listed)) return null;
  return { text: t(`library.minutes.${meeting.minutes}`), tone: MINUTES_TONES[meeting.minutes] };
}

/** It was held here, in a series that publishes its minutes. Imported meetings, and teams that never publish, owe nothing. */
function isPublishingDue({ isOver, seriesId }: MeetingSummary, listed: readonly MeetingSummary[]): boolean {
  if (!isOver || !seriesId) return false;
  return listed.some(
    (other) => other.seriesId === seriesId && other.minutes !== 'none' && other.minutes !== 'draft',
  );
}

const MINUTES_TONES: Readonly<Record<MeetingSummary['minutes'], Tone>> = {
  none: 'neutral',
  draft: 'neutral',
  published: 'ok',
  amended: 'warn',
  approved: 'ok',
  approvedAmended: 'warn',
};

/** "6 items, 3 actions, 1 decision"; after a meeting how many actions are done. */
export function contentsOf(meeting: MeetingSummary, past: boolean): string {
  if (meeting.waiting) return t('library.noContent');
  const { itemCount, actionCount, actionsDone, decisionCount, peopleCount } = meeting;
  const parts = [t('common.itemCount', { count: itemCount })];
  if (actionCount > 0) parts.push(actionsOf(actionCount, past ? actionsDone : 0));
  if (decisionCount > 0) parts.push(t('library.count.decisions', { count: decisionCount }));
  if (!past && peopleCount > 0) parts.push(t('library.count.people', { count: peopleCount }));
  return parts.join(', ');
}

/** "3 days, 24 items, 18 people". */
export function templateWords({ dayCount, itemCount, peopleCount, series }: MeetingSummary): string {
  const parts = [t('common.itemCount', { count: itemCount })];
  if (dayCount > 1) parts.unshift(t('library.count.days', { count: dayCount }));
  if (peopleCount > 0) parts.push(t('library.count.people', { count: peopleCount }));
  return `${parts.join(', ')}${series && ` · ${series}`}`;
}

function actionsOf(count: number, done: number): string {
  if (done === 0) return t('library.count.actions', { count });
  return done === count
    ? t('library.count.allDone', { count })
    : t('library.count.someDone', { count, done });
}
