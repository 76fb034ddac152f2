import { useEffect, useMemo, useState } from 'react';
import { whenSettled } from '../../../../shared/base/disposer.ts';
import { fail, type Result } from '../../../../shared/base/result.ts';
import { type Cue, splitTranscript, transcriptSpans } from '../../../../shared/domain/files/transcript.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { Attachment } from '../../../../shared/domain/meeting.ts';
import { type Message, message } from '../../../../shared/i18n/message.ts';
import { t, translate } from '../../../../shared/i18n/translate.ts';
import { readTranscript } from '../../../../shared/import/read-transcript.ts';
import { useMeeting, useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { useWhereabouts } from '../use-whereabouts.ts';
import { Where } from '../where.tsx';
import { formatOffset } from './offset.ts';
import styles from './transcript.module.css';

/** A whole transcript under the titles of its items, or what was said during one `item`. */
export function TranscriptText({ file, item }: { readonly file: Attachment; readonly item?: ItemId }) {
  const { files } = useOpenMeeting();
  const days = useMeeting((meeting) => meeting.days);
  const run = useMeeting((meeting) => meeting.run);
  const where = useWhereabouts(file);
  const [read, setRead] = useState<Result<readonly Cue[], Message> | null>(null);
  const hash = where.kind === 'here' ? file.sha256 : null;
  useEffect(() => {
    if (hash === null) return;
    const reading = files
      .read(hash)
      .then((blob) => (blob ? readTranscript(blob) : fail(message('attachments.transcript.damaged'))));
    return whenSettled(reading, setRead);
  }, [files, hash]);
  const parts = useMemo(
    () => splitTranscript(read?.ok ? read.value : [], transcriptSpans({ days, run }, file)),
    [read, days, run, file],
  );
  if (!read)
    return hash === null ? (
      <Where file={file} where={where} />
    ) : (
      <p role="status">{t('attachments.transcript.loading')}</p>
    );
  if (!read.ok) return <p role="alert">{translate(read.error)}</p>;
  const shown = parts.filter(({ span }) => !item || !span || span.item === item);
  if (shown.length === 0) return <p className={styles.quiet}>{t('attachments.transcript.nothing')}</p>;
  return shown.map(({ span, cues }) => (
    <div key={span?.from ?? 0} className={styles.part}>
      {span ? (
        !item && <h3>{span.title || t('common.untitledItem')}</h3>
      ) : (
        <p className={styles.quiet}>{t('attachments.transcript.unsplit')}</p>
      )}
      {cues.map(({ start, speaker, text }, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: cues have no identity and no state
        <p key={index} className={styles.cue}>
          <span className={styles.quiet}>{formatOffset(start / 1000)}</span>
          <span dir="auto">
            {speaker && <strong>{speaker}: </strong>}
            {text}
          </span>
        </p>
      ))}
    </div>
  ));
}
