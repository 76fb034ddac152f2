// The tickets that an action item speaks of. Title and status can also be noted by hand, as a dated progress
// note of the action, so that the minutes say it. The desktop app can look up what one is called.

import { ExternalLink } from 'lucide-react';
import { useId, useState } from 'react';
import { formatDate } from '../../../../shared/domain/calendar/display.ts';
import { type Ticket, ticketNote, ticketsOf } from '../../../../shared/domain/registers/tickets.ts';
import { errorText, t } from '../../../../shared/i18n/translate.ts';
import { useServices } from '../../../session/services.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { Form } from '../../../ui/controls/form.tsx';
import { TextField } from '../../../ui/controls/text-field.tsx';
import { Chip } from '../../../ui/display/chip.tsx';
import { Popover } from '../../../ui/overlays/popover.tsx';
import type { ActionEntry } from '../model/action-entry.ts';
import { useRegister } from '../register-context.ts';
import styles from './action-details.module.css';
import { useTicketsOf } from './task-tickets.tsx';

export function Tickets({ entry }: { readonly entry: ActionEntry }) {
  const { addressOf } = useRegister();
  const title = useId();
  const tickets = ticketsOf(entry, addressOf, useTicketsOf(entry.of));
  if (tickets.length === 0) return null;
  return (
    <section aria-labelledby={title} className={styles.part}>
      <h3 id={title}>{t('actions.ticket.heading')}</h3>
      <ul className={styles.tickets}>
        {tickets.map((ticket) => (
          <TicketLine key={ticket.name} ticket={ticket} entry={entry} />
        ))}
      </ul>
    </section>
  );
}

function TicketLine({ ticket, entry }: { readonly ticket: Ticket; readonly entry: ActionEntry }) {
  const { edit, readOnly, today, people, me } = useRegister(entry);
  const { name, href, asOf } = ticket;
  return (
    <li>
      {href === null ? (
        <b>{name}</b>
      ) : (
        <a href={href} target="_blank" rel="noopener noreferrer">
          {name} <ExternalLink size={12} />
        </a>
      )}{' '}
      {ticket.title} {ticket.state && <Chip>{ticket.state}</Chip>}
      {asOf !== null && (
        <span className={styles.when}>{t('actions.ticket.asOf', { date: formatDate(asOf, 'long') })}</span>
      )}
      {!readOnly && (
        <Popover
          label={t('actions.ticket.form', { name })}
          trigger={
            <Button variant="quiet" size="sm" className={styles.note}>
              {ticket.title || ticket.state ? t('actions.ticket.update') : t('actions.ticket.add')}
            </Button>
          }
        >
          {(close) => (
            <TicketForm
              ticket={ticket}
              onDone={(title, state) => {
                const by = people.idIn(entry.of, me);
                const note = { date: today, by, text: ticketNote(ticket, title, state) };
                edit([{ entry, note }], t('actions.noteAdded', { text: note.text }));
                close();
              }}
            />
          )}
        </Popover>
      )}
    </li>
  );
}

function TicketForm(props: {
  readonly ticket: Ticket;
  readonly onDone: (title: string, state: string) => void;
}) {
  const [title, setTitle] = useState(props.ticket.title);
  const [state, setState] = useState(props.ticket.state);
  const [problem, setProblem] = useState('');
  const [isBusy, setBusy] = useState(false);
  const { readTitle } = useServices().host;
  const { href } = props.ticket;
  const isEmpty = title.trim() === '' && state.trim() === '';
  const lookUp = () => {
    if (!readTitle || href === null) return;
    setBusy(true);
    setProblem('');
    readTitle(href)
      .then(setTitle, (error: Error) => setProblem(errorText(error)))
      .finally(() => setBusy(false));
  };
  return (
    <Form className={styles.form} onSubmit={!isEmpty && (() => props.onDone(title, state))}>
      <TextField label={t('common.title')} autoFocus value={title} error={problem} onChange={setTitle} />
      {readTitle && href !== null && (
        <Button variant="quiet" size="sm" isDisabled={isBusy} onPress={lookUp}>
          {isBusy ? t('actions.ticket.lookingUp') : t('actions.ticket.lookUp')}
        </Button>
      )}
      <TextField
        label={t('actions.status')}
        placeholder={t('actions.ticket.statusExample')}
        value={state}
        onChange={setState}
      />
      <Button type="submit" isDisabled={isEmpty}>
        {t('common.save')}
      </Button>
    </Form>
  );
}
