// The voting rules of the open meeting. It follows its series until it begins, and keeps what it was held under.

import { type ReactNode, useEffect, useEffectEvent, useMemo, useState } from 'react';
import { editMeta } from '../../../shared/doc/commands/meeting.ts';
import { followVotingRules } from '../../../shared/doc/commands/voting.ts';
import { readFloor } from '../../../shared/doc/read-floor.ts';
import type { VotingRules } from '../../../shared/domain/voting/rules.ts';
import { useLocked, useMeeting, useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { editDocument } from '../../session/series/series-services.ts';
import { useEditableDocument, useSeriesOf } from '../../session/series/use-series.ts';
import { useServices } from '../../session/services.tsx';
import { LazyView, lazyCode } from '../../ui/lazy-view.tsx';
import { type Voting, VotingContext } from '../../ui/text/voting.ts';

const DIALOG = lazyCode(async () => (await import('./rules-dialog.tsx')).RulesDialog);

export function MeetingVoting({ children }: { readonly children: ReactNode }): ReactNode {
  const services = useServices();
  const { id, doc, meeting } = useOpenMeeting();
  const readOnly = useLocked();
  const { seriesId, template } = useMeeting(({ meta }) => meta);
  const hasBegun = useMeeting(({ run, publications }) => run.length + publications.length > 0);
  const found = useSeriesOf(id, seriesId);
  const series = template || !found?.document ? null : found;
  const editable = useEditableDocument(series);
  const inherited = hasBegun || readOnly ? undefined : series?.document?.voting;
  const follow = useEffectEvent((json: string) => followVotingRules(doc, JSON.parse(json)));
  // By value, and not when the copy changes: members with different states of the series would overwrite each other.
  const json = inherited === undefined ? '' : JSON.stringify(inherited);
  useEffect(() => {
    if (json) follow(json);
  }, [json]);

  const [isOpen, setOpen] = useState(false);
  const mayEdit = !readOnly && (inherited === undefined || editable !== null);
  const voting = useMemo(
    (): Voting => ({
      floorOf: (text) => readFloor(doc, meeting.getState(), text),
      openRules: mayEdit ? () => setOpen(true) : null,
    }),
    [doc, meeting, mayEdit],
  );
  const save = async (rules: VotingRules | null, inSeries: boolean): Promise<void> => {
    editMeta(doc, { voting: rules });
    if (!series || !inSeries) return;
    await editDocument(services, series.id, (document) => {
      editMeta(document, { voting: rules });
      return true;
    });
  };
  const scope = editable ? (hasBegun ? 'either' : 'series') : 'meeting';
  return (
    <VotingContext value={voting}>
      {children}
      {isOpen && (
        <LazyView
          code={DIALOG}
          props={{ scope, save, onClose: () => setOpen(false) } as const}
          waiting={null}
        />
      )}
    </VotingContext>
  );
}
