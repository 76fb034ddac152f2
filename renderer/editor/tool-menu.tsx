// The toolbar's menus. Insert: the other kinds of line, a table, or in a table what can be done to it. Format: headings, the
// rarer marks and numbering.

import type { Editor } from '@tiptap/core';
import {
  Heading1,
  Heading2,
  Heading3,
  Highlighter,
  Image as ImageIcon,
  ListRestart,
  Pilcrow,
  RemoveFormatting,
  Subscript,
  Superscript,
  Table,
  Underline,
} from 'lucide-react';
import type { ReactNode, RefObject } from 'react';
import { Keyboard, Menu, MenuItem, MenuSection } from 'react-aria-components/Menu';
import { Popover } from 'react-aria-components/Popover';
import { Separator } from 'react-aria-components/Separator';
import { Text } from 'react-aria-components/Text';
import type { MessageKey } from '../../shared/i18n/message.ts';
import { t } from '../../shared/i18n/translate.ts';
import { SIMPLE_KINDS, typedPrefix } from '../../shared/text/line-kinds.ts';
import list from '../ui/controls/list-box.module.css';
import { keyNames } from '../ui/keyboard/kbd.tsx';
import { KEYS } from '../ui/keyboard/shortcuts.ts';
import { LINE_ICONS } from '../ui/text/line-looks.ts';
import { clearFormatting, toggleStyle } from './nodes/marks.ts';
import { numberingAt, toggleNumbering } from './nodes/renumber.ts';
import { cellAt } from './table/place.ts';
import { TABLE_ACTS } from './table/tables.ts';
import styles from './toolbar.module.css';

interface Entry {
  readonly id: string;
  readonly label: MessageKey;
  /** What does the same: its keys, or what is typed at the start of a line. */
  readonly typed: string;
  readonly icon: ReactNode;
  readonly run: (editor: Editor) => void;
}

const ICON = { size: 16, strokeWidth: 1.75, 'aria-hidden': true } as const;

const ENTRIES: readonly Entry[] = [
  ...SIMPLE_KINDS.map((kind): Entry => {
    const { Icon } = LINE_ICONS[kind];
    return {
      id: kind,
      label: `editor.kind.${kind}`,
      typed: typedPrefix(kind),
      icon: <Icon {...ICON} />,
      run: (e) => e.chain().focus().makeLine(kind).run(),
    };
  }),
  {
    id: 'image',
    label: 'editor.insert.image',
    typed: '',
    icon: <ImageIcon {...ICON} />,
    run: (e) => e.chain().focus().chooseImages().run(),
  },
];

// i18n-ignore: key bindings, which keyNames translates
const MARKS = [
  ['underline', 'Ctrl U', Underline],
  ['highlight', 'Ctrl Shift Y', Highlighter],
  ['superscript', 'Ctrl .', Superscript],
  ['subscript', 'Ctrl Shift ,', Subscript],
] as const;

const HEADINGS = [
  [1, Heading1],
  [2, Heading2],
  [3, Heading3],
] as const;

const TABLE: Omit<Entry, 'typed'> = {
  id: 'table',
  label: 'editor.insert.table',
  icon: <Table {...ICON} />,
  run: (e) => e.chain().focus().insertTable().run(),
};

export function ToolMenu(props: {
  readonly label: string;
  readonly isFormat: boolean;
  readonly editor: Editor;
  readonly anchor: RefObject<Element | null>;
  readonly onClose: () => void;
}) {
  const { editor } = props;
  const close = () => {
    props.onClose();
    editor.commands.focus();
  };
  const isInTable = cellAt(editor.state.selection.$head) !== null;
  const item = (entry: Entry) => (
    <MenuItem
      key={entry.id}
      id={entry.id}
      textValue={t(entry.label)}
      className={list.item ?? ''}
      onAction={() => entry.run(editor)}
    >
      {entry.icon}
      <Text slot="label" className={list.text ?? ''}>
        {t(entry.label)}
      </Text>
      {entry.typed && <Keyboard className={styles.typed ?? ''} data-keys={entry.typed} />}
    </MenuItem>
  );
  const separator = <Separator className={list.separator ?? ''} />;
  const insertItems = () => (
    <>
      {isInTable && TABLE_ACTS.map((act) => item({ ...act, typed: '', icon: null }))}
      {isInTable && separator}
      {(isInTable ? ENTRIES : [...ENTRIES, { ...TABLE, typed: t('editor.insert.tableCommand') }]).map(item)}
    </>
  );
  const numbering = numberingAt(editor.state);
  const formatItems = () => (
    <>
      <MenuSection
        aria-label={t('editor.toolbar.style')}
        selectionMode="single"
        selectedKeys={[`level${editor.getAttributes('heading').level ?? 0}`]}
      >
        {item({
          id: 'level0',
          label: 'editor.toolbar.level0',
          typed: '',
          icon: <Pilcrow {...ICON} />,
          run: (e) => e.isActive('paragraph') || e.chain().focus().setParagraph().run(),
        })}
        {HEADINGS.map(([level, Icon]) =>
          item({
            id: `level${level}`,
            label: `editor.toolbar.level${level}`,
            typed: '#'.repeat(level),
            icon: <Icon {...ICON} />,
            run: (e) => e.isActive('heading', { level }) || e.chain().focus().setHeading({ level }).run(),
          }),
        )}
      </MenuSection>
      {separator}
      <MenuSection
        aria-label={t('editor.toolbar.marks')}
        selectionMode="multiple"
        selectedKeys={MARKS.map(([mark]) => mark).filter((mark) => editor.isActive(mark))}
        shouldCloseOnSelect
      >
        {MARKS.map(([mark, keys, Icon]) =>
          item({
            id: mark,
            label: `editor.toolbar.${mark}`,
            typed: keyNames(keys),
            icon: <Icon {...ICON} />,
            run: (e) => toggleStyle(e, mark),
          }),
        )}
      </MenuSection>
      {separator}
      {item({
        id: 'clear',
        label: 'editor.toolbar.clear',
        typed: keyNames(KEYS.clearFormatting),
        icon: <RemoveFormatting {...ICON} />,
        run: clearFormatting,
      })}
      {numbering &&
        item({
          id: numbering,
          label: `editor.toolbar.${numbering}Numbers`,
          typed: '',
          icon: <ListRestart {...ICON} />,
          run: (e) => e.chain().focus().command(toggleNumbering).run(),
        })}
    </>
  );
  return (
    <Popover
      data-full-height
      aria-label={props.label}
      triggerRef={props.anchor}
      isOpen
      onOpenChange={(open) => !open && close()}
      placement={props.isFormat ? 'bottom start' : 'bottom end'}
      className={list.popover ?? ''}
    >
      <Menu aria-label={props.label} autoFocus="first" className={list.list ?? ''} onClose={close}>
        {props.isFormat ? formatItems() : insertItems()}
      </Menu>
    </Popover>
  );
}
