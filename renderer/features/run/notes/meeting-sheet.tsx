// The whole meeting as one page: its title and overview, its results once it has ended, then each item as a section.

import { Timer } from 'lucide-react';
import { Fragment, type ReactNode, type RefObject, use, useLayoutEffect, useMemo, useRef } from 'react';
import { agendaLines } from '../../../../shared/domain/plan/find-item.ts';
import { isMeetingOver } from '../../../../shared/domain/run/meeting-over.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { plannedDay } from '../../../session/meeting/agenda/day-plan.ts';
import { useMeeting } from '../../../session/meeting/meeting-context.tsx';
import { Overview } from '../../../session/meeting/overview.tsx';
import { ResultsContext } from '../../../session/meeting/results-slot.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { cx } from '../../../ui/cx.ts';
import { PanelBoundary } from '../../../ui/error-boundaries.tsx';
import { keepAboveNotice } from '../../../ui/notices/use-floating.ts';
import { useStable } from '../../../ui/use-stable.ts';
import { useFollowScroll } from '../follow/use-follow-scroll.ts';
import page from '../item/item-page.module.css';
import { RunContext, useRun } from '../run-context.tsx';
import styles from './notes.module.css';
import { NotesSection } from './notes-section.tsx';
import { useDistances } from './use-distances.ts';

/** `children` lie over the page. */
export function MeetingSheet(props: {
  readonly scroller: RefObject<HTMLElement | null>;
  readonly children: ReactNode;
}): ReactNode {
  const run = useRun();
  const { days, shown, times } = run;
  const title = useMeeting(({ meta }) => meta.title);
  const results = use(ResultsContext);
  const sheet = useRef<HTMLElement>(null);
  const distances = useDistances(props.scroller);
  useFollowScroll(sheet);
  useLayoutEffect(() => keepAboveNotice(sheet.current), []);
  // Selecting an item re-renders only its section and that of the item before.
  const unselected = useStable({ ...run, shown: null });
  const lines = useMemo(
    () =>
      days.map((day) =>
        day.blocks.flatMap((block) => agendaLines(block).map((item) => ({ item, block, day }))),
      ),
    [days],
  );
  return (
    <article ref={sheet} className={cx(page.sheet, styles.all)} data-all-notes>
      <div className={styles.title}>
        <h1>{title || t('common.untitledMeeting')}</h1>
        {run.isReading && !run.readOnly && (
          <Button variant="quiet" size="sm" icon={<Timer size={14} />} onPress={run.stopReading}>
            {t('run.showTimer')}
          </Button>
        )}
      </div>
      {/* Find counts the overview's words with the first item. */}
      <div data-found-in={lines.flat()[0]?.item.id}>
        <Overview />
      </div>
      {(run.isReading || isMeetingOver(days, run.state)) && <PanelBoundary>{results}</PanelBoundary>}
      {days.map((day, index) => (
        <Fragment key={day.id}>
          {days.length > 1 && <h2 className={styles.day}>{plannedDay(times, day, days).date('weekday')}</h2>}
          {lines[index]?.map((found) => (
            <RunContext key={found.item.id} value={found.item.id === shown?.item.id ? run : unselected}>
              <NotesSection found={found} distances={distances} />
            </RunContext>
          ))}
        </Fragment>
      ))}
      {props.children}
    </article>
  );
}
