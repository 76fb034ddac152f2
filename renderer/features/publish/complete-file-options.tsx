import { errorText, t } from '../../../shared/i18n/translate.ts';
import type { CompleteFormat } from '../../../shared/publish/export-formats.ts';
import { useReadOnly } from '../../session/meeting/meeting-context.tsx';
import { useServices } from '../../session/services.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { Switch } from '../../ui/controls/switch.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';
import styles from './publish-view.module.css';

/** For the formats that are never redacted. */
export function CompleteFileOptions(props: {
  readonly format: CompleteFormat;
  readonly omitDeleted: boolean;
  readonly onOmitDeleted: (omit: boolean) => void;
}) {
  const { host } = useServices();
  const readOnly = useReadOnly();
  const { show } = useToasts();
  const saveSchema = async (): Promise<void> => {
    const { meetingJsonSchema } = await import('../../../shared/import/formats/quorum/json-schema.ts');
    const bytes = new TextEncoder().encode(meetingJsonSchema());
    await host.saveFile({ name: 'quorum-meeting.schema.json', type: 'application/json', bytes });
  };
  return (
    <div className={styles.meaning}>
      {!readOnly && (
        <Switch
          label={t('publish.option.deleted')}
          description={t(props.omitDeleted ? 'publish.option.deletedOff' : 'publish.option.deletedOn')}
          checked={!props.omitDeleted}
          onChange={(on) => props.onOmitDeleted(!on)}
        />
      )}
      {props.format === 'json' && (
        <Button
          size="sm"
          onPress={() =>
            void saveSchema().catch((error: Error) => show({ text: errorText(error), tone: 'warn' }))
          }
        >
          {t('publish.saveSchema')}
        </Button>
      )}
    </div>
  );
}
