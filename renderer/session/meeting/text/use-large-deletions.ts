import { useEffect, useState } from 'react';
import { throttle } from '../../../../shared/base/debounce.ts';
import {
  type LargeDeletion,
  readDeletions,
  readLargeDeletions,
} from '../../../../shared/doc/large-deletions/read.ts';
import { largeDeletionsOf } from '../../../../shared/doc/schema.ts';
import { readWriters, type Writer } from '../../../../shared/doc/writers.ts';
import { formatList, t } from '../../../../shared/i18n/translate.ts';
import { sameValue } from '../../../../shared/text/flatten.ts';
import { isJustUnseen } from '../../access/unseen-deletions.ts';
import { useServices } from '../../services.tsx';
import { whenIdle } from '../../when-idle.ts';
import { useOpenMeeting } from '../meeting-context.tsx';

export interface NamedDeletion extends LargeDeletion {
  readonly by: Writer | undefined;
}

const LOOK_MS = 1_000;
const MOST_NAMED = 3;

/** The deletions that this device can offer: all, or the large ones that `isWanted` picks, which must keep its identity between renders. */
export function useLargeDeletions(
  isWanted?: (id: string, by: Writer | undefined) => boolean,
): readonly NamedDeletion[] {
  const { id: meeting, doc } = useOpenMeeting();
  const { settings } = useServices().library;
  /** `null` until it has been read. */
  const [unseen, setUnseen] = useState<readonly string[] | null>(null);
  useEffect(
    () =>
      settings.watch(`room:${meeting}`, ({ unseenDeletions: ids = [] }) =>
        setUnseen((known) => (sameValue(known, ids) ? known : ids)),
      ),
    [settings, meeting],
  );
  const [deletions, setDeletions] = useState<readonly NamedDeletion[]>([]);
  useEffect(() => {
    const notes = largeDeletionsOf(doc);
    let hasEnded = false;
    const lookSoon = throttle(() => whenIdle(look), LOOK_MS);
    function look(): void {
      if (hasEnded) return;
      // Typing is watched only while a note matters: an undo or a paste may bring its lines back.
      doc.off('update', lookSoon);
      const writers = readWriters(doc);
      const watch = (id: string, client: number): boolean => {
        if (!unseen || unseen.includes(id) || isJustUnseen(doc, id)) return false;
        const matters = isWanted?.(id, writers.get(client)) ?? true;
        if (matters) doc.on('update', lookSoon);
        return matters;
      };
      const read = isWanted
        ? readLargeDeletions(doc, watch)
        : readDeletions(doc, (id, { client }) => watch(id, client));
      const found = read.map((deletion) => ({ ...deletion, by: writers.get(deletion.client) }));
      setDeletions((known) => (sameValue(known, found) ? known : found));
    }
    // The writer's name follows their first edit.
    const onNotes = (_: unknown, { local }: { local: boolean }): void =>
      local ? queueMicrotask(look) : lookSoon();
    notes.observe(onNotes);
    look();
    return () => {
      hasEnded = true;
      notes.unobserve(onNotes);
      doc.off('update', lookSoon);
      lookSoon.cancel();
    };
  }, [doc, isWanted, unseen]);
  return deletions;
}

export function describeDeletion({ by, lines, titles }: NamedDeletion): string {
  const all = titles.length > 0 ? titles : [t('common.overview')];
  const named = all.slice(0, MOST_NAMED).map((title) => title || t('common.untitledItem'));
  const count = all.length - named.length;
  return t('history.deletion.notice', {
    name: by?.name || t('history.erasedBySomebody'),
    count: lines,
    items: count > 0 ? t('publish.warning.more', { names: named.join(', '), count }) : formatList(named),
  });
}
