import { useCallback, useMemo, useState } from 'react';
import { type DayWarning, warningKey } from '../../logic/warning.ts';
import { type Plan, usePlan } from '../../plan-context.tsx';

// Kept while the meeting is open: who comes back from another view is not warned of the same again.
const leftIn = new WeakMap<Plan['doc'], ReadonlySet<string>>();

/** Warnings without those that were left, and the way to leave one. It comes back when its facts change. */
export function useIgnoredWarnings(
  warnings: readonly DayWarning[],
): [readonly DayWarning[], (warning: DayWarning) => void] {
  const { doc } = usePlan();
  const [left, setLeft] = useState(() => leftIn.get(doc) ?? new Set<string>());
  const leave = useCallback(
    (warning: DayWarning) => {
      const next = new Set(leftIn.get(doc)).add(warningKey(warning));
      leftIn.set(doc, next);
      setLeft(next);
    },
    [doc],
  );
  const open = useMemo(() => warnings.filter((warning) => !left.has(warningKey(warning))), [warnings, left]);
  return [open, leave];
}
