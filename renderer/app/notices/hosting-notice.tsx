import { type ReactNode, useState } from 'react';
import { useStore } from 'zustand';
import { t } from '../../../shared/i18n/translate.ts';
import { hostingFault, useLan } from '../../session/access/use-lan.ts';
import { useSync } from '../../session/meeting/meeting-context.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { Strip } from '../../ui/display/strip.tsx';
import { Notice } from '../../ui/notices/notice.tsx';

/** In a shared meeting, says why the desktop app's own relay is not running. */
export function HostingNotice(): ReactNode {
  const fault = hostingFault(useLan().state);
  const isShared = useStore(useSync().room, ({ room }) => Boolean(room && !room.ended));
  const [closed, setClosed] = useState('');
  if (!fault || !isShared || fault === closed) return null;
  return (
    <Notice kind="hosting">
      <Strip
        tone="warn"
        role="status"
        actions={
          <Button size="sm" onPress={() => setClosed(fault)}>
            {t('common.close')}
          </Button>
        }
      >
        {fault}
      </Strip>
    </Notice>
  );
}
