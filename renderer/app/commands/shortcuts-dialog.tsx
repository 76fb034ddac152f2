import { t } from '../../../shared/i18n/translate.ts';
import { SIMPLE_KINDS, typedPrefix } from '../../../shared/text/line-kinds.ts';
import { Kbd } from '../../ui/keyboard/kbd.tsx';
import { KEYS } from '../../ui/keyboard/shortcuts.ts';
import { Dialog } from '../../ui/overlays/dialog.tsx';
import type { Command } from './commands.ts';
import styles from './shortcuts-dialog.module.css';

interface ShortcutGroup {
  readonly name: string;
  readonly rows: readonly { readonly label: string; readonly keys: readonly string[] }[];
}

/** Keys that belong to a view or to the text, not to the list of commands. */
const viewShortcuts = (): readonly ShortcutGroup[] => [
  {
    name: t('app.keys.meeting'),
    rows: [
      { label: t('app.keys.undo'), keys: ['Ctrl Z'] },
      { label: t('app.redo'), keys: ['Ctrl Shift Z'] },
      { label: t('app.keys.mergedChange'), keys: ['[', ']'] },
      { label: t('app.keys.moveItem'), keys: ['Alt Shift Up', 'Alt Shift Down'] },
      { label: t('app.keys.schedule'), keys: ['Alt Shift Left'] },
      { label: t('app.keys.round'), keys: ['Alt Shift Right', 'Alt Shift Left'] },
      { label: t('app.keys.select'), keys: ['Shift Up', 'Shift Down'] },
      { label: t('app.keys.selectAll'), keys: ['Ctrl A'] },
    ],
  },
  {
    name: t('app.keys.running'),
    rows: [
      { label: t('app.keys.next'), keys: [KEYS.next] },
      { label: t('app.keys.back'), keys: [KEYS.back] },
      { label: t('app.keys.skip'), keys: [KEYS.skip] },
      { label: t('app.keys.pause'), keys: [KEYS.pause] },
      { label: t('app.keys.addFive'), keys: [KEYS.addFive] },
      { label: t('app.keys.subtractFive'), keys: [KEYS.takeFive] },
      { label: t('app.keys.viewItem'), keys: [KEYS.itemAbove, KEYS.itemBelow] },
      { label: t('app.keys.oneMinute'), keys: [KEYS.addOne, KEYS.takeOne] },
      { label: t('app.keys.currentItem'), keys: [KEYS.liveItem] },
      { label: t('app.keys.attendance'), keys: [KEYS.attendance] },
      { label: t('app.keys.columns'), keys: [KEYS.leftColumn, KEYS.rightColumn] },
    ],
  },
  {
    name: t('app.keys.minutes'),
    rows: [
      { label: t('search.kind.action'), keys: ['Ctrl Shift A', 'a:'] },
      { label: t('common.decision'), keys: ['Ctrl Shift D', 'd:'] },
      ...SIMPLE_KINDS.map((kind) => ({
        label: t(`editor.kind.${kind}`),
        keys: [typedPrefix(kind)],
      })),
      { label: t('app.keys.bullets'), keys: ['-'] },
      { label: t('editor.insert.numbers'), keys: ['1.'] },
      { label: t('editor.insert.heading'), keys: ['#'] },
      { label: t('app.keys.mention'), keys: ['@'] },
      { label: t('app.keys.insert'), keys: ['/'] },
      { label: t('app.keys.correct'), keys: [t('app.keys.correctExample')] },
      { label: t('app.keys.moveLine'), keys: ['Alt Shift Up', 'Alt Shift Down'] },
      { label: t('app.keys.suggestion'), keys: ['Alt ↵', 'Esc'] },
      { label: t('app.keys.indent'), keys: ['Tab', 'Shift Tab'] },
      { label: t('app.keys.format'), keys: ['Ctrl B', 'Ctrl I', 'Ctrl Shift X'] },
      { label: t('app.keys.marks'), keys: ['Ctrl U', 'Ctrl Shift Y'] },
      { label: t('app.keys.scripts'), keys: ['Ctrl .', 'Ctrl Shift ,'] },
      { label: t('editor.toolbar.clear'), keys: [KEYS.clearFormatting] },
      { label: t('app.keys.link'), keys: ['Ctrl K', 'Ctrl Shift K'] },
      { label: t('app.keys.toolbar'), keys: ['Alt F10'] },
      { label: t('comments.shortcut'), keys: [KEYS.comment] },
      { label: t('app.keys.find'), keys: [KEYS.find, KEYS.replace] },
      { label: t('app.keys.leave'), keys: ['Esc', 'Tab'] },
    ],
  },
];

export function ShortcutsDialog(props: {
  readonly commands: readonly Command[];
  readonly onClose: () => void;
}) {
  const rows = props.commands
    .map((command) => ({
      label: command.label,
      keys: [...(command.keys ?? []), ...(command.bareKeys ?? [])],
    }))
    .filter((row) => row.keys.length > 0);
  const groups: readonly ShortcutGroup[] = [{ name: t('app.keys.general'), rows }, ...viewShortcuts()];
  return (
    <Dialog title={t('app.keys.title')} onClose={props.onClose} size="lg">
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: lets the keyboard scroll the list */}
      <div className={styles.groups} tabIndex={0}>
        {groups.map((group) => (
          <section key={group.name}>
            <h3>{group.name}</h3>
            <dl className={styles.list}>
              {group.rows.map((row) => (
                <div key={row.label} className={styles.row}>
                  <dt>{row.label}</dt>
                  <dd>
                    {row.keys.map((keys) => (
                      <Kbd key={keys} keys={keys} />
                    ))}
                  </dd>
                </div>
              ))}
            </dl>
          </section>
        ))}
      </div>
    </Dialog>
  );
}
