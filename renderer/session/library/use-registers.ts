import { useEffect } from 'react';
import { useStore } from 'zustand';
import type { AllRegisters } from '../../storage/lists/registers.ts';
import { useServices } from '../services.tsx';
import { registerStoreOf } from './register-store.ts';

export type { AllRegisters };

/** The action items and decisions of all meetings of this computer, live; `null` until the first answer. */
export function useRegisters(): AllRegisters | null {
  const store = registerStoreOf(useServices().library);
  useEffect(() => store.retain(), [store]);
  return useStore(store, ({ all }) => all);
}
