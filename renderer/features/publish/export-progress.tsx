import type { MessageKey } from '../../../shared/i18n/message.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { Button } from '../../ui/controls/button.tsx';
import { Strip } from '../../ui/display/strip.tsx';
import styles from './publish-view.module.css';
import type { Saving } from './use-save.ts';
import type { Stage } from './worker/messages.ts';

/** In order. */
const STAGES: Readonly<Record<Stage | 'start', MessageKey>> = {
  start: 'publish.stage.start',
  engine: 'publish.stage.engine',
  fonts: 'publish.stage.fonts',
  layout: 'publish.stage.layout',
  papers: 'publish.stage.papers',
};

export function ExportProgress(props: { readonly stage: Stage | 'start'; readonly onCancel: () => void }) {
  const steps = Object.keys(STAGES);
  return (
    <div className={styles.progress}>
      <label>
        {t(STAGES[props.stage])}
        <progress max={steps.length + 1} value={steps.indexOf(props.stage) + 1} />
      </label>
      <Button size="sm" onPress={props.onCancel}>
        {t('common.cancel')}
      </Button>
    </div>
  );
}

/** How far a save is, or why it failed. */
export function SaveStatus({ saving }: { readonly saving: Saving }) {
  if (saving.stage !== null) return <ExportProgress stage={saving.stage} onCancel={saving.cancel} />;
  return (
    saving.problem && (
      <Strip tone="over" boxed role="status">
        {saving.problem}
      </Strip>
    )
  );
}
