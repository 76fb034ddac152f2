// Asks before the owner changes who has access, and shows how far the key rotation has come.

import { type ReactNode, useState } from 'react';
import { shownName } from '../../../../shared/i18n/display-names.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useSync } from '../../../session/meeting/meeting-context.tsx';
import type { AccessChange, Member } from '../../../session/sync-types.ts';
import { Checkbox } from '../../../ui/controls/checkbox.tsx';
import { RadioGroup } from '../../../ui/controls/radio-group.tsx';
import { useToasts } from '../../../ui/overlays/toast.tsx';
import type { PersonWithAccess } from './people-with-access.ts';
import { Question } from './question.tsx';

export interface AccessAsk {
  readonly to: 'remove' | 'edit' | 'view' | 'owner';
  readonly person: PersonWithAccess;
}

interface QuestionProps {
  readonly scope: 'series' | 'meeting';
  readonly isUnfinished: boolean;
  readonly onClose: () => void;
}

export function ResetQuestion({ scope, ...rest }: QuestionProps): ReactNode {
  const sync = useSync();
  const { show } = useToasts();
  return (
    <Question
      {...rest}
      title={t('share.reset.title')}
      act={t('share.reset.confirm')}
      run={async (onProgress) => {
        await sync.changeAccess({}, onProgress);
        show({ text: t('share.reset.done'), tone: 'ok' });
        rest.onClose();
      }}
    >
      <p>{t('share.reset.effect', { scope })}</p>
      <p>{t('share.reset.others')}</p>
    </Question>
  );
}

function changeOf(to: AccessAsk['to'], chosen: readonly Member[]): AccessChange {
  if (to === 'owner') return chosen[0] ? { owner: chosen[0] } : {};
  return { roles: Object.fromEntries(chosen.map(({ key }) => [key, to === 'remove' ? null : to])) };
}

export function AccessQuestion({ to, person, scope, ...rest }: AccessAsk & QuestionProps): ReactNode {
  const sync = useSync();
  const { show } = useToasts();
  const { devices } = person;
  const [chosen, setChosen] = useState(to === 'owner' ? devices.slice(0, 1) : devices);
  const name = shownName(person.name);
  const labelOf = (device: Member): string =>
    t('share.members.device', {
      number: devices.indexOf(device) + 1,
      name: shownName(device.name),
      role: t(`share.role.${device.role}`),
    });
  const isWhole = to === 'owner' || chosen.length === devices.length;
  return (
    <Question
      {...rest}
      title={t(`share.change.${to}.title`, { name })}
      act={t(
        to === 'remove'
          ? 'common.remove'
          : to === 'owner'
            ? 'share.change.owner.confirm'
            : 'share.change.confirm',
      )}
      isDisabled={chosen.length === 0}
      run={async (onProgress) => {
        await sync.changeAccess(changeOf(to, chosen), onProgress);
        show({ text: isWhole ? t(`share.change.${to}.done`, { name }) : t('share.change.done'), tone: 'ok' });
        rest.onClose();
      }}
    >
      <p>{t(`share.change.${to}.effect`, { name, scope })}</p>
      {devices.length > 1 && to === 'owner' && (
        <RadioGroup
          label={t('share.change.owner.device')}
          options={devices.map((device) => ({ id: device.key, label: labelOf(device) }))}
          value={chosen[0]?.key ?? ''}
          onChange={(key) => setChosen(devices.filter((device) => device.key === key))}
        />
      )}
      {devices.length > 1 &&
        to !== 'owner' &&
        devices.map((device) => (
          <Checkbox
            key={device.key}
            label={labelOf(device)}
            checked={chosen.includes(device)}
            onChange={(isOn) =>
              setChosen(devices.filter((each) => (each === device ? isOn : chosen.includes(each))))
            }
          />
        ))}
      <p>{t('share.reset.effect', { scope })}</p>
      <p>{t('share.change.others')}</p>
    </Question>
  );
}
