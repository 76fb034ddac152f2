// A date field that says each date once. While one is typed, the browser passes through others ("0002-03-10"): what is typed
// counts when Enter is pressed or the field is left, what is chosen in the calendar at once.

import { useEffectEvent, useLayoutEffect, useRef, useState } from 'react';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import { useUnsubmitted } from '../editing/use-draft.ts';
import { TextField } from './text-field.tsx';

export function DateField(props: {
  readonly label: string;
  readonly hideLabel?: boolean | undefined;
  readonly value: CalendarDate | null;
  readonly onChange: (date: CalendarDate | null) => void;
  /** Enter was pressed. */
  readonly onEnter?: (() => void) | undefined;
}) {
  const { label, hideLabel, value, onChange } = props;
  const input = useRef<HTMLInputElement & HTMLTextAreaElement>(null);
  const [typed, setTyped] = useState<string | null>(null);
  useUnsubmitted(typed !== null);
  const isDue = useRef(false);
  const isKeyDown = useRef(false);
  const say = () => {
    if (!isDue.current || !input.current) return;
    isDue.current = false;
    setTyped(null);
    const date = readDate(input.current);
    if (date !== undefined && date !== value) onChange(date);
  };
  // A popover that closes takes the field away without a word.
  const leave = useEffectEvent(say);
  useLayoutEffect(() => () => leave(), []);
  return (
    <TextField
      label={label}
      hideLabel={hideLabel}
      type="date"
      inputRef={input}
      value={typed ?? value ?? ''}
      onChange={(text) => {
        isDue.current = true;
        setTyped(text);
        if (!isKeyDown.current) say();
      }}
      onKeyDown={({ key }) => {
        isKeyDown.current = true;
        if (key !== 'Enter') return;
        say();
        props.onEnter?.();
      }}
      onKeyUp={() => {
        isKeyDown.current = false;
      }}
      onBlur={say}
    />
  );
}

/** `undefined` for half a date. "26" is the year 2026. */
function readDate({ value, validity }: HTMLInputElement): CalendarDate | null | undefined {
  if (value === '') return validity.badInput ? undefined : null;
  const date = value.replace(/^00/, '20');
  return /^[12]\d{3}-/.test(date) ? (date as CalendarDate) : undefined;
}
