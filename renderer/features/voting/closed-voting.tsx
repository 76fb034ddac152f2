import { type ReactNode, useMemo } from 'react';
import { noteVote } from '../../../shared/doc/commands/voting.ts';
import { readFloor } from '../../../shared/doc/read-floor.ts';
import type { Outside } from '../../../shared/domain/closed/outside.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import type { OpenMeeting } from '../../session/meeting/open-meeting.ts';
import { type Voting, VotingContext } from '../../ui/text/voting.ts';

/** A vote in a closed session is counted under the rules and attendance of the meeting around it, which learns nothing of it. */
export function ClosedVoting(props: {
  readonly around: OpenMeeting;
  readonly outside: readonly Outside[];
  readonly children: ReactNode;
}): ReactNode {
  const { doc } = useOpenMeeting();
  const { meeting, sync, doc: around } = props.around;
  const { outside } = props;
  const voting = useMemo(
    (): Voting => ({
      floorOf: (text) => readFloor(doc, { ...meeting.getState(), outside }, text),
      noteVote: (motion) => noteVote(doc, motion, sync.clock.now(), around),
      openRules: null,
    }),
    [doc, meeting, sync, around, outside],
  );
  return <VotingContext value={voting}>{props.children}</VotingContext>;
}
