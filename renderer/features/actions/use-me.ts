import { useCallback, useEffect, useState } from 'react';
import type { KnownPeople } from '../../../shared/domain/people/known-people.ts';
import { useServices } from '../../session/services.tsx';

/**
 * The key of the person who sits here: by their claim, by the name they gave, or by what they said when asked
 * (`sayWho`), which is kept on this computer and becomes their name if they have none. `null` where no meeting knows them.
 */
export function useMe(people: KnownPeople): {
  readonly me: string | null;
  readonly sayWho: (name: string) => void;
} {
  const { library, me, chooseName } = useServices();
  const { settings } = library;
  const [said, setSaid] = useState('');
  useEffect(() => settings.watch('actions.me', setSaid), [settings]);
  const sayWho = useCallback(
    (name: string) => {
      setSaid(name);
      settings.put('actions.me', name).catch(console.error);
      // A label that tells namesakes apart is no name.
      if (me.name === '' && people.keyOfName(name) !== null) chooseName(name);
    },
    [settings, me.name, people, chooseName],
  );
  return { me: people.keyOfUser(me, said), sayWho };
}
