import { LINE_KINDS, REMARK_KINDS, typedPrefix } from '../../shared/text/line-kinds.ts';
import { Dialog } from '../ui/dialog.tsx';
import { Kbd } from '../ui/kbd.tsx';
import { KEYS } from '../ui/shortcuts.ts';
import type { Command } from './commands.ts';
import styles from './shortcuts-dialog.module.css';

interface ShortcutGroup {
  readonly name: string;
  readonly rows: readonly { readonly label: string; readonly keys: readonly string[] }[];
}

/** Keys that belong to a view or to the text, not to the list of commands. */
const OF_THE_VIEWS: readonly ShortcutGroup[] = [
  {
    name: 'In a meeting',
    rows: [
      { label: 'Undo, mine only', keys: ['Ctrl Z'] },
      { label: 'Redo', keys: ['Ctrl Shift Z'] },
      { label: 'Previous or next merged change', keys: ['[', ']'] },
      { label: 'Move item or proposal', keys: ['Alt Shift Up', 'Alt Shift Down'] },
      { label: 'Proposal into the day shown', keys: ['Alt Shift Left'] },
      { label: 'Item into a round, out of it', keys: ['Alt Shift Right', 'Alt Shift Left'] },
      { label: 'Select items', keys: ['Shift Up', 'Shift Down'] },
      { label: 'Select the block, then the day', keys: ['Ctrl A'] },
    ],
  },
  {
    name: 'While it runs',
    rows: [
      { label: 'Next item', keys: [KEYS.next] },
      { label: 'Back to the item before', keys: [KEYS.back] },
      { label: 'Skip the item on screen, or the next', keys: [KEYS.skip] },
      { label: 'Start or pause', keys: [KEYS.pause] },
      { label: 'Add 5 min', keys: [KEYS.addFive] },
      { label: 'Take 5 min', keys: [KEYS.takeFive] },
      { label: 'Previous or next item on screen', keys: [KEYS.itemAbove, KEYS.itemBelow] },
      { label: 'Add or take 1 min', keys: [KEYS.addOne, KEYS.takeOne] },
      { label: 'Back to the live item', keys: [KEYS.liveItem] },
      { label: 'Take attendance', keys: [KEYS.attendance] },
      { label: 'Hide left or right column', keys: [KEYS.leftColumn, KEYS.rightColumn] },
    ],
  },
  {
    name: 'In the minutes',
    rows: [
      { label: 'Action item, by keys or as typed', keys: ['Ctrl Shift A', 'a:'] },
      { label: 'Decision, by keys or as typed', keys: ['Ctrl Shift D', 'd:'] },
      ...REMARK_KINDS.map((kind) => ({
        label: `${LINE_KINDS[kind].name}, as typed`,
        keys: [typedPrefix(kind)],
      })),
      { label: 'Bullet list, as typed', keys: ['-'] },
      { label: 'A name; in an action item, who does it', keys: ['@'] },
      { label: 'Insert; in an action item, when and state', keys: ['/'] },
      { label: 'Correct the line above, as typed', keys: ['s/wrong/right/'] },
      { label: 'Move the line with all below it', keys: ['Alt Shift Up', 'Alt Shift Down'] },
      { label: 'Take what is offered at the end of a line, or not', keys: ['Alt ↵', 'Esc'] },
      { label: 'Nest or lift a bullet', keys: ['Tab', 'Shift Tab'] },
      { label: 'Bold, italic, strike', keys: ['Ctrl B', 'Ctrl I', 'Ctrl Shift X'] },
      { label: 'Link', keys: ['Ctrl Shift K'] },
      { label: 'Find, replace', keys: [KEYS.find, KEYS.replace] },
      { label: 'Leave the text: one, then the other', keys: ['Esc', 'Tab'] },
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
  const groups: readonly ShortcutGroup[] = [{ name: 'Everywhere', rows }, ...OF_THE_VIEWS];
  return (
    <Dialog title="Keyboard shortcuts" isOpen onOpenChange={(open) => !open && props.onClose()} size="lg">
      <div className={styles.groups}>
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
