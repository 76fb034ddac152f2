// What every part of the plan needs of the open meeting: the document to command, whether it may be changed, the people
// by id, and acts that can be taken back from a toast. Holds no meeting data of its own.

import { type ReactNode, useMemo, useRef } from 'react';
import { readNoteMarks } from '../../../shared/doc/follow-up/old-notes.ts';
import { readRecord } from '../../../shared/doc/record.ts';
import type { ItemId, NewId } from '../../../shared/domain/ids.ts';
import type { Person } from '../../../shared/domain/meeting.ts';
import type { PeopleById } from '../../../shared/domain/people/person-search.ts';
import type { TimeZone } from '../../../shared/domain/time.ts';
import { t } from '../../../shared/i18n/translate.ts';
import type { Dragged } from '../../session/meeting/agenda/drop-place.ts';
import { useLocked, useMeeting, useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import type { OpenMeeting } from '../../session/meeting/open-meeting.ts';
import { useServices } from '../../session/services.tsx';
import { createRequiredContext } from '../../stores/required-context.ts';
import { useUndoToast } from '../../ui/overlays/use-undo-toast.ts';

export interface Plan {
  readonly doc: OpenMeeting['doc'];
  readonly newId: NewId;
  readonly readOnly: boolean;
  /** The zone of this computer's user. */
  readonly ownZone: TimeZone;
  /** The meeting as it is at this moment, for acts; what is shown comes from `useMeeting`. */
  readonly read: () => ReturnType<OpenMeeting['meeting']['getState']>;
  /** Does something that takes away or goes out of sight, and offers to take it back. Words of what came of it are asked for after the act. */
  readonly undoable: (said: string | (() => string), act: () => boolean) => void;
  readonly itemPath: (item: ItemId) => string;
  /** What the pointer drags at this moment; between the column of proposals and the days. */
  readonly drag: { current: Dragged | null };
}

export interface PlanPeople {
  readonly list: readonly Person[];
  readonly byId: PeopleById;
}

export const [PlanContext, usePlan] = createRequiredContext<Plan>('PlanContext');
export const [PeopleContext, usePlanPeople] = createRequiredContext<PlanPeople>('PeopleContext');

/** The notes that later meetings wrote on this one's action items. Their minutes lose them with the action item. */
function countReviewNotes(doc: Plan['doc']): number {
  const notes = readNoteMarks(doc).length > 0 ? readRecord(doc).laterNotes : undefined;
  return notes?.filter(({ review }) => review).length ?? 0;
}

export function PlanProvider({ children }: { readonly children: ReactNode }) {
  const open = useOpenMeeting();
  const readOnly = useLocked();
  const { newId, ownZone } = useServices();
  const showUndo = useUndoToast(open.undo);
  const drag = useRef<Dragged | null>(null);
  const plan = useMemo<Plan>(
    () => ({
      doc: open.doc,
      newId,
      readOnly,
      ownZone,
      read: () => open.meeting.getState(),
      undoable: (said, act) => {
        const before = open.undo.last();
        const notes = countReviewNotes(open.doc);
        if (!act()) return;
        const step = open.undo.last();
        const words = typeof said === 'string' ? said : said();
        const losesNotes = countReviewNotes(open.doc) < notes;
        showUndo(losesNotes ? t('plan.withReviewNotes', { words }) : words, {
          step: step === before ? null : step,
        });
      },
      itemPath: (item) => `/m/${open.id}/run/${item}`,
      drag,
    }),
    [open, readOnly, newId, ownZone, showUndo],
  );
  const list = useMeeting((meeting) => meeting.people);
  const people = useMemo(() => ({ list, byId: new Map(list.map((person) => [person.id, person])) }), [list]);
  return (
    <PlanContext value={plan}>
      <PeopleContext value={people}>{children}</PeopleContext>
    </PlanContext>
  );
}
