import { type ReactElement, type ReactNode, useContext, useId } from 'react';
import { DialogTrigger, OverlayTriggerStateContext } from 'react-aria-components/Dialog';
import { Popover as RacPopover, type PopoverProps as RacPopoverProps } from 'react-aria-components/Popover';
import { PanelBoundary } from '../error-boundaries.tsx';
import styles from './popover.module.css';

export interface PopoverProps {
  /** Name of what opens, for those who do not see it. */
  readonly label: string;
  /** A Button, IconButton or other pressable of react-aria. */
  readonly trigger: ReactElement;
  readonly children: ReactNode | ((close: () => void) => ReactNode);
  readonly placement?: RacPopoverProps['placement'];
  readonly isOpen?: boolean | undefined;
  readonly onOpenChange?: ((isOpen: boolean) => void) | undefined;
}

export function Popover(props: PopoverProps) {
  const labelId = useId();
  return (
    <DialogTrigger
      {...(props.isOpen !== undefined && { isOpen: props.isOpen })}
      {...(props.onOpenChange && { onOpenChange: props.onOpenChange })}
    >
      {props.trigger}
      {/* The popover itself is the dialog, so that its hidden Dismiss buttons are inside it. */}
      <RacPopover
        data-full-height
        aria-labelledby={labelId}
        placement={props.placement ?? 'bottom start'}
        offset={6}
        className={styles.popover ?? ''}
      >
        <span id={labelId} hidden>
          {props.label}
        </span>
        <PanelBoundary>
          <Content>{props.children}</Content>
        </PanelBoundary>
      </RacPopover>
    </DialogTrigger>
  );
}

function Content({ children }: Pick<PopoverProps, 'children'>): ReactNode {
  const state = useContext(OverlayTriggerStateContext);
  return (
    <div className={styles.dialog}>
      {typeof children === 'function' ? children(() => state?.close()) : children}
    </div>
  );
}
