import { useEffect } from 'react';
import { registerStoreOf } from '../session/library/register-store.ts';
import { useServices } from '../session/services.tsx';

/** Names the user where they are listed as "Me", once a page has read the registers. Not while they may be typing their name. */
export function useOwnEntries(mayBeTyping: boolean): void {
  const services = useServices();
  useEffect(() => {
    if (mayBeTyping || services.me.name === '') return;
    const store = registerStoreOf(services.library);
    const check = (): void => {
      const { all } = store.getState();
      if (!all || all.missing > 0) return;
      off();
      import('../session/meeting/people/name-own-entries.ts')
        .then(({ nameOwnEntries }) => nameOwnEntries(services, all))
        .catch(console.warn);
    };
    const off = store.subscribe(check);
    check();
    return off;
  }, [services, mayBeTyping]);
}
