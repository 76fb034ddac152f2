import { type ReactNode, useState } from 'react';
import { useStore } from 'zustand';
import { formatList, t } from '../../../shared/i18n/translate.ts';
import { useAttach } from '../../features/attachments/use-attach.ts';
import { useListedFiles } from '../../session/meeting/files/files-context.tsx';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { Strip } from '../../ui/display/strip.tsx';
import { Notice } from '../../ui/notices/notice.tsx';

const MOST_NAMED = 3;

/** Names the files whose only copy this device has lost, and asks for them. */
export function LostFilesNotice(): ReactNode {
  const states = useStore(useOpenMeeting().files.states);
  const attachments = useListedFiles();
  const attach = useAttach();
  const [isClosed, setClosed] = useState(false);
  const lost = attachments.filter(({ sha256 }) => states.get(sha256 ?? '')?.isLost);
  if (lost.length === 0 || isClosed) return null;
  const named = lost.slice(0, MOST_NAMED).map(({ name }) => name);
  const more = lost.length - named.length;
  const names =
    more > 0 ? t('publish.warning.more', { names: named.join(', '), count: more }) : formatList(named);
  return (
    <Notice kind="lost-files">
      <Strip
        tone="warn"
        role="status"
        actions={
          <>
            <Button size="sm" onPress={() => void attach.again()}>
              {t('attachments.lost.attach')}
            </Button>
            <Button size="sm" onPress={() => setClosed(true)}>
              {t('common.close')}
            </Button>
          </>
        }
      >
        {t('attachments.lost.notice', { names })}
      </Strip>
    </Notice>
  );
}
