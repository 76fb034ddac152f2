import { type ReactNode, useState } from 'react';
import { makeRound } from '../../../../../shared/doc/commands/make-round.ts';
import type { AgendaItem } from '../../../../../shared/domain/meeting.ts';
import { parseEstimate } from '../../../../../shared/domain/plan/estimate.ts';
import { MINUTE } from '../../../../../shared/domain/time.ts';
import { t } from '../../../../../shared/i18n/translate.ts';
import {
  hasDispute,
  type SlotChoice,
  slotsForPeople,
  slotsOfLists,
} from '../../../../session/meeting/agenda/round-slots.ts';
import { Checkbox } from '../../../../ui/controls/checkbox.tsx';
import { Form } from '../../../../ui/controls/form.tsx';
import { TextField } from '../../../../ui/controls/text-field.tsx';
import { usePlan } from '../../plan-context.tsx';
import styles from '../../plan-view.module.css';

/** Asks which bullets or people get a slot, and for how long. */
export function RoundForm(props: {
  readonly item: AgendaItem;
  readonly from: 'list' | 'people';
  readonly onDone: () => void;
}): ReactNode {
  const { item, from, onDone } = props;
  const { doc, read, undoable } = usePlan();
  const readChoices = (): SlotChoice[] =>
    from === 'list' ? slotsOfLists(doc, item.id, read().people) : slotsForPeople(item, read().people);
  const [choices] = useState(readChoices);
  const [keys, setKeys] = useState(() =>
    choices.filter(({ isSuggested }) => isSuggested).map(({ key }) => key),
  );
  const [typed, setTyped] = useState<string | null>(null);
  const [isDisputed, setDisputed] = useState(() => from === 'list' && hasDispute(doc, item.id));
  const length = typed ?? evenShare(item, keys.length);
  const isInvalid = length.trim() !== '' && !parseEstimate(length);
  if (isDisputed) return <p role="alert">{t('plan.slots.disputed')}</p>;
  const submit = (): void => {
    // Others may have written since the dialog opened.
    if (from === 'list' && hasDispute(doc, item.id)) {
      setDisputed(true);
      return;
    }
    const slots = readChoices()
      .filter(({ key }) => keys.includes(key))
      .map((slot) => ({ ...slot, duration: slot.duration || length.trim() }));
    undoable(t('plan.slots.added', { count: slots.length }), () => makeRound(doc, item.id, slots));
    onDone();
  };
  return (
    <Form
      verb={t('plan.slots.add', { count: keys.length })}
      onSubmit={keys.length > 0 && !isInvalid && submit}
    >
      <fieldset className={styles.choices}>
        <legend className={styles.quiet}>{t(`plan.slots.hint.${from}`)}</legend>
        {choices.map(({ key, label }) => (
          <Checkbox
            key={key}
            label={label}
            checked={keys.includes(key)}
            onChange={(checked) => setKeys(checked ? [...keys, key] : keys.filter((other) => other !== key))}
          />
        ))}
      </fieldset>
      <TextField
        label={t('plan.slots.length')}
        value={length}
        onChange={setTyped}
        error={isInvalid ? t('plan.duration.invalid', { text: length }) : undefined}
        autoFocus
      />
    </Form>
  );
}

/** The item's minutes shared out; '' where it has no length, or slots already. */
function evenShare({ duration, slots }: AgendaItem, count: number): string {
  const share = Math.floor((parseEstimate(duration)?.low ?? 0) / MINUTE / count);
  return slots.length === 0 && count > 0 && share > 0 ? String(share) : '';
}
