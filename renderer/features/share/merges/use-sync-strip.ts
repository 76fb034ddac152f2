import { useCallback, useEffect, useEffectEvent, useRef, useState } from 'react';
import { needsCheck } from '../../../../shared/doc/edited-apart.ts';
import { itemsOf } from '../../../../shared/doc/locate.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { lastingConflicts } from '../../../session/meeting/lasting-conflicts.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import type { MeetingSync } from '../../../session/sync-types.ts';
import { useWhenNoKey } from '../../../ui/keyboard/use-when-no-key.ts';
import { announce } from '../../../ui/overlays/live-region.tsx';
import { type SyncStrip, stripWords } from './strip-words.ts';

const SHOWN_FOR = 12_000;
const TICK = 500;
const ORDER: readonly SyncStrip['kind'][] = ['offline', 'merged', 'dropped', 'version'];

/** A lost value is reported only once, so its strip is not replaced, and its time runs only while it is the first. */
const hasLoss = (strip: SyncStrip): boolean =>
  strip.kind === 'merged' && Boolean(strip.merge.replaced?.length);

/** The chip shows a reader whether they are connected, and merged changes simply appear in the text. */
function concernsReader(strip: SyncStrip): boolean {
  return hasLoss(strip) || (strip.kind === 'version' && strip.version === 'newer');
}

export interface ShownStrip {
  readonly strip: SyncStrip | null;
  /** The time stands still while the strip is hovered or has the focus. */
  readonly hold: (held: boolean) => void;
  readonly close: () => void;
}

/** The strip that is due, by what happens to the room while it is on screen. */
export function useSyncStrip(isOnlyReading: boolean): ShownStrip {
  const { sync, doc, meeting } = useOpenMeeting();
  const [due, setDue] = useState<readonly { readonly strip: SyncStrip; readonly left: number }[]>([]);
  const held = useRef(false);
  const isWanted = useEffectEvent((strip: SyncStrip) => !isOnlyReading || concernsReader(strip));

  useEffect(() => {
    const end = (kind: SyncStrip['kind']) =>
      setDue((list) => list.filter(({ strip }) => strip.kind !== kind));
    const begin = (strip: SyncStrip) => {
      if (!isWanted(strip)) return;
      setDue((list) =>
        [
          ...list.filter((other) => other.strip.kind !== strip.kind || hasLoss(other.strip)),
          { strip, left: SHOWN_FOR },
        ].sort((a, b) => ORDER.indexOf(a.strip.kind) - ORDER.indexOf(b.strip.kind)),
      );
      // Of being offline the chip speaks, once it lasts.
      const { lead, text } = stripWords(strip);
      if (strip.kind !== 'offline') announce(`${lead} ${text}`.trim());
    };
    const disputedTitles = (): string[] => {
      const items = itemsOf(meeting.getState());
      const disputed = lastingConflicts(
        doc,
        items.map(({ id }) => id),
      );
      // The lines of a converted list are about to move to their slots, and have a notice of their own.
      return items
        .filter(({ id }) => disputed.includes(id) && !needsCheck(doc, id))
        .map(({ title }) => title || t('common.untitledItem'));
    };
    const off = watchSync(sync, disputedTitles, begin, end);
    return () => {
      off();
      setDue([]);
    };
  }, [sync, doc, meeting]);

  const waiting = due.length > 0;
  useEffect(() => {
    if (!waiting) {
      // What went away under the pointer sends no leave event.
      held.current = false;
      return;
    }
    const timer = setInterval(() => {
      if (held.current) return;
      setDue((list) =>
        list
          .map((entry, index) =>
            index > 0 && hasLoss(entry.strip) ? entry : { ...entry, left: entry.left - TICK },
          )
          .filter((entry) => entry.left > 0),
      );
    }, TICK);
    return () => clearInterval(timer);
  }, [waiting]);

  const strip = due[0]?.strip ?? null;
  const hold = useCallback((now: boolean) => {
    held.current = now;
  }, []);
  const close = useCallback(() => {
    held.current = false;
    setDue((list) => list.filter((entry) => entry.strip !== strip));
  }, [strip]);
  return { strip: useWhenNoKey(strip), hold, close };
}

/** Turns what happens in the stores into strips that begin and end. */
function watchSync(
  sync: MeetingSync,
  disputedTitles: () => readonly string[],
  begin: (strip: SyncStrip) => void,
  end: (kind: SyncStrip['kind']) => void,
): () => void {
  const isCut = () => {
    const room = sync.room.getState().room;
    const { state, waiting } = sync.status.getState();
    return state === 'offline' && room !== null && !room.offline && !room.ended && !waiting;
  };
  const tellOffline = () => {
    const { lastConfirmedAt, unreachable } = sync.status.getState();
    begin({ kind: 'offline', since: lastConfirmedAt, unreachable });
  };
  if (isCut()) tellOffline();
  const offs = [
    sync.status.subscribe((next, was) => {
      if (next.state !== 'offline') end('offline');
      else if ((was.state !== 'offline' || was.unreachable !== next.unreachable) && isCut()) tellOffline();
      if (next.hint === 'peer-dropped' && was.hint !== 'peer-dropped') {
        const last = sync.details().dropped.at(-1);
        if (last) begin({ kind: 'dropped', ...last });
      }
    }),
    sync.merges.subscribe(({ merges }, was) => {
      const merge = merges.at(-1);
      if (!merge || merge.id === was.merges.at(-1)?.id) return;
      const disputed = disputedTitles();
      if (merge.worthAStrip || disputed.length > 0) begin({ kind: 'merged', merge, disputed });
    }),
    sync.reportLostValues(),
    sync.people.subscribe(({ people }, was) => {
      const other = people.find(
        ({ user, version, liveness }) =>
          version !== 'same' &&
          liveness === 'live' &&
          was.people.find((person) => person.user === user)?.version !== version,
      );
      if (other && other.version !== 'same')
        begin({ kind: 'version', name: other.name, version: other.version });
    }),
  ];
  return () => {
    for (const off of offs) off();
  };
}
