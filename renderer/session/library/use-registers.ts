import { useEffect, useState } from 'react';
import type { Library } from '../../storage/library.ts';
import { useServices } from '../services.tsx';

export type AllRegisters = Parameters<Parameters<Library['watchRegisters']>[0]>[0];

/** The action items and decisions of all meetings of this computer, live; `null` until the first answer. */
export function useRegisters(): AllRegisters | null {
  const { library } = useServices();
  const [all, setAll] = useState<AllRegisters | null>(null);
  useEffect(() => library.watchRegisters(setAll), [library]);
  return all;
}
