// Proposals out of the clipboard: the list beside what it means, and one press that adds it.

import { useDeferredValue, useMemo, useState } from 'react';
import { addProposals } from '../../../../shared/doc/commands/add-proposals.ts';
import type { RecordProposal } from '../../../../shared/domain/meeting.ts';
import { namesOf, type PeopleById } from '../../../../shared/domain/people/person-search.ts';
import { plainText } from '../../../../shared/domain/registers/registers.ts';
import type { MessageKey } from '../../../../shared/i18n/message.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import type { PasteProblem } from '../../../../shared/import/paste/paste-text.ts';
import type { Copied } from '../../../session/meeting/agenda/copied.ts';
import { useMeeting } from '../../../session/meeting/meeting-context.tsx';
import { Chip } from '../../../ui/display/chip.tsx';
import { Dialog } from '../../../ui/overlays/dialog.tsx';
import { clipboardText } from '../paste/clipboard-text.ts';
import styles from '../paste/paste.module.css';
import { PasteForm } from '../paste/paste-form.tsx';
import { PasteFindings } from '../paste/paste-preview.tsx';
import { readProposalPaste } from '../paste/read-paste.ts';
import { usePlan, usePlanPeople } from '../plan-context.tsx';

export interface PasteProposalsProps {
  readonly copied: Copied;
  readonly onClose: () => void;
  readonly onAdded: () => void;
}

export function PasteProposals(props: PasteProposalsProps) {
  return (
    <Dialog title={t('proposals.paste.title')} size="xl" onClose={props.onClose}>
      <ProposalsForm {...props} />
    </Dialog>
  );
}

const PROBLEMS: Readonly<Record<PasteProblem, MessageKey>> = {
  empty: 'proposals.paste.empty',
  'too-long': 'proposals.paste.tooLong',
};

function ProposalsForm({ copied, onAdded }: PasteProposalsProps) {
  const { doc, newId, undoable } = usePlan();
  const { list } = usePlanPeople();
  const days = useMeeting((meeting) => meeting.days);
  const [text, setText] = useState(() => clipboardText(copied));
  const [aliases, setAliases] = useState<ReadonlyMap<string, string>>(new Map());
  const pasted = useDeferredValue(text ?? '');
  const result = useMemo(() => {
    const items = days.flatMap(({ blocks }) => blocks.flatMap((block) => block.items));
    return readProposalPaste(pasted, { newId, people: list, aliases, items });
  }, [pasted, newId, list, aliases, days]);
  const found = result.ok ? result.value : null;
  const people = useMemo(
    () => new Map([...list, ...(found?.people ?? [])].map((person) => [person.id, person])),
    [list, found],
  );
  const count = found?.proposals.length ?? 0;

  const add = () => {
    if (!found) return;
    undoable(t('proposals.paste.added', { count }), () => addProposals(doc, found).length > 0);
    onAdded();
  };
  return (
    <PasteForm
      label={t('proposals.paste.text')}
      hint={t('proposals.paste.example')}
      text={text}
      onText={setText}
      about={t('proposals.paste.hint')}
      problems={PROBLEMS}
      problem={result.ok ? null : result.error}
      verb={t('proposals.paste.submit', { count })}
      onAdd={found ? add : null}
    >
      {found && (
        <>
          <Preview proposals={found.proposals} people={people} />
          <PasteFindings
            people={found.people}
            findings={found.findings}
            onMeant={(written, person) => setAliases(new Map(aliases).set(written, person))}
          />
        </>
      )}
    </PasteForm>
  );
}

function Preview(props: { readonly proposals: readonly RecordProposal[]; readonly people: PeopleById }) {
  return (
    <table className={styles.table}>
      <thead>
        <tr>
          <th>{t('proposals.estimate.label')}</th>
          <th>{t('common.title')}</th>
          <th>{t('proposals.requestedBy')}</th>
        </tr>
      </thead>
      <tbody>
        {props.proposals.map(({ id, title, estimate, requestedBy, requestNote, state, notes }) => (
          <tr key={id}>
            <td className={styles.figures}>{estimate}</td>
            <td dir="auto" className={styles.topic}>
              {title}
              {state !== 'open' && <Chip>{t(`proposals.state.${state}`)}</Chip>}
              <p className={styles.notes}>{plainText(notes.content)}</p>
            </td>
            <td>{[...namesOf(requestedBy, props.people), requestNote].filter(Boolean).join(', ')}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
