import { useEffect, useState } from 'react';
import { useServices } from '../services.tsx';

/** A setting as `read` validates it, live. Until the first answer it counts as absent, and `isKnown` is false. */
export function useSetting<T>(
  key: string | undefined,
  read: (kept: unknown) => T,
): readonly [value: T, isKnown: boolean] {
  const { settings } = useServices().library;
  const [answer, setAnswer] = useState<{ readonly key: string; readonly kept: unknown }>();
  useEffect(
    () => (key ? settings.watch(key, (kept) => setAnswer({ key, kept })) : undefined),
    [settings, key],
  );
  const isKnown = answer !== undefined && answer.key === key;
  return [read(isKnown ? answer.kept : undefined), isKnown];
}
