// What a closed session needs from the user, in any view: to let in a chosen person who has joined, or to know of exposed words.

import { type ReactNode, useEffect, useLayoutEffect } from 'react';
import { useStore } from 'zustand';
import { errorText, t } from '../../../../shared/i18n/translate.ts';
import { ASSIGNED, watchAssignees } from '../../../session/closed/assignees.ts';
import type { Candidate } from '../../../session/closed/closed-types.ts';
import { watchMovedLines } from '../../../session/closed/moved-from-versions.ts';
import { useSetting } from '../../../session/library/use-setting.ts';
import { keepApproved } from '../../../session/meeting/closed/keep-approved.ts';
import { orThrow } from '../../../session/meeting/closed/or-throw.ts';
import { ownSessions, useClosedItems } from '../../../session/meeting/closed/use-closed.ts';
import { useOpenMeeting, useReadOnly } from '../../../session/meeting/meeting-context.tsx';
import type { OpenMeeting } from '../../../session/meeting/open-meeting.ts';
import { useServices } from '../../../session/services.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { Strip } from '../../../ui/display/strip.tsx';
import { Notice } from '../../../ui/notices/notice.tsx';
import { useToasts } from '../../../ui/overlays/toast.tsx';
import { readerList } from './reader-words.ts';

function SessionWatch({ session }: { readonly session: OpenMeeting }): null {
  const [{ doc }, readOnly] = [useOpenMeeting(), useReadOnly()];
  useEffect(() => (readOnly ? undefined : watchMovedLines(doc, session.doc)), [doc, session, readOnly]);
  const [{ library }, { show, drop }] = [useServices(), useToasts()];
  useEffect(() => watchAssignees(library, session, show), [library, session, show]);
  // The next meeting may be on a shared screen.
  useEffect(() => () => drop(ASSIGNED), [drop]);
  return null;
}

export function ClosedNotices(): ReactNode {
  const open = useOpenMeeting();
  const { id: meeting, closed } = open;
  const [taken] = useSetting(`closed.taken.${meeting}`);
  const readOnly = useReadOnly();
  const { show } = useToasts();
  const [all, isAmending] = [useClosedItems(), useStore(open.amending)];
  useLayoutEffect(() => {
    for (const session of [...all.values()].flatMap(ownSessions)) {
      if (isAmending) keepApproved(open, session);
      session.open.amending.setState(isAmending, true);
    }
  }, [open, all, isAmending]);
  const items = [...all].flatMap(([id, each]) => (id === each.item ? each : []));
  const exposed = items.find(({ wasExposed }) => wasExposed);
  const waiting = items.flatMap((each) =>
    ownSessions(each).flatMap(({ id, awaited }) =>
      awaited.flatMap((person) => (person.role ? { session: id, person, isStanding: each.isStanding } : [])),
    ),
  );
  // One person at a time: a name is self-chosen, so each is a decision.
  const person: Candidate | undefined = waiting[0]?.person;
  const answer = async (admits: boolean): Promise<void> => {
    try {
      for (const { session, isStanding, person: each } of waiting) {
        if (each.id !== person?.id) continue;
        const scope = isStanding ? 'series' : 'meeting';
        await orThrow(admits ? closed.add(session, [each.id], scope) : closed.remove(session, [each.id]));
      }
    } catch (error) {
      show({ text: errorText(error), tone: 'warn' });
    }
  };
  return (
    <>
      {items.flatMap(ownSessions).map((session) => (
        <SessionWatch key={session.id} session={session.open} />
      ))}
      {exposed && (
        <Notice kind="exposed">
          <Strip
            tone="warn"
            role="status"
            actions={
              <Button size="sm" preventFocusOnPress onPress={() => closed.dismiss(exposed.item)}>
                {t('closed.dismiss')}
              </Button>
            }
          >
            {t('closed.exposed', { hasMoved: !exposed.hasOpenWords })}{' '}
            {Object.keys(taken).length > 0 && t('closed.taken.where')}
          </Strip>
        </Notice>
      )}
      {person && !readOnly && (
        <Notice kind="awaited-reader">
          <Strip
            role="status"
            actions={
              <>
                <Button size="sm" preventFocusOnPress onPress={() => void answer(true)}>
                  {t('closed.joined.admit')}
                </Button>
                <Button size="sm" variant="quiet" preventFocusOnPress onPress={() => void answer(false)}>
                  {t('closed.joined.refuse')}
                </Button>
              </>
            }
          >
            {t('closed.joined.text', { name: readerList([person]) })}{' '}
            {person.doubt === 'doubled' && t('closed.joined.doubled')}
          </Strip>
        </Notice>
      )}
    </>
  );
}
