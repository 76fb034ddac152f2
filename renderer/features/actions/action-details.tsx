// One action item beside the table: who, when and state, the tickets it speaks of, and how it went so far.

import { ArrowRight, X } from 'lucide-react';
import { formatDate } from '../../../shared/domain/calendar/display.ts';
import type { ActionStatus } from '../../../shared/text/rich-text.ts';
import { STATUS_WORDS } from '../../editor/nodes/action-words.ts';
import { IconButton } from '../../ui/button.tsx';
import { Chip } from '../../ui/chip.tsx';
import { InlineText } from '../../ui/inline-text.tsx';
import styles from './action-details.module.css';
import { type ActionEntry, itemWords, meetingTitle } from './action-entry.ts';
import { DueCell } from './due-cell.tsx';
import { PeopleCell } from './people-cell.tsx';
import { Progress } from './progress.tsx';
import { useRegister } from './register-context.ts';
import { SameAction } from './same-action.tsx';
import { StatusCell } from './status-cell.tsx';
import { Tickets } from './tickets.tsx';

export function ActionDetails({
  entry,
  onClose,
}: {
  readonly entry: ActionEntry;
  readonly onClose: () => void;
}) {
  const { edit, readOnly, isReport, lineHref } = useRegister(entry);
  const { of, item, status, deferredTo, carriedFrom } = entry;
  return (
    <aside
      className={styles.details}
      aria-label={`Action item ${entry.number}`}
      onKeyDown={(event) => event.key === 'Escape' && onClose()}
    >
      <div className={styles.head}>
        <Chip tone="accent">Action item {entry.number}</Chip>
        <IconButton size="sm" label="Close details" shortcut="Esc" icon={<X size={14} />} onPress={onClose} />
      </div>
      <h2>{entry.text || 'Without words'}</h2>
      <dl className={styles.facts}>
        <dt>Assigned to</dt>
        <dd>
          <PeopleCell entry={entry} />
        </dd>
        <dt>Due</dt>
        <dd>
          <DueCell entry={entry} />
        </dd>
        <dt>State</dt>
        <dd>
          <StatusCell entry={entry} />
        </dd>
        {status === 'deferred' && (
          <>
            <dt>Deferred to</dt>
            <dd>
              <InlineText
                label="Deferred to"
                placeholder="Which meeting"
                value={deferredTo ?? ''}
                readOnly={readOnly}
                onCommit={(text) =>
                  edit(
                    [{ entry, patch: { deferredTo: text || null } }],
                    `Deferred to ${text || 'no meeting'}`,
                  )
                }
              />
            </dd>
          </>
        )}
        {isReport && (
          <>
            <dt>Meeting</dt>
            <dd>{meetingTitle(of)}</dd>
          </>
        )}
        <dt>From</dt>
        <dd>
          {itemWords(entry)}, {formatDate(entry.day, 'long')}
        </dd>
        {carriedFrom !== null && (
          <>
            <dt>Carried from</dt>
            <dd>{carriedFrom}</dd>
          </>
        )}
      </dl>
      <a href={lineHref(of.meeting, item, entry.id)} className={styles.go}>
        Go to the minutes <ArrowRight size={14} />
      </a>
      {(carriedFrom !== null || status === 'deferred') && <SameAction entry={entry} />}
      <Tickets entry={entry} />
      <Progress key={`${entry.key} ${status}`} entry={entry} question={questionOf(status, entry)} />
    </aside>
  );
}

/** A state that wants a reason asks for it, until one is noted. */
function questionOf(status: ActionStatus, { progress }: ActionEntry): string {
  if (status !== 'deferred' && status !== 'cancelled') return '';
  const word = STATUS_WORDS[status];
  return progress.some(({ text }) => text.startsWith(`${word}: `)) ? '' : word;
}
