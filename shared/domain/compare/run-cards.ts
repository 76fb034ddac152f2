// The timer's events as cards for comparing two states of a meeting.

import type { MeetingRecord } from '../meeting.ts';
import type { RunEvent } from '../run/run-event.ts';
import type { Names, PlacedCard } from './record-cards.ts';

export function runCards({ run }: MeetingRecord, names: Names): PlacedCard[] {
  return run.map((event) => {
    const item =
      'item' in event
        ? event.item
        : event.type === 'next' || event.type === 'split'
          ? event.to
          : event.type === 'skip-to'
            ? event.from
            : null;
    const by = event.by === '' ? '' : ` (${event.by})`;
    return {
      id: event.id,
      item,
      name: pressWords(event, run, names) + by,
      prefix: '',
      list: null,
      facts: [],
    };
  });
}

export function pressWords(
  event: RunEvent,
  run: readonly RunEvent[],
  names: Pick<Names, 't' | 'item' | 'person' | 'isOneDay'>,
): string {
  const { t } = names;
  switch (event.type) {
    case 'start':
      return t('history.timer.start', { title: names.item(event.item) });
    case 'next':
    case 'split':
      return t('history.timer.next', { title: names.item(event.to) });
    case 'back':
      return t('history.timer.back', { title: names.item(event.to) });
    case 'skip':
      return t('history.timer.skip', { title: names.item(event.item) });
    case 'skip-to':
      return t('history.timer.skip', { title: names.item(event.from) });
    case 'replan':
      return t('history.timer.replan', { count: event.changes.length });
    case 'shift':
      return t('history.timer.shift', { count: event.minutes });
    case 'plan':
      return t('history.timer.plan');
    case 'hand-over':
      return t('history.timer.handOver', { name: names.person(event.person), role: event.role });
    case 'extend':
      return t('history.timer.extend', {
        sign: event.minutes < 0 ? '' : '+',
        minutes: event.minutes,
        title: names.item(event.item),
      });
    case 'backdate': {
      const late = run.find(({ id }) => id === event.event);
      return late && !['backdate', 'undo', 'pause'].includes(late.type)
        ? t('history.timer.corrected', { event: pressWords(late, run, names) })
        : t('history.timer.correctedOther');
    }
    case 'undo': {
      const undone = run.find(({ id }) => id === event.event);
      return undone && undone.type !== 'undo'
        ? t('history.timer.undone', { event: pressWords(undone, run, names) })
        : t('history.timer.undoneOther');
    }
    case 'end':
      return t(names.isOneDay ? 'history.timer.endMeeting' : 'history.timer.endDay');
    case 'pause':
      return t('history.timer.pause');
    case 'resume':
      return t('history.timer.resume');
  }
}
