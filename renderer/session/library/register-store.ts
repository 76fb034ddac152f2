// One subscription to the registers for the whole window, so that a screen that opens finds them read.

import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Dispose } from '../../../shared/base/disposer.ts';
import type { Library } from '../../storage/library.ts';
import type { AllRegisters } from '../../storage/lists/registers.ts';

export interface RegisterStore extends StoreApi<{ readonly all: AllRegisters | null }> {
  /** They are followed for as long as anybody retains them, and `null` until the first answer. */
  retain(): Dispose;
}

type Source = Pick<Library, 'watchRegisters'>;

const stores = new WeakMap<Source, RegisterStore>();

export function registerStoreOf(library: Source): RegisterStore {
  const known = stores.get(library);
  if (known) return known;
  const store = createStore<{ readonly all: AllRegisters | null }>(() => ({ all: null }));
  const holders = new Set<Dispose>();
  let stop: Dispose | null = null;
  const retain = (): Dispose => {
    const release = (): void => {
      if (!holders.delete(release) || holders.size > 0) return;
      stop?.();
      stop = null;
      store.setState({ all: null });
    };
    holders.add(release);
    stop ??= library.watchRegisters((all) => store.setState({ all }));
    return release;
  };
  const made = { ...store, retain };
  stores.set(library, made);
  return made;
}
