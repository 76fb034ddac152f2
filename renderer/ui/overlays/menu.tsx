import { ChevronDown } from 'lucide-react';
import type { ReactNode } from 'react';
import { Button } from 'react-aria-components/Button';
import { Keyboard, Menu, MenuItem, MenuTrigger } from 'react-aria-components/Menu';
import { Popover } from 'react-aria-components/Popover';
import { Separator } from 'react-aria-components/Separator';
import { Text } from 'react-aria-components/Text';
import button from '../controls/button.module.css';
import type { ButtonSize, ButtonVariant } from '../controls/button.tsx';
import styles from '../controls/list-box.module.css';
import { cx } from '../cx.ts';
import { PanelBoundary } from '../error-boundaries.tsx';
import kbd from '../keyboard/kbd.module.css';
import { keyNames } from '../keyboard/kbd.tsx';

export interface MenuEntry {
  /** Only where labels can repeat. */
  readonly id?: string;
  readonly label: string;
  readonly icon?: ReactNode;
  readonly shortcut?: string | undefined;
  readonly danger?: boolean | undefined;
  readonly disabled?: boolean | undefined;
  /** A line above this entry. */
  readonly separated?: boolean | undefined;
  readonly onAction: () => void;
}

/** Made each time the menu opens, where they say what changes often, or where there are many menus. */
type MenuEntries = readonly MenuEntry[] | (() => readonly MenuEntry[]);

export interface MenuButtonProps {
  /** The button's name. Seen as text unless there is an icon. */
  readonly label: string;
  readonly icon?: ReactNode;
  readonly items: MenuEntries;
  readonly variant?: ButtonVariant | undefined;
  readonly size?: ButtonSize | undefined;
  readonly isDisabled?: boolean | undefined;
  readonly className?: string | undefined;
  /** For a menu that a right-click opens too. */
  readonly state?: { readonly isOpen: boolean; readonly onOpenChange: (isOpen: boolean) => void };
}

export function MenuButton(props: MenuButtonProps) {
  const { label, icon, items, size = 'md' } = props;
  const textual = !icon;
  const variant = props.variant ?? (textual ? 'secondary' : 'quiet');
  return (
    <MenuTrigger {...props.state}>
      <Button
        {...(!textual && { 'aria-label': label })}
        isDisabled={props.isDisabled ?? false}
        className={cx(
          button.button,
          button[variant],
          button[size],
          !textual && button.iconOnly,
          props.className,
        )}
      >
        {icon}
        {textual && label}
        {textual && <ChevronDown size={14} />}
      </Button>
      <Popover
        className={styles.popover ?? ''}
        offset={4}
        placement={textual ? 'bottom start' : 'bottom end'}
      >
        <PanelBoundary>
          <MenuList label={label} items={items} />
        </PanelBoundary>
      </Popover>
    </MenuTrigger>
  );
}

/** The entries alone, for a menu that something else opens. */
export function MenuList(props: {
  readonly label: string;
  readonly items: MenuEntries;
  /** For a menu that no `MenuButton` opens. */
  readonly autoFocus?: 'first';
}) {
  const entries = typeof props.items === 'function' ? props.items() : props.items;
  return (
    <Menu
      className={styles.list ?? ''}
      aria-label={props.label}
      {...(props.autoFocus && { autoFocus: props.autoFocus })}
    >
      {entries.flatMap(({ label, id = label, ...entry }) => [
        ...(entry.separated ? [<Separator key={`${id}-line`} className={styles.separator ?? ''} />] : []),
        <MenuItem
          key={id}
          id={id}
          textValue={label}
          isDisabled={entry.disabled ?? false}
          onAction={entry.onAction}
          className={cx(styles.item, entry.danger && styles.danger)}
        >
          {entry.icon}
          <Text slot="label" className={styles.text ?? ''}>
            {label}
          </Text>
          {entry.shortcut && <Keyboard className={kbd.kbd ?? ''} data-keys={keyNames(entry.shortcut)} />}
        </MenuItem>,
      ])}
    </Menu>
  );
}
