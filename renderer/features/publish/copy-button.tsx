// Copies the whole document. Safari allows that only during the press, so nothing is awaited before it.

import { ClipboardCopy } from 'lucide-react';
import { type ReactNode, useEffect, useRef } from 'react';
import { filesInTexts } from '../../../shared/domain/files/text-files.ts';
import type { AttachmentId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { message, UserError } from '../../../shared/i18n/message.ts';
import { errorText, t, translate } from '../../../shared/i18n/translate.ts';
import { describeWarnings, namedOnly } from '../../../shared/publish/exported.ts';
import { isExtract } from '../../../shared/publish/publish-options.ts';
import { writeClipboard } from '../../../shared/publish/readable/write-clipboard.ts';
import { redactWithAmendments } from '../../../shared/publish/versions/amendments.ts';
import { copyRichText } from '../../platform/copy-text.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';
import { createExportHost } from './export-host.ts';
import { useHandOut } from './outgoing.ts';
import type { Shown } from './use-shown-version.ts';

export function CopyButton(props: {
  readonly shown: Shown;
  readonly mayLeave: () => boolean;
  readonly onCopied: () => void;
}): ReactNode {
  const { outgoing, options, problem } = props.shown;
  const what = options.what === 'pack' ? 'agenda' : options.what;
  const handOut = useHandOut();
  const { show } = useToasts();
  const imagesOf = usePictures(outgoing.record);

  const copyNow = async (): Promise<void> => {
    if (!props.mayLeave()) return;
    const { record } = handOut(outgoing.series, options.version);
    const images = imagesOf(record);
    const copy = redactWithAmendments(record, { ...options, what, images });
    const { html, markdown } = writeClipboard(copy);
    if (!(await copyRichText(html, markdown))) throw new UserError(message('publish.send.copyFailed'));
    const missing = isExtract(what) ? [] : copy.pictures.filter(({ id }) => !images.has(id));
    const text = [t('publish.copy.done'), ...describeWarnings(namedOnly(missing), translate)].join(' ');
    show({ text, tone: missing.length > 0 ? 'warn' : 'ok' });
    props.onCopied();
  };
  return (
    <Button
      size="lg"
      icon={<ClipboardCopy />}
      isDisabled={problem !== ''}
      onPress={() => void copyNow().catch((error: unknown) => show({ text: errorText(error), tone: 'warn' }))}
    >
      {t(`publish.copy.${what}`)}
    </Button>
  );
}

/** Loads the pictures of the texts ahead of the press. The function returns those that are ready. */
function usePictures(record: MeetingRecord): (latest: MeetingRecord) => ReadonlyMap<AttachmentId, string> {
  const { files } = useOpenMeeting();
  const byHash = useRef(new Map<string | null, string | null>()).current;
  useEffect(() => {
    const loading = new AbortController();
    const { readPicture } = createExportHost(files, { signal: loading.signal, onStage: () => {} });
    const shown = filesInTexts(record);
    const load = async (): Promise<void> => {
      for (const file of record.attachments)
        if (shown.has(file.id) && !loading.signal.aborted) byHash.set(file.sha256, await readPicture(file));
    };
    load().catch(console.warn);
    return () => loading.abort();
  }, [files, record, byHash]);
  return ({ attachments }) =>
    new Map(
      attachments
        .map(({ id, sha256 }) => [id, byHash.get(sha256) ?? ''] as const)
        .filter(([, address]) => address),
    );
}
