import { Switch as RacSwitch } from 'react-aria-components/Switch';
import { cx } from '../cx.ts';
import type { CheckboxProps } from './checkbox.tsx';
import styles from './switch.module.css';

export function Switch(
  props: Omit<CheckboxProps, 'indeterminate' | 'isRound'> & { readonly description?: string | undefined },
) {
  return (
    <RacSwitch
      {...(props.hideLabel && { 'aria-label': props.label })}
      isSelected={props.checked}
      onChange={props.onChange}
      isDisabled={props.isDisabled ?? false}
      className={cx(styles.switch, props.className)}
    >
      <span className={styles.track} />
      {!props.hideLabel && (
        <span className={styles.text}>
          {props.label}
          {props.description && <span className={styles.description}>{props.description}</span>}
        </span>
      )}
    </RacSwitch>
  );
}
