// Who shares without a name is asked for it, and not held up: until then others see "Somebody".

import { useState } from 'react';
import { t } from '../../../../shared/i18n/translate.ts';
import { useServices } from '../../../session/services.tsx';
import { NameField } from '../../../ui/controls/name-field.tsx';
import { useDraft } from '../../../ui/editing/use-draft.ts';

/** Stays until the dialog closes, so that a name can be put right. */
export function NamePart({ onName }: { readonly onName: (name: string) => void }) {
  const { me } = useServices();
  const [isAsked] = useState(me.name === '');
  const [name, setName] = useState('');
  const draft = useDraft({
    value: me.name,
    autosave: true,
    onCommit: (given) => given !== '' && onName(given),
  });
  if (!isAsked) return null;
  return (
    <NameField
      value={name}
      description={
        name.trim() === '' ? t('share.nameHint', { name: t('common.somebody') }) : t('common.yourNameHint')
      }
      onChange={(text) => {
        setName(text);
        draft.type(text);
      }}
      autoFocus
      onBlur={draft.commit}
      onKeyDown={(event) => {
        if (event.key === 'Enter') draft.commit();
      }}
    />
  );
}
