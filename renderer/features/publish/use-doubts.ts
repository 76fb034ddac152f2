// Finds the passages that may be secret (*doubts*) in the exports that a view can make, and stores the user's answers. It works
// on the open meeting, which may be a closed session.

import { useMemo, useRef } from 'react';
import { useStore } from 'zustand';
import { writeVersionAnswers } from '../../../shared/doc/answers.ts';
import { answerDoubt } from '../../../shared/doc/commands/answer-doubt.ts';
import { lateDoubts } from '../../../shared/doc/late-doubts.ts';
import { readMeeting } from '../../../shared/doc/read-meeting.ts';
import { answersTo, type Doubt, overlay } from '../../../shared/domain/doubts/answers.ts';
import type { ItemId, MeetingId } from '../../../shared/domain/ids.ts';
import { findItem } from '../../../shared/domain/plan/find-item.ts';
import { errorText, t } from '../../../shared/i18n/translate.ts';
import { hasMinutes } from '../../../shared/publish/publish-options.ts';
import { doubtsIn } from '../../../shared/publish/redact.ts';
import { withAnswer } from '../../../shared/publish/versions/open-version.ts';
import { editStored } from '../../session/library/edit-stored.ts';
import { useOpenMeeting, useReadOnly } from '../../session/meeting/meeting-context.tsx';
import { useServices } from '../../session/services.tsx';
import { type DoubtListProps, leadToDoubts } from '../../ui/display/doubt-list.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';
import type { CopyOptions, Outgoing } from './outgoing.ts';
import { passingAnswersOf, withPassingAnswers } from './passing-answers.ts';

export interface PlannedCopy {
  readonly outgoing: Pick<Outgoing, 'record' | 'today' | 'series'>;
  readonly options: CopyOptions;
}

export interface Doubts {
  /** For a `DoubtList`. */
  readonly list: DoubtListProps;
  /** Whether that copy may leave. If not, the user is led to its open doubts. A viewer is not asked. */
  mayLeave(copy?: PlannedCopy): boolean;
}

/** `copies` must keep its identity while they stay the same. */
export function useDoubts(copies: readonly PlannedCopy[], itemPath?: (item: ItemId) => string): Doubts {
  const { id: meeting, doc } = useOpenMeeting();
  const [services, readOnly, { show }] = [useServices(), useReadOnly(), useToasts()];
  const box = useRef<HTMLElement>(null);
  const passing = useStore(passingAnswersOf(doc));
  const found = useMemo(() => {
    const late = lateDoubts(doc).map((doubt) =>
      !doubt.print && passing.some(({ kind, line }) => kind === 'late' && line === doubt.line)
        ? { ...doubt, print: false }
        : doubt,
    );
    return copies.flatMap((copy) => {
      const { outgoing, options } = copy;
      const record = options.version ? outgoing.record : withPassingAnswers(outgoing.record, passing);
      const asksLate = !options.version && !options.confidential && hasMinutes(options.what);
      return [...doubtsIn(record, options), ...(asksLate ? late : [])].map((doubt) => ({ doubt, copy }));
    });
  }, [doc, copies, passing]);

  async function answerInDraft(doubt: Doubt, print: boolean, { outgoing }: PlannedCopy): Promise<void> {
    if (answerDoubt(doc, doubt, print)) return;
    let isStored = false;
    for (const other of ownersOf(doubt, outgoing).filter((each) => each !== meeting))
      isStored ||= (await editStored(services)(other, (to) => answerDoubt(to, doubt, print), 'publishing'))
        .ok;
    if (!isStored) passingAnswersOf(doc).setState((given) => overlay(answersTo(doubt, print), given), true);
  }
  const onAnswer = (doubt: Doubt, print: boolean): void => {
    for (const { copy } of found.filter((each) => keyOf(each.doubt) === keyOf(doubt))) {
      const { record, today = record } = copy.outgoing;
      const version = readMeeting(doc).publications.find(({ id }) => id === copy.options.version);
      if (version) writeVersionAnswers(doc, version.id, withAnswer(today, version, doubt, print));
      else
        answerInDraft(doubt, print, copy).catch((error: unknown) =>
          show({ text: errorText(error), tone: 'warn' }),
        );
    }
  };
  return {
    list: {
      doubts: [...new Map(found.map(({ doubt }) => [keyOf(doubt), doubt])).values()],
      onAnswer: readOnly ? null : onAnswer,
      placeOf: ({ owner, kind }) => {
        const item =
          kind !== 'title' && findItem(copies[0]?.outgoing.record.days ?? [], owner as ItemId)?.item;
        return item ? { name: item.title || t('common.untitledItem'), href: itemPath?.(item.id) } : null;
      },
      box,
    },
    mayLeave: (copy = copies[0]) => {
      if (readOnly || !found.some((each) => each.copy === copy && each.doubt.print === null)) return true;
      leadToDoubts(box.current);
      show({ text: t('publish.doubts.first'), tone: 'warn', subject: 'doubts' });
      return false;
    },
  };
}

const keyOf = ({ kind, owner, line, ranges, print }: Doubt): string =>
  `${kind} ${owner} ${ranges} ${print} ${line}`;

/** The other meetings that may hold the words of a reviewed action item, or of a note on it. */
function ownersOf({ owner, line }: Doubt, { record, series }: PlannedCopy['outgoing']): readonly MeetingId[] {
  return [
    ...(series?.all ?? []).flatMap(({ meeting, updates }) =>
      updates?.some(({ to }) => to?.includes(line)) ? meeting : [],
    ),
    ...(record.review?.tasks ?? []).flatMap(({ id, meeting }) => (id === owner ? meeting : [])),
  ];
}
