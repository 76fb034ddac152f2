import { useEffect, useState } from 'react';
import { useServices } from '../services.tsx';
import { type StoredChange, watchChanges } from './stored-changes.ts';

/** The changes of access that this device has begun, and that are under way or wait for a relay. */
export function useUnfinishedChanges(): readonly StoredChange[] {
  const { settings } = useServices().library;
  const [changes, setChanges] = useState<readonly StoredChange[]>([]);
  useEffect(() => watchChanges(settings, setChanges), [settings]);
  return changes;
}
