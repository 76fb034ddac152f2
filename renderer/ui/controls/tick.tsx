import { Checkbox, type CheckboxProps } from './checkbox.tsx';

/** The round tick: done, here and in the minutes. `label` says what becomes done. */
export function Tick(props: Pick<CheckboxProps, 'checked' | 'onChange' | 'label' | 'isDisabled'>) {
  return <Checkbox {...props} hideLabel isRound />;
}
