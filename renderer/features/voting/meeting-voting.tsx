// The voting rules of the open meeting. It follows its series until it begins, and keeps what it was held under.

import { type ReactNode, useEffect, useEffectEvent, useMemo, useState } from 'react';
import { debounce } from '../../../shared/base/debounce.ts';
import { createDisposer } from '../../../shared/base/disposer.ts';
import { editMeta } from '../../../shared/doc/commands/meeting.ts';
import {
  enterHeadcount,
  followVotingRules,
  noteVote,
  updateVotes,
} from '../../../shared/doc/commands/voting.ts';
import { readFloor } from '../../../shared/doc/read-floor.ts';
import { metaOf } from '../../../shared/doc/schema.ts';
import { wasStarted } from '../../../shared/domain/run/run-log.ts';
import type { VotingRules } from '../../../shared/domain/voting/rules.ts';
import { ownSessions, useClosedItems } from '../../session/meeting/closed/use-closed.ts';
import {
  useIsOnRecord,
  useIsWhole,
  useLocked,
  useMeeting,
  useOpenMeeting,
} from '../../session/meeting/meeting-context.tsx';
import { setVotingRules } from '../../session/series/edit-series.ts';
import { useEditableDocument, useSeriesOf } from '../../session/series/use-series.ts';
import { useServices } from '../../session/services.tsx';
import { type Voting, VotingContext } from '../../ui/text/voting.ts';
import { LazyRulesDialog } from './lazy-rules-dialog.tsx';

/** Lets a vote that a peer has updated arrive first. */
const UPDATE_DELAY = 200;

export function MeetingVoting({ children }: { readonly children: ReactNode }): ReactNode {
  const services = useServices();
  const { id, doc, meeting, sync, access } = useOpenMeeting();
  const readOnly = useLocked();
  const { seriesId, template, membersPresent = null, proxies = null } = useMeeting(({ meta }) => meta);
  const [isStarted, isOver] = [useMeeting(({ run }) => wasStarted(run)), useIsOnRecord()];
  const hasBegun = isStarted || isOver;
  const isWhole = useIsWhole();
  const found = useSeriesOf(id, seriesId);
  const series = template || !found?.document ? null : found;
  const editable = useEditableDocument(series);
  const inherited = hasBegun || readOnly || !isWhole ? undefined : series?.document?.voting;
  const follow = useEffectEvent((json: string) => followVotingRules(doc, JSON.parse(json)));
  // By value, and not when the copy changes: members with different states of the series would overwrite each other.
  const json = inherited === undefined ? '' : JSON.stringify(inherited);
  useEffect(() => {
    if (json) follow(json);
  }, [json]);

  const closed = useClosedItems();
  useEffect(() => {
    if (readOnly) return;
    const sessions = [...new Set(closed.values())].flatMap(ownSessions).filter(({ isPreview }) => !isPreview);
    const parts = [
      { doc, meeting, access, outside: [] },
      ...sessions.map(({ open, outside }) => ({ ...open, outside })),
    ];
    const update = debounce(() => {
      for (const part of parts)
        if (part.access.getState().kind === 'edit') updateVotes(part.doc, doc, part.outside);
    }, UPDATE_DELAY);
    const off = createDisposer();
    for (const part of parts) {
      off.add(part.meeting.subscribe(update));
      // The notes of votes are no part of the meeting as it is read.
      metaOf(part.doc).observe(update);
      off.add(() => metaOf(part.doc).unobserve(update));
    }
    off.add(update.cancel);
    update();
    return off.dispose;
  }, [doc, meeting, access, closed, readOnly]);

  const [isOpen, setOpen] = useState(false);
  // A guest of this meeting alone would have their rules replaced by the series' ones.
  const follows = !hasBegun && !template && (seriesId !== undefined || inherited !== undefined);
  const mayEdit = !readOnly && (!follows || editable !== null);
  const voting = useMemo(
    (): Voting => ({
      floorOf: (text) => readFloor(doc, meeting.getState(), text),
      noteVote: (motion) => noteVote(doc, motion, sync.clock.now()),
      openRules: mayEdit ? () => setOpen(true) : null,
      ...(!readOnly &&
        !template && {
          headcount: {
            membersPresent,
            proxies,
            enter: (numbers, motion) => enterHeadcount(doc, numbers, sync.clock.now(), motion),
          },
        }),
    }),
    [doc, meeting, sync, mayEdit, readOnly, template, membersPresent, proxies],
  );
  const save = async (rules: VotingRules | null, inSeries: boolean): Promise<void> => {
    editMeta(doc, { voting: rules });
    if (series && inSeries) await setVotingRules(services, series.id, rules);
  };
  const scope = editable ? (hasBegun ? 'either' : 'series') : 'meeting';
  return (
    <VotingContext value={voting}>
      {children}
      {isOpen && (
        <LazyRulesDialog
          scope={scope}
          stored={meeting.getState().meta.voting ?? null}
          listed={meeting.getState().people}
          save={save}
          onClose={() => setOpen(false)}
        />
      )}
    </VotingContext>
  );
}
