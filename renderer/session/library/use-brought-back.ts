import { useEffect, useState } from 'react';
import { BROUGHT_BACK } from '../../storage/safety/bring-back.ts';
import { useServices } from '../services.tsx';

export interface BroughtBack {
  readonly count: number;
  /** The user knows. */
  readonly close: () => void;
}

/** How many meetings came back from their safety copies, until the user was told; else `null`. */
export function useBroughtBack(): BroughtBack | null {
  const { settings } = useServices().library;
  const [count, setCount] = useState<unknown>(null);
  useEffect(() => settings.watch(BROUGHT_BACK, setCount), [settings]);
  const close = () => {
    settings.put(BROUGHT_BACK, null).catch(console.error);
  };
  return typeof count === 'number' ? { count, close } : null;
}
