// The dialogs a row can open: move to a place, cancel with a reason, add slots, and the details that have no column. One
// of each for the whole table, not one a row.

import { memo, useState } from 'react';
import { editItem } from '../../../../../shared/doc/commands/items.ts';
import type { ItemId } from '../../../../../shared/domain/ids.ts';
import type { AgendaItem, ItemKind } from '../../../../../shared/domain/meeting.ts';
import { findItem } from '../../../../../shared/domain/plan/find-item.ts';
import { shownTitle } from '../../../../../shared/i18n/display-names.ts';
import { t } from '../../../../../shared/i18n/translate.ts';
import { useMeeting } from '../../../../session/meeting/meeting-context.tsx';
import { Form } from '../../../../ui/controls/form.tsx';
import { Select } from '../../../../ui/controls/select.tsx';
import { TextField } from '../../../../ui/controls/text-field.tsx';
import { Dialog } from '../../../../ui/overlays/dialog.tsx';
import { changedFields } from '../../logic/changed-fields.ts';
import { KIND_NAMES } from '../../logic/kind-names.ts';
import { usePlan } from '../../plan-context.tsx';
import { ReasonForm } from '../../reason-form.tsx';
import type { ItemDialogKind } from '../day-acts.tsx';
import { useDayActs } from '../day-acts.tsx';
import { useItemActs } from '../use-item-acts.ts';
import { PlaceForm } from './place-form.tsx';
import { RoundForm } from './round-form.tsx';
import { ShiftForm } from './shift-form.tsx';

/** Memoised: moves in the table draw none of it. */
export const ItemDialogs = memo(function ItemDialogs(props: {
  readonly open: { readonly kind: ItemDialogKind; readonly items: readonly ItemId[] } | null;
  readonly onClose: () => void;
}) {
  const { open, onClose } = props;
  const acts = useItemActs();
  // What a peer deletes while the question is asked is no longer asked about.
  const items = useMeeting((meeting) =>
    (open?.items ?? []).flatMap((id) => findItem(meeting.days, id)?.item ?? []),
  );
  const [item] = items;
  const ids = items.map(({ id }) => id);

  return (
    <Dialog
      title={
        open && item ? t(`plan.dialog.${open.kind}`, { count: ids.length, title: shownTitle(item) }) : ''
      }
      size="sm"
      isOpen={open !== null && item !== undefined}
      onClose={onClose}
    >
      {open?.kind === 'move' && <MoveForm items={ids} onDone={onClose} />}
      {open?.kind === 'shift' && <ShiftForm items={ids} onDone={onClose} />}
      {open?.kind === 'cancel' && (
        <ReasonForm
          description={t('plan.cancel.hint')}
          verb={t('plan.cancel.submit', { count: ids.length })}
          onReason={(reason) => {
            acts.cancel(ids, reason);
            onClose();
          }}
        />
      )}
      {(open?.kind === 'list' || open?.kind === 'people') && item && (
        <RoundForm item={item} from={open.kind} onDone={onClose} />
      )}
      {open?.kind === 'details' && item && <DetailsForm item={item} onDone={onClose} />}
    </Dialog>
  );
});

interface FormProps {
  readonly item: AgendaItem;
  readonly onDone: () => void;
}

const KINDS = Object.keys(KIND_NAMES) as ItemKind[];

function DetailsForm({ item, onDone }: FormProps) {
  const { doc } = usePlan();
  const [opened] = useState({
    kind: item.kind,
    title: item.title,
    presenterNote: item.presenterNote,
    tickets: item.tickets.join(' '),
  });
  const [fields, setFields] = useState(opened);
  const set = (patch: Partial<typeof fields>) => setFields({ ...fields, ...patch });
  const submit = (): void => {
    const { tickets, ...changed } = changedFields(opened, fields);
    const named = tickets?.split(/[\s,]+/).map((ticket) => ticket.replace(/^#/, ''));
    editItem(doc, item.id, {
      ...changed,
      ...(named && { tickets: named.filter((ticket) => ticket !== '') }),
    });
    onDone();
  };
  return (
    <Form verb={t('common.done')} onSubmit={submit}>
      <TextField
        label={t('common.title')}
        value={fields.title}
        onChange={(title) => set({ title })}
        autoFocus
      />
      <Select
        label={t('plan.type')}
        items={KINDS.map((id) => ({ id, label: t(KIND_NAMES[id]) }))}
        value={fields.kind}
        onChange={(kind) => set({ kind })}
      />
      <TextField
        label={t('plan.item.presenterNote')}
        value={fields.presenterNote}
        onChange={(presenterNote) => set({ presenterNote })}
        placeholder={t('plan.item.presenterNoteExample')}
      />
      <TextField
        label={t('plan.item.tickets')}
        value={fields.tickets}
        onChange={(tickets) => set({ tickets })}
        placeholder={t('plan.item.ticketsExample')}
      />
    </Form>
  );
}

/** Chooses where items go. */
function MoveForm(props: { readonly items: readonly ItemId[]; readonly onDone: () => void }) {
  const { items, onDone } = props;
  const [first] = items;
  const { moves } = useDayActs();
  const days = useMeeting((meeting) => meeting.days);
  return (
    <PlaceForm
      moving={items}
      startDay={(first && findItem(days, first)?.day.id) ?? days[0]?.id ?? null}
      verb={t('plan.move.submit')}
      onPlace={(place) => {
        onDone();
        moves.moveTo(items, place);
      }}
    />
  );
}
