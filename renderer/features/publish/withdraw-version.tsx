import { type ReactNode, useState } from 'react';
import { withdrawVersion } from '../../../shared/doc/commands/publish.ts';
import { t } from '../../../shared/i18n/translate.ts';
import type { Published } from '../../../shared/publish/published.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { Dialog } from '../../ui/overlays/dialog.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';

/** The button that withdraws the latest published version, after a confirmation. */
export function WithdrawVersion({ published }: { readonly published: Published }): ReactNode {
  const { doc } = useOpenMeeting();
  const { show } = useToasts();
  // The version that the user saw, even if another arrives meanwhile.
  const [asked, setAsked] = useState<Published | null>(null);
  const withdraw = ({ name: version, publication }: Published): void => {
    const isDone = withdrawVersion(doc, publication.id);
    show({
      text: t(isDone ? 'publish.withdraw.done' : 'publish.withdraw.refused', { version }),
      subject: 'meeting',
    });
    setAsked(null);
  };
  return (
    <>
      <Button size="sm" variant="quiet" onPress={() => setAsked(published)}>
        {t('publish.withdraw.open', { version: published.name })}
      </Button>
      {asked && (
        <Dialog
          title={t('publish.withdraw.title', { version: asked.name })}
          role="alertdialog"
          size="sm"
          onClose={() => setAsked(null)}
          action={{ label: t('publish.withdraw.button'), variant: 'danger', onPress: () => withdraw(asked) }}
        >
          <p>{t('publish.withdraw.effect')}</p>
        </Dialog>
      )}
    </>
  );
}
