import { TextSearch } from 'lucide-react';
import { type ReactNode, useMemo } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import { KINDS } from '../../features/search/kinds.tsx';
import { Marked } from '../../features/search/marked.tsx';
import { writeQuery } from '../../features/search/search-query.ts';
import { useListedDays } from '../../session/library/use-listed-days.ts';
import { useSearch } from '../../session/library/use-search.ts';
import { useCurrentMeeting } from '../meeting/current-meeting.tsx';
import { hitPath } from '../routes/hit-path.ts';
import { searchPath } from '../routes/paths.ts';
import { bestHits, MOST_HITS } from './best-hits.ts';

/** One line of the palette that leads into a text. */
export interface TextLine {
  readonly id: string;
  readonly label: string;
  /** The label with what was asked for marked in it. */
  readonly marked?: ReactNode;
  readonly detail?: string;
  readonly date?: string | undefined;
  readonly icon: ReactNode;
  readonly path: string;
}

/** Fewer letters begin too many words. */
const SHORTEST = 2;

/** The best of what was ever written about `text`, and the way to all of it. What the palette finds by name is left out. */
export function usePaletteHits(text: string): readonly TextLine[] {
  const open = useCurrentMeeting();
  const listed = useListedDays();
  const words = text.trim();
  const question = useMemo(() => (words.length < SHORTEST ? null : { words, limit: 3 * MOST_HITS }), [words]);
  const { answer } = useSearch(question);
  return useMemo(() => {
    if (!question) return [];
    // With only some of the words it is a guess: the search page makes it, and says so.
    const meetings = answer && answer.match !== 'some' ? answer.meetings : [];
    const lines = bestHits(meetings, open?.id).map(({ hit, of, shown: { text, marks } }, index): TextLine => {
      const date = hit.date ?? (hit.isInList ? null : of.date);
      return {
        id: `text ${index}`,
        label: text,
        marked: <Marked text={text} marks={marks} />,
        detail: `${t(KINDS[hit.kind].name)}, ${of.title || t('common.untitledMeeting')}`,
        date: date ? listed(of.meeting, date).date('medium') : undefined,
        icon: KINDS[hit.kind].icon,
        path: hitPath(hit),
      };
    });
    const all = writeQuery({ words: question.words, kind: null, person: null, series: null, time: null });
    const label = t('app.palette.searchAll', { query: question.words });
    return [...lines, { id: 'text all', label, icon: <TextSearch />, path: searchPath(all) }];
  }, [question, answer, open, listed]);
}
