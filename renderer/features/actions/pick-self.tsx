import type { ReactNode } from 'react';
import type { KnownPeople } from '../../../shared/domain/people/known-people.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { ComboBox } from '../../ui/controls/combo-box.tsx';

/** Lets somebody whom no meeting knows by their name say which of its people they are. */
export function PickSelf(props: {
  readonly people: KnownPeople;
  readonly sayWho: (name: string) => void;
}): ReactNode {
  const { names } = props.people;
  return (
    <ComboBox
      label={t('common.you')}
      hideLabel
      placeholder={t('actions.findYourName')}
      items={[...names].map(([id, label]) => ({ id, label }))}
      value={null}
      onChange={(key) => key !== null && props.sayWho(names.get(key) ?? '')}
    />
  );
}
