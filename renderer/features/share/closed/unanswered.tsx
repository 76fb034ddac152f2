import { type ReactNode, useEffect, useState } from 'react';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { type Opened, readQuestion } from '../../../session/closed/answers.ts';
import type { PendingQuestion } from '../../../session/closed/ask-first.ts';
import { useServices } from '../../../session/services.tsx';
import { useLateFocusGuard } from '../../../ui/late-focus.ts';
import { ReadersQuestion } from './readers-question.tsx';
import { useLoaded } from './use-loaded.ts';

/** Asks once about all marked items of `meetings` that everybody can read although nobody chose that. `children` follow the answer. */
export function Unanswered(props: {
  readonly meetings: () => Promise<readonly MeetingId[]>;
  readonly open: Opened | null;
  readonly onClose: () => void;
  /** The user has gone on with something else while the question was being read. */
  readonly onMovedOn?: () => void;
  readonly children: ReactNode;
}): ReactNode {
  const { open, onClose } = props;
  const services = useServices();
  const question = useLoaded(async () => readQuestion(services, await props.meetings(), open), onClose);
  useLateFocusGuard(question === null, props.onMovedOn);
  const [isAnswered, setAnswered] = useState(false);
  if (!question) return null;
  if (isAnswered || question.marked.length === 0) return props.children;
  return <ReadersQuestion question={question} isUnasked onDone={() => setAnswered(true)} onClose={onClose} />;
}

export function PendingDialog(props: {
  readonly pending: PendingQuestion;
  readonly open: Opened | null;
  readonly onClose: () => void;
}): ReactNode {
  const { meetings, settle } = props.pending;
  return (
    <Unanswered meetings={async () => meetings} open={props.open} onClose={props.onClose}>
      <Answered settle={settle} />
    </Unanswered>
  );
}

function Answered({ settle }: Pick<PendingQuestion, 'settle'>): null {
  useEffect(() => settle(true), [settle]);
  return null;
}
