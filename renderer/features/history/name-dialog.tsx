import { useState } from 'react';
import { errorText, t } from '../../../shared/i18n/translate.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { Form } from '../../ui/controls/form.tsx';
import { TextField } from '../../ui/controls/text-field.tsx';
import { Dialog } from '../../ui/overlays/dialog.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';

/** Keeps the meeting as it is now under a name, for as long as the meeting is here. */
export function NameDialog({ onClose }: { readonly onClose: () => void }) {
  const { versions } = useOpenMeeting();
  const { show } = useToasts();
  const [name, setName] = useState('');
  const [error, setError] = useState('');
  const [busy, setBusy] = useState(false);
  const keep = async () => {
    const words = name.trim();
    if (words === '') {
      setError(t('history.save.nameMissing'));
      return;
    }
    setBusy(true);
    try {
      await versions.keep('named', words);
      show({ text: t('history.save.done', { name: words }), tone: 'ok' });
      onClose();
    } catch (failure) {
      setBusy(false);
      setError(errorText(failure));
    }
  };
  return (
    <Dialog
      title={t('history.save.title')}
      onClose={onClose}
      size="sm"
      footer={
        <Button variant="primary" type="submit" form="name-version" isDisabled={busy}>
          {busy ? t('history.save.busy') : t('common.save')}
        </Button>
      }
    >
      <Form id="name-version" onSubmit={!busy && keep}>
        <TextField
          label={t('common.name')}
          autoFocus
          maxLength={120}
          value={name}
          onChange={(text) => {
            setName(text);
            setError('');
          }}
          placeholder={t('history.save.example')}
          description={t('history.save.hint')}
          error={error}
        />
      </Form>
    </Dialog>
  );
}
