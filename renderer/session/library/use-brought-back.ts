import { useServices } from '../services.tsx';
import { useSetting } from './use-setting.ts';

export interface BroughtBack {
  readonly count: number;
  /** The user knows. */
  readonly close: () => void;
}

/** How many meetings came back from their safety copies, until the user was told; else `null`. */
export function useBroughtBack(): BroughtBack | null {
  const { settings } = useServices().library;
  const [count] = useSetting('safety.brought-back');
  const close = () => {
    settings.put('safety.brought-back', null).catch(console.error);
  };
  return count !== null ? { count, close } : null;
}
