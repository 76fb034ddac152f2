import { type ReactNode, useEffect, useState } from 'react';
import { useLocation } from 'wouter';
import { DevicesView } from '../../features/devices/devices-view.tsx';
import { DEVICES, HOME, SETTINGS } from './paths.ts';

/** Takes a device link out of the address: it is a secret, and the history keeps addresses. */
export function DevicesPlace(): ReactNode {
  const [path, go] = useLocation();
  const [given, setGiven] = useState('');
  useEffect(() => {
    if (!path.startsWith(`${DEVICES}/`)) return;
    setGiven(path.slice(DEVICES.length + 1));
    go(DEVICES, { replace: true });
  }, [path, go]);
  const restart = (): void => {
    go(HOME, { replace: true });
    location.reload();
  };
  return <DevicesView key={given} given={given} settingsHref={`#${SETTINGS}`} onEntered={restart} />;
}
