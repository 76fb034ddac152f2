import { Check, Minus } from 'lucide-react';
import { cx } from '../cx.ts';
import styles from './checkbox.module.css';

export interface CheckboxProps {
  readonly label: string;
  readonly hideLabel?: boolean | undefined;
  readonly checked: boolean;
  readonly indeterminate?: boolean | undefined;
  readonly onChange: (checked: boolean) => void;
  readonly isDisabled?: boolean | undefined;
  readonly isRound?: boolean | undefined;
  readonly className?: string | undefined;
}

/** A square box: "selected", in tables and lists of choices. What is done has a round `Tick`. */
export function Checkbox(props: CheckboxProps) {
  const { label, hideLabel, checked, indeterminate = false, onChange } = props;
  const Sign = indeterminate ? Minus : Check;
  return (
    <label className={cx(styles.checkbox, props.className)}>
      <input
        type="checkbox"
        ref={(input) => {
          if (input) input.indeterminate = indeterminate;
        }}
        aria-label={hideLabel ? label : undefined}
        checked={checked}
        onChange={(event) => onChange(event.target.checked)}
        disabled={props.isDisabled}
      />
      <span className={cx(styles.box, props.isRound && styles.round)}>
        {(checked || indeterminate) && <Sign size={11} strokeWidth={3} />}
      </span>
      {!hideLabel && label}
    </label>
  );
}
