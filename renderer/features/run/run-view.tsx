// The Run view: agenda rail, the page with all items and their minutes, clock and people. The clock ticks in the parts that show it; the
// editor is never rendered by it.

import { useEffect, useEffectEvent, useRef } from 'react';
import type { ItemId } from '../../../shared/domain/ids.ts';
import { endUnit } from '../../../shared/domain/run/run-unit.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { loadMarkdownParser } from '../../editor/paste/markdown-parser.ts';
import { loadEditor } from '../../editor/text-editor.tsx';
import { useMenuCommands } from '../../session/desktop/menu-commands.ts';
import { useServices } from '../../session/services.tsx';
import { whenIdle } from '../../session/when-idle.ts';
import { OverlayBoundary, PanelBoundary } from '../../ui/error-boundaries.tsx';
import { DrawerStop } from '../../ui/keyboard/drawer-stop.tsx';
import { useOffered } from '../../ui/keyboard/view-commands.tsx';
import { ClockColumn } from './clock/clock-column.tsx';
import { RunBar } from './clock/run-bar.tsx';
import { HistoryDialog } from './controls/history-dialog.tsx';
import { LengthDialog } from './controls/length-dialog.tsx';
import { GapQuestion, RehearsalQuestion, StartQuestion } from './controls/off-plan-questions.tsx';
import { TakeOverQuestion } from './controls/take-over-question.tsx';
import { useCloseDrawers } from './controls/use-close-drawers.ts';
import { useClockCommands, useRunCommands } from './controls/use-run-commands.ts';
import type { RunQuestion } from './controls/use-run-controls.ts';
import { useRunKeys } from './controls/use-run-keys.ts';
import { FindInRun } from './item/find-in-run.tsx';
import { GoneItem } from './item/gone-item.tsx';
import { MinutesPage } from './notes/minutes-page.tsx';
import { NewItemDialog } from './notes/new-item-dialog.tsx';
import { RoomProvider } from './people/room-context.tsx';
import { NoAgenda } from './rail/no-agenda.tsx';
import { Rail } from './rail/rail.tsx';
import { ReplanDialog } from './replan/replan-dialog.tsx';
import { type Run, RunProvider, useRun } from './run-context.tsx';
import styles from './run-view.module.css';
import { TIMES, TimesView } from './times/times-view.tsx';
import { useColumns } from './use-columns.ts';

/** Never rejects: the editor reports its own failure to load. */
export const awaitEditor = (): Promise<void> => loadEditor().catch(() => {});

/** In place of an item's id: what was planned against what it took. Ids are random and longer. */
export function RunView({ item }: { readonly item?: ItemId }) {
  // Any earlier, a page that waits for its meeting would count as idle.
  useEffect(() => whenIdle(() => void loadMarkdownParser()), []);
  if (item === TIMES) return <TimesView />;
  return <RunProvider item={item}>{LAYOUT}</RunProvider>;
}

/** One element for ever: an address that comes to hold the item that is shown renders nothing again. */
const LAYOUT = <RunLayout />;

function RunLayout() {
  const { shown, gone, state, question, ask, isReading } = useRun();
  const page = useRef<HTMLElement>(null);
  const columns = useColumns();
  const { closeDrawers, width } = columns;
  const hasSide = columns.side && !isReading;
  const shownId = shown?.item.id;
  // The agenda drawer would cover the item that was picked in it.
  const onShown = useEffectEvent(() => width === 'small' && closeDrawers());
  useEffect(() => {
    if (shownId) onShown();
  }, [shownId]);
  useRunKeys(columns);
  useCloseDrawers(columns);
  useRunMenu();
  useOffered(useRunCommands());
  useOffered(useClockCommands());
  if (!shown && !gone && state.item === null)
    return (
      <>
        <NoAgenda />
        <RunDialogs />
      </>
    );
  return (
    <RoomProvider columns={columns}>
      <div className={styles.run} data-run data-width={width} data-rail={columns.rail} data-side={hasSide}>
        {width !== 'wide' && !isReading && (
          <PanelBoundary as="section">
            <RunBar columns={columns} />
          </PanelBoundary>
        )}
        {width === 'small' && <DrawerStop onToggle={() => columns.toggle('rail')} />}
        {columns.rail && (
          <PanelBoundary as="nav">
            <Rail />
          </PanelBoundary>
        )}
        <main ref={page} className={styles.page} aria-label={t('common.minutes')}>
          {shown && (
            <FindInRun scroller={page} item={shown.item.id}>
              <MinutesPage found={shown} scroller={page} columns={columns} />
            </FindInRun>
          )}
          {gone && <h1 className="visually-hidden">{t('common.minutes')}</h1>}
          {gone && <GoneItem key={gone.item} fate={gone} />}
        </main>
        {width !== 'wide' && !isReading && <DrawerStop onToggle={() => columns.toggle('side')} />}
        {hasSide && (
          <PanelBoundary as="aside">
            <ClockColumn withClock={width === 'wide'} />
          </PanelBoundary>
        )}
        <OverlayBoundary resetKey={question} onClose={() => ask(null)}>
          <RunDialogs />
        </OverlayBoundary>
      </div>
    </RoomProvider>
  );
}

/** What the view asks, one at a time. */
function RunDialogs() {
  const run = useRun();
  const { question, ask, live } = run;
  const isMoot = question !== null && !applies(question, run);
  // Others have moved the run on: it is not to come up again with the next item.
  useEffect(() => {
    if (isMoot) ask(null);
  }, [isMoot, ask]);
  if (question === null || isMoot) return null;
  const close = () => ask(null);
  if (question === 'take-over') return <TakeOverQuestion onClose={close} />;
  if (question === 'history') return <HistoryDialog onClose={close} />;
  if (question === 'new-item') return run.shown && <NewItemDialog shown={run.shown} onClose={close} />;
  if (question === 'length') return <LengthDialog onClose={close} />;
  if (question === 'replan') return live && <ReplanDialog live={live} onClose={close} />;
  if ('move' in question) return <GapQuestion move={question.move} gap={question.gap} onClose={close} />;
  const { start, rehearsed } = question;
  return rehearsed ? (
    <RehearsalQuestion day={rehearsed} item={start} onClose={close} />
  ) : (
    <StartQuestion item={start} onClose={close} />
  );
}

function applies(question: RunQuestion, { state, live, shown, readOnly, canControl }: Run): boolean {
  if (question === 'take-over') return !readOnly && !canControl;
  if (question === 'history') return canControl;
  if (question === 'new-item') return !readOnly && shown !== null;
  if (typeof question === 'string') return live !== null;
  return 'move' in question ? question.turn === state.startEvent : state.item === null;
}

/** The timer's controls in the desktop app's Meeting menu. */
function useRunMenu(): void {
  const { state, days, zone, limit, next, previous, readOnly, canControl, controls } = useRun();
  const isLive = canControl && state.item !== null;
  const canStart = state.phase === 'before' ? !readOnly : canControl && !isLive;
  const unit = endUnit(days, state, zone);
  useMenuCommands(useServices().host, {
    'run-start': canStart && next && controls.next,
    'run-next': isLive && next && controls.next,
    'run-back': isLive && previous && controls.back,
    'run-pause': isLive && state.phase !== 'paused' && controls.pauseOrResume,
    'run-resume': isLive && state.phase === 'paused' && controls.pauseOrResume,
    'run-extend': isLive && limit !== null && (() => controls.extend(5)),
    'run-end': isLive && unit === 'meeting' && controls.endDay,
    'run-end-day': isLive && unit === 'day' && controls.endDay,
  });
}
