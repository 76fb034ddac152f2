// Ctrl K: commands, meetings, series, in a meeting its agenda items, and below them whatever was ever written. What is found in
// texts comes a moment later, and stands last: nothing moves under the cursor.

import { Calendar, CornerDownLeft, ListOrdered, Repeat, Search, Zap } from 'lucide-react';
import { type KeyboardEvent, type ReactNode, useMemo, useRef, useState } from 'react';
import { Autocomplete } from 'react-aria-components/Autocomplete';
import { Header } from 'react-aria-components/Header';
import { Input } from 'react-aria-components/Input';
import { Menu, MenuItem, MenuSection } from 'react-aria-components/Menu';
import { TextField } from 'react-aria-components/TextField';
import { t } from '../../../shared/i18n/translate.ts';
import { useKeptMeetings } from '../../session/library/use-meetings.ts';
import { Kbd } from '../../ui/keyboard/kbd.tsx';
import { offeredCommands } from '../../ui/keyboard/view-commands.tsx';
import { Dialog } from '../../ui/overlays/dialog.tsx';
import styles from './command-palette.module.css';
import { type Command, findCommands } from './commands.ts';
import {
  type PaletteGoal,
  useItemDestinations,
  usePaletteDestinations,
  useSeriesDestinations,
} from './use-palette-destinations.ts';
import { usePaletteHits } from './use-palette-hits.tsx';

const MOST_OF_A_KIND = 8;

export interface CommandPaletteProps {
  readonly commands: readonly Command[];
  readonly onGo: (path: string) => void;
  readonly onClose: () => void;
}

interface Line {
  readonly id: string;
  readonly label: string;
  /** The label as it is seen, where that is more than its words. */
  readonly marked?: ReactNode;
  readonly detail?: string | undefined;
  /** Stands at the end, where a long label cannot cut it off. */
  readonly date?: string | undefined;
  readonly keys?: string | undefined;
  readonly icon: ReactNode;
  readonly run: () => void;
}

/**
 * At once: `autoFocus` of react-aria can be a frame late, and what is typed until then went to the page. Over another dialog,
 * which does not let go of the focus before, that is still what moves it.
 */
const takeFocus = (field: HTMLInputElement | null): void => field?.focus();

function beginsAny(lines: readonly Line[], text: string): boolean {
  return lines.some(({ label }) => label.toLowerCase().startsWith(text.trim().toLowerCase()));
}

export function CommandPalette(props: CommandPaletteProps) {
  const { commands, onGo, onClose } = props;
  const kept = useKeptMeetings();
  const meetings = usePaletteDestinations(kept?.meetings ?? null);
  const series = useSeriesDestinations(kept?.all);
  const items = useItemDestinations();
  const here = offeredCommands();
  const [text, setText] = useState('');
  const scroller = useRef<HTMLDivElement>(null);
  const texts = usePaletteHits(text);
  const groups = useMemo(() => {
    const goals = (list: readonly PaletteGoal[], icon: ReactNode): readonly Line[] =>
      findCommands(list, text)
        .slice(0, MOST_OF_A_KIND)
        .map((goal) => ({ ...goal, icon, run: () => onGo(goal.path) }));
    const asked = (group: Command['group']): readonly Line[] =>
      findCommands(
        commands.filter((command) => command.group === group && !command.keysOnly),
        text,
      ).map((command) => ({
        id: command.id,
        label: command.label,
        keys: command.keys?.[0],
        icon: group === 'action' ? <Zap /> : <CornerDownLeft />,
        run: command.run,
      }));
    const offered: readonly Line[] = findCommands(here, text).map((act) => ({ ...act, icon: <Zap /> }));
    const written: readonly Line[] = texts.map((line) => ({ ...line, run: () => onGo(line.path) }));
    const view = { name: t('app.palette.thisView'), lines: offered };
    const agenda = { name: t('app.palette.items'), lines: text ? goals(items, <ListOrdered />) : [] };
    // An item's title is also in "Skip Budget" and "Back to Budget", which change the meeting for everybody.
    const isTitle = agenda.lines.length > 0 && !beginsAny(offered, text);
    return [
      ...(isTitle ? [agenda, view] : [view, agenda]),
      { name: t('library.meetings'), lines: goals(meetings, <Calendar />) },
      { name: t('app.nav.series'), lines: text ? goals(series, <Repeat />) : [] },
      { name: t('app.palette.goTo'), lines: asked('navigation') },
      { name: t('app.palette.commands'), lines: asked('action') },
      { name: t('app.palette.matches'), lines: written },
    ].filter((group) => group.lines.length > 0);
  }, [text, commands, meetings, series, items, texts, here, onGo]);

  const take = (line: Line): void => {
    onClose();
    line.run();
  };
  /** Enter takes the highlighted line, or else the first match. React Aria's own choice can be an earlier line, or none. */
  const takeOnEnter = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter') return;
    event.preventDefault();
    event.stopPropagation();
    const lines = groups.flatMap((group) => group.lines);
    const highlighted = scroller.current?.querySelector<HTMLElement>('[role="menuitem"][data-focused]')
      ?.dataset.key;
    const line = lines.find(({ id }) => id === highlighted) ?? (text ? lines[0] : undefined);
    if (line) take(line);
  };

  return (
    <Dialog title={t('app.palette.title')} onClose={onClose} bare size="md">
      {/* What is found is decided above, by words; the filter of Autocomplete would only see labels. */}
      <Autocomplete inputValue={text} onInputChange={setText}>
        <div className={styles.head} onKeyDownCapture={takeOnEnter}>
          <Search />
          <TextField aria-label={t('app.palette.field')} autoFocus className={styles.field ?? ''}>
            <Input ref={takeFocus} className={styles.input ?? ''} placeholder={t('app.palette.field')} />
          </TextField>
        </div>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, and what is in it has the focus of the field */}
        <div ref={scroller} className={styles.scroller} tabIndex={0}>
          <Menu
            aria-label={t('app.palette.results')}
            className={styles.list ?? ''}
            renderEmptyState={() => <div className={styles.none}>{t('common.nothingFound')}</div>}
          >
            {groups.map((group) => (
              <MenuSection key={group.name} id={group.name}>
                <Header className={styles.group ?? ''}>{group.name}</Header>
                {group.lines.map((line) => (
                  <MenuItem
                    key={line.id}
                    id={line.id}
                    textValue={line.label}
                    className={styles.entry ?? ''}
                    onAction={() => take(line)}
                  >
                    {line.icon}
                    <span className={styles.label}>
                      {line.marked ?? line.label}{' '}
                      {line.detail && <span className={styles.detail}>{line.detail}</span>}
                    </span>
                    {line.date && <span className={styles.date}>{line.date}</span>}
                    {line.keys && <Kbd keys={line.keys} />}
                  </MenuItem>
                ))}
              </MenuSection>
            ))}
          </Menu>
        </div>
      </Autocomplete>
    </Dialog>
  );
}
