import { useEffect, useState } from 'react';
import { readStorageExpiry, type StorageExpiry } from '../platform/storage-expiry.ts';
import { useServices } from './services.tsx';

/** `never` in the desktop app, and until the browser has answered. */
export function useStorageExpiry(): StorageExpiry {
  const { host } = useServices();
  const [expiry, setExpiry] = useState<StorageExpiry>('never');
  useEffect(() => {
    if (host.kind === 'browser') readStorageExpiry().then(setExpiry, console.warn);
  }, [host]);
  return expiry;
}
