import { formatDate } from '../../../shared/domain/calendar/display.ts';
import { t } from '../../../shared/i18n/translate.ts';
import type { SearchAnswer, SearchHit, SearchProgress } from '../../session/library/use-search.ts';

/** "12 results", with a note if they are not exact matches. */
export function foundWords({ total: count, match }: SearchAnswer): string {
  if (count === 0) return t('common.nothingFound');
  if (match === 'near') return t('search.results.similar', { count });
  return match === 'some' ? t('search.results.partial', { count }) : t('search.results', { count });
}

export function outcomeText({ outcome, due }: Pick<SearchHit, 'outcome' | 'due'>): string {
  if (due) return t('search.due', { date: formatDate(due, 'long') });
  if (outcome === 'scheduled' || outcome === 'merged' || outcome === 'declined')
    return t(`search.outcome.${outcome}`);
  return outcome && t(`common.status.${outcome}`);
}

export function progressWords({ ready, all }: SearchProgress): string {
  return t('search.progress', { ready, total: all });
}
