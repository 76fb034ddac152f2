// Whether the minutes are a draft, a version that people can refer to, or were changed since; and the step to the next
// version, which is asked for once: everybody who has the meeting sees it.

import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { publishMinutes } from '../../../shared/doc/commands/publish.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { stampWords } from '../../../shared/publish/build-printable.ts';
import { latestPublished, type Published, publicationOf } from '../../../shared/publish/published.ts';
import { useOpenMeeting, useReadOnly } from '../../session/meeting-context.tsx';
import { useServices } from '../../session/services.tsx';
import { publishedName } from '../../session/versions.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { Strip } from '../../ui/strip.tsx';
import { useToasts } from '../../ui/toast.tsx';
import { ConflictWarning } from './conflict-warning.tsx';
import styles from './publish-view.module.css';

export function MinutesState(props: {
  readonly record: MeetingRecord;
  readonly changesHref: (version: string) => string;
}) {
  const { record } = props;
  const kept = useKeptVersions();
  const readOnly = useReadOnly();
  const { ownZone } = useServices();
  const [asks, setAsks] = useState(false);
  const published = latestPublished(record);
  const next = (published?.version ?? 0) + 1;
  const before = published && kept.get(publishedName(published.version));
  return (
    <Strip tone={toneOf(published)} boxed className={styles.state}>
      {published ? (
        <>
          <b>
            {published.isAmended ? 'Changed since version' : 'Version'} {published.version}
          </b>
          <div className={styles.hint}>
            Published{published.publication.by && ` by ${published.publication.by}`},{' '}
            {stampWords(published.publication.at, record.meta.timeZone ?? ownZone)}
          </div>
          {published.isAmended && before && <a href={props.changesHref(before)}>What changed</a>}
        </>
      ) : (
        <>
          <b>Draft minutes</b>
          <div className={styles.hint}>Copies say so until they are published.</div>
        </>
      )}
      {!readOnly && (published === null || published.isAmended) && (
        <Button size="sm" onPress={() => setAsks(true)}>
          Publish version {next}...
        </Button>
      )}
      {asks && <PublishDialog record={record} version={next} onClose={() => setAsks(false)} />}
    </Strip>
  );
}

/** Ids of the published versions that history has on this computer, by name. */
function useKeptVersions(): ReadonlyMap<string, string> {
  const { versions } = useOpenMeeting();
  useEffect(() => {
    versions.refresh().catch(console.warn);
  }, [versions]);
  const list = useStore(versions.list, ({ versions }) => versions);
  return new Map((list ?? []).flatMap(({ id, why, name }) => (why === 'published' ? [[name, id]] : [])));
}

function toneOf(published: Published | null): 'neutral' | 'ok' | 'warn' {
  if (published === null) return 'neutral';
  return published.isAmended ? 'warn' : 'ok';
}

function PublishDialog(props: {
  readonly record: MeetingRecord;
  readonly version: number;
  readonly onClose: () => void;
}) {
  const { record, version, onClose } = props;
  const { doc, undo } = useOpenMeeting();
  const { newId, now, me } = useServices();
  const toasts = useToasts();
  const publish = () => {
    publishMinutes(doc, newId, { at: now(), by: me.name, ...publicationOf(record) });
    const step = undo.last();
    toasts.show({
      text: `Published as version ${version}`,
      tone: 'ok',
      subject: 'meeting',
      ...(step && { undo: () => void undo.undo(step) }),
    });
    onClose();
  };
  return (
    <Dialog
      title={`Publish the minutes as version ${version}?`}
      role="alertdialog"
      size="sm"
      isOpen
      onOpenChange={(isOpen) => !isOpen && onClose()}
      footer={
        <>
          <Button onPress={onClose}>Cancel</Button>
          <Button variant="primary" autoFocus onPress={publish}>
            Publish
          </Button>
        </>
      }
    >
      <ConflictWarning record={record} />
      <div className={styles.meaning}>
        <p>
          Everybody who has this meeting sees that the minutes are agreed, and copies are headed{' '}
          <b>Minutes, version {version}</b>. They stay in history as they are now.
        </p>
        <p>
          They can still be changed; copies then say so, until you publish the next version. Task updates and
          attachments don't count as edits. Action items and decisions keep the numbers they have.
        </p>
      </div>
    </Dialog>
  );
}
