// The Run view: agenda rail, the item with its minutes, clock and people. The clock ticks in the parts that show it; the
// editor is never rendered by it.

import { ListTree, PanelRight } from 'lucide-react';
import { useEffect, useRef } from 'react';
import type { ItemId } from '../../../shared/domain/ids.ts';
import { itemEstimate } from '../../../shared/domain/plan/plan-times.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { preloadEditor } from '../../editor/text-editor.tsx';
import { Button, IconButton } from '../../ui/controls/button.tsx';
import { KEYS } from '../../ui/keyboard/shortcuts.ts';
import { useOffered } from '../../ui/keyboard/view-commands.tsx';
import clock from './clock/clock.module.css';
import { ClockColumn } from './clock/clock-column.tsx';
import { MainPress } from './clock/clock-controls.tsx';
import { ClockLine } from './clock/clock-face.tsx';
import { Pace } from './clock/pace.tsx';
import { RunDialogs } from './controls/run-dialogs.tsx';
import { useLeadsMeeting } from './controls/use-leads-meeting.ts';
import { useRunCommands } from './controls/use-run-commands.ts';
import { useRunKeys } from './controls/use-run-keys.ts';
import { useRunMenu } from './controls/use-run-menu.ts';
import { FindInRun } from './item/find-in-run.tsx';
import { GoneItem } from './item/gone-item.tsx';
import { MinutesPage } from './notes/minutes-page.tsx';
import { RoomProvider } from './people/room-context.tsx';
import { NoAgenda } from './rail/no-agenda.tsx';
import { Rail } from './rail/rail.tsx';
import { RunProvider, useRun } from './run-context.tsx';
import styles from './run-view.module.css';
import { TIMES, TimesView } from './times/times-view.tsx';
import { type Columns, useColumns } from './use-columns.ts';

// The first item shows its texts at once: their code comes beside this view's, not after it.
preloadEditor();

/** In place of an item's id: what was planned against what it took. Ids are random and longer. */
export function RunView({ item }: { readonly item?: ItemId }) {
  if (item === TIMES) return <TimesView />;
  return <RunProvider item={item}>{LAYOUT}</RunProvider>;
}

/** One element for ever: an address that comes to hold the item that is shown renders nothing again. */
const LAYOUT = <RunLayout />;

function RunLayout() {
  const { shown, gone, state } = useRun();
  const page = useRef<HTMLElement>(null);
  const columns = useColumns();
  const { closeDrawers, width } = columns;
  const shownId = shown?.item.id;
  // The agenda drawer would cover the item that was picked in it.
  useEffect(() => {
    if (width === 'small' && shownId) closeDrawers();
  }, [width, shownId, closeDrawers]);
  useRunKeys(columns);
  useRunMenu();
  useOffered(useRunCommands());
  if (!shown && !gone && state.item === null) return <NoAgenda />;
  return (
    <RoomProvider columns={columns}>
      <div
        className={styles.run}
        data-run
        data-width={width}
        data-rail={columns.rail}
        data-side={columns.side}
      >
        {width !== 'wide' && <ClockRow columns={columns} />}
        {columns.rail && <Rail />}
        <main ref={page} className={styles.page} aria-label={t('common.minutes')}>
          {shown && (
            <FindInRun scroller={page} item={shown.item.id}>
              <MinutesPage found={shown} scroller={page} />
            </FindInRun>
          )}
          {gone && <h1 className="visually-hidden">{t('common.minutes')}</h1>}
          {gone && <GoneItem key={gone.item} fate={gone} />}
        </main>
        {columns.side && <ClockColumn withClock={width === 'wide'} />}
        <RunDialogs />
      </div>
    </RoomProvider>
  );
}

/** The clock as one line, for windows too narrow for its column. */
function ClockRow({ columns }: { readonly columns: Columns }) {
  const { state, live, shown, show, readOnly, controls } = useRun();
  const leads = useLeadsMeeting();
  return (
    <section aria-label={t('run.clock')} className={clock.line} data-clock-region>
      {columns.width === 'small' && (
        <IconButton
          label={t('common.agenda')}
          icon={<ListTree size={16} />}
          aria-expanded={columns.rail}
          onPress={() => columns.toggle('rail')}
        />
      )}
      <ClockLine />
      {!columns.side && <Pace only="late" brief />}
      {leads && state.item !== null && (
        <>
          <Button isDisabled={readOnly} onPress={controls.pauseOrResume}>
            {state.phase === 'paused' ? t('run.resume') : t('run.pause')}
          </Button>
          {live && itemEstimate(live.item) && (
            <Button
              isDisabled={readOnly}
              aria-label={t('run.minutes', { count: '+5' })}
              onPress={() => controls.extend(5)}
            >
              +5
            </Button>
          )}
        </>
      )}
      {leads && <MainPress short />}
      <IconButton
        label={t('run.toggleSidebar')}
        shortcut={KEYS.rightColumn}
        icon={<PanelRight size={16} />}
        aria-expanded={columns.side}
        onPress={() => columns.toggle('side')}
      />
      {!columns.rail && live && live.item.id !== shown?.item.id && (
        <Button
          variant={leads ? 'secondary' : 'primary'}
          className={styles.catchUp}
          onPress={() => show(live.item.id)}
        >
          {t('run.goToCurrent')}
        </Button>
      )}
      {leads && <Pace only="off-plan" />}
    </section>
  );
}
