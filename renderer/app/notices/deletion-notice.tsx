import { type ReactNode, useCallback, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import type { Writer } from '../../../shared/doc/writers.ts';
import { DeletionStrip } from '../../features/history/deletion-strip.tsx';
import { useSetting } from '../../session/library/use-setting.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { useLargeDeletions } from '../../session/meeting/text/use-large-deletions.ts';
import { useServices } from '../../session/services.tsx';
import { Notice } from '../../ui/notices/notice.tsx';

/** Somebody who has cut many lines, and is still here, gets this long to paste them. */
const PASTE_MS = 60_000;

/** Tells of other people's large deletions, one at a time, until each is restored or dismissed on this device. */
export function DeletionNotice(): ReactNode {
  const { id: meeting, sync } = useOpenMeeting();
  const { library, me } = useServices();
  const key = `deletions.dismissed.${meeting}` as const;
  const [stored, isKnown] = useSetting(key);
  const dismissed = isKnown ? stored : null;
  const deletions = useLargeDeletions(
    useCallback(
      (id: string, by: Writer | undefined) => dismissed?.includes(id) === false && by?.user !== me.user,
      [dismissed, me.user],
    ),
  );
  const deletion = deletions.findLast(({ isCut }) => !isCut) ?? deletions[0];
  const cut = deletion?.isCut ? deletion.id : null;
  const [overdue, setOverdue] = useState('');
  useEffect(() => {
    if (cut === null) return;
    const timer = setTimeout(() => setOverdue(cut), PASTE_MS);
    return () => clearTimeout(timer);
  }, [cut]);
  const mayPaste = useStore(
    sync.people,
    ({ people }) =>
      cut !== null && people.some(({ user, liveness }) => user === deletion?.by?.user && liveness === 'live'),
  );
  if (!deletion || (mayPaste && overdue !== cut)) return null;
  const dismiss = (): void => void library.settings.put(key, [...stored, deletion.id]).catch(console.warn);
  return (
    <Notice kind="large-deletion">
      <DeletionStrip deletion={deletion} onDismiss={dismiss} />
    </Notice>
  );
}
