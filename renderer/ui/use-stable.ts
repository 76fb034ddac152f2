import { useShallow } from 'zustand/react/shallow';

/** The object of the last render, as long as the new one has the same fields. */
export function useStable<T>(value: T): T {
  return useShallow((same: T) => same)(value);
}
