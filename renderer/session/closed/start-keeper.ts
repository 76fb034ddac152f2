import { createDisposer, type Dispose } from '../../../shared/base/disposer.ts';
import type { ClosedServices } from './holder.ts';

/** Looks after closed sessions in the background. The code for that is fetched once the library has one. */
export function startClosedKeeper(services: ClosedServices): Dispose {
  const off = createDisposer();
  let state: 'waiting' | 'started' | 'stopped' = 'waiting';
  off.add(() => {
    state = 'stopped';
  });
  off.add(
    services.library.watch((all) => {
      if (state !== 'waiting' || !all.some(({ hasClosed, closedIn }) => hasClosed || closedIn)) return;
      state = 'started';
      import('./keep-closed.ts').then(
        ({ keepClosedSessions }) => state === 'started' && off.add(keepClosedSessions(services)),
        (error: unknown) => {
          console.warn('Closed sessions cannot be updated yet', error);
          if (state === 'started') state = 'waiting';
        },
      );
    }),
  );
  return off.dispose;
}
