// The licence texts of Quorum and of all that it includes, from the file that the build puts beside the page.

import { type ReactNode, useState } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import { Button } from '../../ui/controls/button.tsx';
import { Dialog } from '../../ui/overlays/dialog.tsx';
import { Row } from './settings-rows.tsx';
import styles from './settings-view.module.css';

export function LicensesRow(): ReactNode {
  const [phase, setPhase] = useState<'closed' | 'loading' | 'open' | 'failed'>('closed');
  const [text, setText] = useState('');
  const show = async (): Promise<void> => {
    setPhase('loading');
    const response = await fetch('THIRD-PARTY-LICENSES.txt');
    if (!response.ok) return setPhase('failed');
    setText(await response.text());
    setPhase('open');
  };
  const title = t('settings.about.licenses');
  return (
    <Row
      label={title}
      hint={phase === 'failed' && <span role="alert">{t('settings.about.licensesFailed')}</span>}
    >
      <Button isPending={phase === 'loading'} onPress={() => void show().catch(() => setPhase('failed'))}>
        {t('settings.about.showLicenses')}
      </Button>
      <Dialog title={title} size="lg" isOpen={phase === 'open'} onClose={() => setPhase('closed')}>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: lets the keyboard scroll the text */}
        <article lang="en" aria-label={title} tabIndex={0} className={styles.licenses}>
          {text}
        </article>
      </Dialog>
    </Row>
  );
}
