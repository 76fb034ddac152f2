import type { Attachment } from '../../../shared/domain/meeting.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { Meter } from '../../ui/display/meter.tsx';
import styles from './attachments.module.css';
import { type Whereabouts, whereWords } from './file-words.ts';
import { useAttach } from './use-attach.ts';

/** Where the bytes are, in words, and the way to get them here. */
export function Where({ file, where }: { readonly file: Attachment; readonly where: Whereabouts }) {
  const { files } = useOpenMeeting();
  const attach = useAttach();
  const { sha256, name } = file;
  const words = whereWords(where);
  if (words === '' || sha256 === null) return words && <span className={styles.where}>{words}</span>;
  return (
    <span className={styles.where}>
      {words}
      {where.kind === 'coming' && (
        <>
          <Meter
            label={t('attachments.download.progress', { name })}
            value={where.fetched}
            max={where.size}
            valueText={words}
            className={styles.progress}
          />
          <Button
            size="sm"
            variant="quiet"
            aria-label={t('attachments.download.stopNamed', { name })}
            onPress={() => files.cancel(sha256)}
          >
            {t('attachments.download.stop')}
          </Button>
        </>
      )}
      {where.kind === 'elsewhere' && where.isLost && (
        <Button size="sm" onPress={() => void attach.again()}>
          {t('attachments.lost.attach')}
        </Button>
      )}
      {where.kind === 'elsewhere' && !where.isLost && (
        <Button
          size="sm"
          aria-label={
            where.problem === ''
              ? t('attachments.download.start', { name })
              : t('attachments.download.retry', { name })
          }
          onPress={() => files.fetch(sha256)}
        >
          {where.problem === '' ? t('common.download') : t('common.tryAgain')}
        </Button>
      )}
    </span>
  );
}
