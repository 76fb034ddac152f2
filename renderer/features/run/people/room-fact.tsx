import { Users } from 'lucide-react';
import { attendedIn } from '../../../../shared/domain/attendance/attended.ts';
import { timesOfItem } from '../../../../shared/domain/attendance/room-words.ts';
import type { AgendaItem } from '../../../../shared/domain/meeting.ts';
import { firstName } from '../../../session/meeting/people/people-words.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { useRun } from '../run-context.tsx';
import { usePeople } from '../use-names.ts';
import styles from './attendance.module.css';
import { useRoom } from './room-context.tsx';
import { roomWords } from './room-summary.ts';

/** "14 present, Jonas from 10:40": who was in the room for an item. A press opens the attendance of its day. */
export function RoomFact({ item }: { readonly item: AgendaItem }) {
  const { times, readOnly } = useRun();
  const { attendance, take } = useRoom();
  const people = usePeople();
  const within = timesOfItem(attendance, item);
  const attended = attendedIn(attendance, people, within);
  const [first] = within;
  if (!attended || !first) return null;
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
