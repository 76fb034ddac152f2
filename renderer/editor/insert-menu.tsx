// What the toolbar has no button for: the other kinds of line, a table, in a table what can be done to it, and the rarer marks.

import type { Editor } from '@tiptap/core';
import { Highlighter, Image as ImageIcon, Subscript, Superscript, Table, Underline } from 'lucide-react';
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
import { LINE_ICONS } from '../ui/text/line-looks.ts';
import styles from './editor.module.css';
import { toggleStyle } from './nodes/marks.ts';
import { cellAt } from './table/place.ts';
import { TABLE_ACTS } from './table/tables.ts';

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

const TABLE: Omit<Entry, 'typed'> = {
  id: 'table',
  label: 'editor.insert.table',
  icon: <Table {...ICON} />,
  run: (e) => e.chain().focus().insertTable().run(),
};

export function InsertMenu(props: {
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
  return (
    <Popover
      aria-label={t('editor.insert.title')}
      triggerRef={props.anchor}
      isOpen
      onOpenChange={(open) => !open && close()}
      placement="bottom end"
      className={list.popover ?? ''}
    >
      <Menu
        aria-label={t('editor.insert.title')}
        autoFocus="first"
        className={list.list ?? ''}
        onClose={close}
      >
        {isInTable && TABLE_ACTS.map((act) => item({ ...act, typed: '', icon: null }))}
        {isInTable && <Separator className={list.separator ?? ''} />}
        {(isInTable ? ENTRIES : [...ENTRIES, { ...TABLE, typed: t('editor.insert.tableCommand') }]).map(item)}
        <Separator className={list.separator ?? ''} />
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
      </Menu>
    </Popover>
  );
}
