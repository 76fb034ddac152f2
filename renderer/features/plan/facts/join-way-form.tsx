import { ArrowDown, ArrowUp, Trash2 } from 'lucide-react';
import { useState } from 'react';
import { editJoinWay, moveJoinWay, removeJoinWay } from '../../../../shared/doc/commands/join-ways.ts';
import type { JoinWay, JoinWayKind } from '../../../../shared/domain/meeting.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useMeeting } from '../../../session/meeting/meeting-context.tsx';
import { Button, IconButton } from '../../../ui/controls/button.tsx';
import { Form } from '../../../ui/controls/form.tsx';
import { Select } from '../../../ui/controls/select.tsx';
import { TextField } from '../../../ui/controls/text-field.tsx';
import { changedFields } from '../logic/changed-fields.ts';
import { guessJoinKind } from '../logic/join-kind.ts';
import { usePlan } from '../plan-context.tsx';
import styles from './facts.module.css';

const KINDS: readonly JoinWayKind[] = ['link', 'room', 'phone', 'place', 'other'];

/** One entry in full: kind, name, value, details, its place in the list. */
export function JoinWayForm({ way, onDone }: { readonly way: JoinWay; readonly onDone: () => void }) {
  const { doc, undoable } = usePlan();
  const order = useMeeting((meeting) => meeting.logistics.map(({ id }) => id));
  const [opened] = useState({
    kind: way.kind,
    label: way.label,
    value: way.value,
    details: way.details,
  });
  const [fields, setFields] = useState(opened);
  // The kind of a new entry follows what is typed, until somebody chooses it.
  const [chosen, setChosen] = useState(way.value !== '');
  const at = order.indexOf(way.id);
  const submit = (): void => {
    editJoinWay(doc, way.id, changedFields(opened, fields));
    onDone();
  };
  return (
    <Form className={styles.form} onSubmit={submit}>
      <Select
        label={t('plan.type')}
        items={KINDS.map((id) => ({ id, label: t(`plan.join.kind.${id}`) }))}
        value={fields.kind === 'slides' ? 'other' : fields.kind}
        onChange={(kind) => {
          setChosen(true);
          setFields({ ...fields, kind });
        }}
      />
      <TextField
        label={t(`plan.join.value.${fields.kind}`)}
        value={fields.value}
        onChange={(value) => {
          const kind = (!chosen && guessJoinKind(value)) || fields.kind;
          setFields({ ...fields, kind, value });
        }}
        placeholder={fields.kind === 'other' ? '' : t(`plan.join.example.${fields.kind}`)}
        autoFocus
      />
      <TextField
        label={t('common.name')}
        value={fields.label}
        onChange={(label) => setFields({ ...fields, label })}
        placeholder={t(`plan.join.kind.${fields.kind}`)}
      />
      <TextField
        label={t('plan.join.details')}
        value={fields.details}
        onChange={(details) => setFields({ ...fields, details })}
        placeholder={t('plan.join.detailsExample')}
      />
      <div className={styles.formFoot}>
        <Button type="submit" variant="primary">
          {t('common.done')}
        </Button>
        <span className={styles.grow} />
        <IconButton
          label={t('common.moveUp')}
          icon={<ArrowUp />}
          isDisabled={at <= 0}
          onPress={() => moveJoinWay(doc, way.id, at - 1)}
        />
        <IconButton
          label={t('common.moveDown')}
          icon={<ArrowDown />}
          isDisabled={at === order.length - 1}
          onPress={() => moveJoinWay(doc, way.id, at + 1)}
        />
        <IconButton
          label={t('common.remove')}
          icon={<Trash2 />}
          onPress={() => {
            onDone();
            undoable(t('plan.removed', { name: way.label || t(`plan.join.kind.${way.kind}`) }), () =>
              removeJoinWay(doc, way.id),
            );
          }}
        />
      </div>
    </Form>
  );
}
