import { useEffect, useState } from 'react';
import { whenIdle } from '../../session/when-idle.ts';
import { lazyCode } from '../../ui/lazy-view.tsx';
import type { MeetingPlace } from '../routes/paths.ts';
import { VIEWS } from './meeting-code.ts';

const SHEET = lazyCode<object>(
  async () => (await import('../../features/publish/print-sheet.ts')).PrintSheet,
);

/** Plan and Run print the whole meeting. Publish prints what is chosen in it, and the other views what they list. */
export function MeetingPrint({ place: { view, item } }: { readonly place: MeetingPlace }) {
  const [Sheet, setSheet] = useState(() => SHEET.loaded);
  useEffect(() => {
    const load = () => SHEET.fetch().then(() => setSheet(() => SHEET.loaded), console.warn);
    // Any earlier, it would slow the first view down.
    if (!Sheet) VIEWS[view].fetch().then(() => whenIdle(load), console.warn);
  }, [Sheet, view]);
  return Sheet && (view === 'plan' || (view === 'run' && item !== 'times')) ? <Sheet /> : null;
}
