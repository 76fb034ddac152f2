import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import type { CompleteFormat } from '../../../shared/publish/export-formats.ts';
import { countConfidential } from '../../../shared/publish/without-confidential.ts';
import { useServices } from '../../session/services.tsx';
import { Button } from '../../ui/button.tsx';
import { useToasts } from '../../ui/toast.tsx';
import styles from './publish-view.module.css';

/** In place of the options, for the formats that are never redacted. */
export function CompleteFileNote(props: { readonly format: CompleteFormat; readonly record: MeetingRecord }) {
  const { host } = useServices();
  const { show } = useToasts();
  const saveSchema = async (): Promise<void> => {
    const { meetingJsonSchema } = await import('../../../shared/import/formats/quorum/json-schema.ts');
    const bytes = new TextEncoder().encode(meetingJsonSchema());
    await host.saveFile({ name: 'quorum-meeting.schema.json', type: 'application/json', bytes });
  };
  return (
    <div className={styles.meaning}>
      <p className={styles.whole}>
        This file always holds the whole meeting, including{' '}
        {countConfidential(props.record) > 0 && 'confidential items, '}
        dial-in details and e-mail addresses.
        {props.format === 'quorum' &&
          ' It also holds attachments and deleted items, and merges when opened in Quorum.'}
      </p>
      {props.format === 'json' && (
        <Button
          size="sm"
          onPress={() =>
            void saveSchema().catch((error: Error) => show({ text: error.message, tone: 'warn' }))
          }
        >
          Get the JSON Schema
        </Button>
      )}
    </div>
  );
}
