// The search place: one field, what to narrow it to, and what was found in everything that was ever written here.

import { Search, X } from 'lucide-react';
import type { KeyboardEvent } from 'react';
import { useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { wallTime } from '../../../shared/domain/calendar/zones.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { useSearch, useSearchProgress } from '../../session/library/use-search.ts';
import { useServices } from '../../session/services.tsx';
import { Button, IconButton } from '../../ui/controls/button.tsx';
import { Empty } from '../../ui/display/empty.tsx';
import { useMayTakeFocus } from '../../ui/late-focus.ts';
import { announce } from '../../ui/overlays/live-region.tsx';
import { useDebouncedEffect } from '../../ui/use-debounced-effect.ts';
import { Filters, type MeetingChoices } from './filters.tsx';
import { type HitPaths, Results } from './results.tsx';
import { readQuery, type SearchQuery, toQuestion, writeQuery } from './search-query.ts';
import styles from './search-view.module.css';
import { foundWords, progressWords } from './search-words.ts';

/** Hits shown at first, and with each press on *Show more*. */
const PAGE = 50;
/** Until the address follows what is typed: a browser lets nobody change it with every key. */
const SETTLE = 400;

export interface SearchViewProps {
  /** What the address asks for (search-query.ts). */
  readonly asked: string;
  readonly onAsked: (asked: string) => void;
  readonly choices: MeetingChoices;
  readonly hrefs: HitPaths;
}

export function SearchView({ asked, onAsked, choices, hrefs }: SearchViewProps) {
  const mayTakeFocus = useMayTakeFocus();
  const { now, ownZone } = useServices();
  const today = wallTime(now(), ownZone).date;
  const [query, setQuery] = useQuery(asked, onAsked);
  const [limit, setLimit] = useState(PAGE);
  const question = useMemo(() => toQuestion(query, today, limit), [query, today, limit]);
  const { answer, problem } = useSearch(question);
  const progress = useSearchProgress();
  const change = useCallback(
    (next: Partial<SearchQuery>) => {
      setQuery((before) => ({ ...before, ...next }));
      setLimit(PAGE);
    },
    [setQuery],
  );
  const { kind, person, series, time } = query;
  const chosen = useMemo(() => ({ kind, person, series, time }), [kind, person, series, time]);
  const words = answer && foundWords(answer);
  useDebouncedEffect(words, 800, announce);
  return (
    <main className={styles.page} onKeyDown={walkHits}>
      <div className={styles.column}>
        <h1>{t('search.title')}</h1>
        <div className={styles.field}>
          <Search aria-hidden />
          <input
            type="search"
            aria-label={t('search.everything')}
            placeholder={t('search.placeholder')}
            // biome-ignore lint/a11y/noAutofocus: one comes here to type
            autoFocus={mayTakeFocus()}
            spellCheck={false}
            value={query.words}
            onChange={(event) => change({ words: event.target.value })}
          />
          {query.words !== '' && (
            <IconButton
              size="sm"
              label={t('search.clear')}
              icon={<X size={14} />}
              onPress={(event) => {
                change({ words: '' });
                event.target.parentElement?.querySelector('input')?.focus();
              }}
            />
          )}
        </div>
        <Filters chosen={chosen} choices={choices} onChange={change} />
        {progress && progress.ready < progress.all && (
          <p className={styles.building}>
            <progress max={progress.all} value={progress.ready} aria-label={t('search.indexing')} />
            {progressWords(progress)}
          </p>
        )}
        {problem !== null && <Empty title={t('search.failed')} text={t('search.failedHint')} />}
        {!question && <Hints />}
        {question && answer && answer.total === 0 && <Nothing query={query} onChange={change} />}
        {question && answer && answer.total > 0 && (
          <>
            <p className={styles.count}>{words}</p>
            <Results meetings={answer.meetings} hrefs={hrefs} />
            {answer.total > limit && (
              <Button className={styles.more} onPress={() => setLimit(limit + PAGE)}>
                {t('search.showMore')}
              </Button>
            )}
          </>
        )}
      </div>
    </main>
  );
}

/** What is asked, here at once and in the address a moment later; another address takes its place. */
function useQuery(asked: string, onAsked: (asked: string) => void) {
  const [query, setQuery] = useState(() => readQuery(asked));
  const written = useRef(asked);
  useEffect(() => {
    if (asked === written.current) return;
    written.current = asked;
    setQuery(readQuery(asked));
  }, [asked]);
  useDebouncedEffect(writeQuery(query), SETTLE, (next) => {
    if (next === written.current) return;
    written.current = next;
    onAsked(next);
  });
  return [query, setQuery] as const;
}

function Hints() {
  return <Empty icon={<Search size={20} />} title={t('search.intro')} text={t('search.introHint')} />;
}

function Nothing(props: {
  readonly query: SearchQuery;
  readonly onChange: (change: Partial<SearchQuery>) => void;
}) {
  const { kind, person, series, time } = props.query;
  const isNarrowed = kind || person || series || time;
  return (
    <Empty
      title={t('common.nothingFound')}
      text={isNarrowed ? t('search.noneFiltered') : t('search.noneHint')}
      action={
        isNarrowed && (
          <Button onPress={() => props.onChange({ kind: null, person: null, series: null, time: null })}>
            {t('search.everything')}
          </Button>
        )
      }
    />
  );
}

/** Up and Down go through the field and the hits below it, Enter in the field opens the first, Escape goes back to it. */
function walkHits(event: KeyboardEvent<HTMLElement>): void {
  const { key, currentTarget, target } = event;
  const field = currentTarget.querySelector<HTMLElement>('input[type="search"]');
  const hits = [...currentTarget.querySelectorAll<HTMLElement>('[data-hit]')];
  const at = target === field ? -1 : hits.indexOf(target as HTMLElement);
  if (at < 0 && target !== field) return;
  if (key === 'Enter' && at < 0) {
    event.preventDefault();
    hits[0]?.click();
    return;
  }
  const goal =
    key === 'ArrowDown' ? hits[at + 1] : key === 'ArrowUp' && at >= 0 ? (hits[at - 1] ?? field) : null;
  const next = key === 'Escape' && at >= 0 ? field : goal;
  if (!next) return;
  event.preventDefault();
  next.focus();
}
