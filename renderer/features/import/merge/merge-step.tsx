// Comes before the import review. A Quorum file of a meeting that is already here is merged into it; if it cannot be,
// the user decides.

import { type ReactNode, useEffect, useState } from 'react';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { errorText, t } from '../../../../shared/i18n/translate.ts';
import type { OpenedFile } from '../../../../shared/import/open-file.ts';
import { findExisting, mergeHistory } from '../../../session/library/file-sync/merge-bundle.ts';
import { type Services, useServices } from '../../../session/services.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { ImportPage } from '../import-page.tsx';
import page from '../import-view.module.css';
import { keepAttachments } from '../make-meeting.ts';
import styles from './merge-step.module.css';

interface Notice {
  readonly meeting: MeetingId;
  readonly heading: string;
  readonly text: string;
}

/** One merge per opened file, however often the component mounts. */
const merges = new WeakMap<OpenedFile, Promise<Notice | null>>();

export function MergeStep(props: {
  readonly opened: OpenedFile;
  readonly name: string;
  readonly homeHref: string;
  readonly onOpen: (id: MeetingId) => void;
  /** The review, shown when the file is to become a new meeting. */
  readonly children: ReactNode;
}): ReactNode {
  const { opened } = props;
  const services = useServices();
  const [result, setResult] = useState<{ readonly of: OpenedFile; readonly notice: Notice | null }>();
  const notice = opened.kind !== 'bundle' ? null : result?.of === opened ? result.notice : 'busy';
  useEffect(() => {
    if (notice !== 'busy') return;
    const merging = merges.get(opened) ?? merge(services, opened);
    merges.set(opened, merging);
    void merging.then((outcome) => setResult({ of: opened, notice: outcome }));
  }, [services, opened, notice]);

  if (notice === null) return props.children;
  return (
    <ImportPage homeHref={props.homeHref} name={props.name}>
      <main className={page.start} aria-live="polite">
        {notice === 'busy' ? (
          <p>{t('import.reading', { name: props.name })}</p>
        ) : (
          <div className={styles.card}>
            <h2>{notice.heading}</h2>
            <p>{notice.text}</p>
            <div className={styles.actions}>
              <Button variant="primary" autoFocus onPress={() => props.onOpen(notice.meeting)}>
                {t('import.merge.open')}
              </Button>
              <Button onPress={() => setResult({ of: opened, notice: null })}>
                {t('import.merge.separate')}
              </Button>
            </div>
          </div>
        )}
      </main>
    </ImportPage>
  );
}

async function merge(services: Services, opened: OpenedFile): Promise<Notice | null> {
  const existing = await findExisting(services.library, opened);
  if (existing === null) return null;
  const title = existing.title || t('common.untitledMeeting');
  const notice = (heading: string, text: string): Notice => ({ meeting: existing.id, heading, text });
  if (existing.history === null) {
    return notice(t('import.merge.exists', { title }), t('import.merge.noHistory'));
  }
  const failed = t('import.merge.failed', { title });
  try {
    await keepAttachments(services.library.shelf(existing.id), opened);
    const merged = await mergeHistory(services, existing.history);
    if (!merged.ok) return notice(failed, merged.error);
    return merged.value === 'changed'
      ? notice(t('import.merge.done', { title }), t('import.merge.doneHint'))
      : notice(t('import.merge.upToDate', { title }), t('import.merge.upToDateHint'));
  } catch (error) {
    return notice(failed, errorText(error));
  }
}
