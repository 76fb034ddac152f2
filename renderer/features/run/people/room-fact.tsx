import { Users } from 'lucide-react';
import { useStore } from 'zustand';
import { attendedIn } from '../../../../shared/domain/attendance/attended.ts';
import { timesOfItem } from '../../../../shared/domain/attendance/room-words.ts';
import { attendanceInside } from '../../../../shared/domain/closed/outside.ts';
import type { AgendaItem } from '../../../../shared/domain/meeting.ts';
import { mayVote } from '../../../../shared/domain/voting/quorum.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { firstName } from '../../../session/meeting/people/people-words.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { useRun } from '../run-context.tsx';
import styles from './attendance.module.css';
import { useRoom } from './room-context.tsx';
import { roomWords } from './room-summary.ts';

/** "14 present, Jonas from 10:40": who was in the room for an item. A press opens the attendance of its day. */
export function RoomFact({ item }: { readonly item: AgendaItem }) {
  const { times, readOnly } = useRun();
  const { attendance, take } = useRoom();
  const open = useOpenMeeting();
  const { meeting, closed } = open.around ?? open;
  const people = useStore(meeting, (state) => state.people);
  const within = timesOfItem(attendance, item);
  const voting = useStore(meeting, ({ meta }) => meta.voting);
  const closing = useStore(closed.store, ({ items }) => items.get(item.id));
  const session = closing?.sessions[0];
  const listed = people.filter(
    (person) => !session || session.participants.includes(person.id) || (voting && mayVote(person, voting)),
  );
  const attended = attendedIn(attendanceInside(attendance, session?.outside ?? []), listed, within);
  const [first] = within;
  if (!attended || !first || (closing && !session)) return null;
  const shared = (name: string) =>
    people.filter((other) => firstName(other.name) === firstName(name)).length > 1;
  const words = roomWords(
    attended,
    within,
    (at) => times.time(at),
    (name) => (shared(name) ? name : firstName(name)),
  );
  return (
    <li>
      <Users size={16} aria-hidden />
      {readOnly ? (
        words
      ) : (
        <Button variant="quiet" className={styles.fact} onPress={() => take(first.from)}>
          {words}
        </Button>
      )}
    </li>
  );
}
