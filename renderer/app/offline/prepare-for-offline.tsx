import { useEffect } from 'react';
import { isServed } from '../../platform/offline/this-build.ts';
import { useCurrentMeeting } from '../meeting/current-meeting.tsx';
import { prepareForOffline } from './offline-store.ts';

export function PrepareForOffline(): null {
  const place = useCurrentMeeting() ? 'meeting' : 'elsewhere';
  useEffect(() => (isServed() ? prepareForOffline(place) : undefined), [place]);
  return null;
}
