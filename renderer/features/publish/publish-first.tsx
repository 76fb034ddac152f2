// The Send dialog's offer to publish draft minutes, so that what is sent is that version.

import { type ReactNode, useEffect, useEffectEvent, useMemo, useState } from 'react';
import type { PublicationId } from '../../../shared/domain/ids.ts';
import { nextVersion } from '../../../shared/domain/versions/versions.ts';
import { t } from '../../../shared/i18n/translate.ts';
import type { PublishOptions } from '../../../shared/publish/publish-options.ts';
import { latestPublished } from '../../../shared/publish/published.ts';
import { useReadOnly } from '../../session/meeting/meeting-context.tsx';
import { Checkbox } from '../../ui/controls/checkbox.tsx';
import { useSubmit } from '../../ui/use-submit.ts';
import type { CopyOptions, Outgoing } from './outgoing.ts';
import styles from './publish-view.module.css';
import { isUnpublished, usePublish } from './use-publish.ts';

export interface PublishFirst<Way> {
  readonly offer: ReactNode;
  /** Sends at once, or if the offer is ticked, as soon as the dialog shows the new version. */
  readonly send: (way: Way) => void;
}

/** `stored` are the options that the version keeps. */
export function usePublishFirst<Way>(
  { record, series }: Outgoing,
  options: CopyOptions,
  stored: PublishOptions,
  sendNow: (way: Way) => void,
): PublishFirst<Way> {
  const readOnly = useReadOnly();
  const publish = usePublish(series, stored);
  const { busy, problem, submit } = useSubmit();
  const [isTicked, setTicked] = useState(false);
  const [due, setDue] = useState<{ readonly way: Way; readonly version: PublicationId } | null>(null);
  const isDraft = options.what === 'minutes' && !options.version;
  const isOffered = useMemo(
    () => isDraft && !readOnly && isUnpublished(latestPublished(record)),
    [isDraft, readOnly, record],
  );
  const hasArrived = due !== null && record.publications.some(({ id }) => id === due.version);
  const finish = useEffectEvent((): void => {
    setDue(null);
    // An edit that arrived meanwhile has made the minutes a draft again, and the offer is back.
    if (due && due.version === options.version) sendNow(due.way);
  });
  useEffect(() => void (hasArrived && finish()), [hasArrived]);
  const version = nextVersion(record);
  return {
    send: (way) => {
      if (busy || due) return;
      if (isOffered && isTicked) void submit(async () => setDue({ way, version: await publish() }));
      else sendNow(way);
    },
    offer: isOffered && (
      <div>
        <Checkbox label={t('publish.send.publish', { version })} checked={isTicked} onChange={setTicked} />
        <div className={styles.hint} aria-live="polite">
          {problem || (isTicked && t('publish.send.asVersion', { version }))}
        </div>
      </div>
    ),
  };
}
