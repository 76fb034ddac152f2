import { useState } from 'react';
import { useSetting } from '../../../session/access/use-setting.ts';
import type { Counting } from '../../../session/meeting/run/clock-words.ts';
import { useServices } from '../../../session/services.tsx';

const KEY = 'run.counting';

/** Remaining or elapsed: what this person wants to see, on this computer. */
export function useCounting(): readonly [Counting, (counting: Counting) => void] {
  const { settings } = useServices().library;
  const [stored] = useSetting(KEY, (value): Counting => (value === 'elapsed' ? 'elapsed' : 'remaining'));
  // The stored value may arrive after a click.
  const [chosen, setChosen] = useState<Counting | null>(null);
  return [
    chosen ?? stored,
    (next) => {
      setChosen(next);
      settings.put(KEY, next).catch(console.error);
    },
  ];
}
