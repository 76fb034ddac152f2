// Approved minutes: that they are locked, the way to amend them, and whether anybody has.

import type { ReactNode } from 'react';
import { useLocation } from 'wouter';
import { useStore } from 'zustand';
import { formatDate } from '../../../shared/domain/calendar/display.ts';
import { formatList, t } from '../../../shared/i18n/translate.ts';
import { latestPublished } from '../../../shared/publish/published.ts';
import { useOpenMeeting, useReadOnly } from '../../session/meeting/meeting-context.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { Strip } from '../../ui/display/strip.tsx';
import { Notice } from '../../ui/notices/notice.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';
import { useRecord } from '../meeting/use-record.ts';
import { historyPath } from '../routes/paths.ts';

export function ApprovedStrip(): ReactNode {
  const { id, amending } = useOpenMeeting();
  const [isAmending, readOnly] = [useStore(amending), useReadOnly()];
  const { drop } = useToasts();
  const [, go] = useLocation();
  const approved = latestPublished(useRecord())?.approved;
  if (!approved) return null;
  const { name: version, approval, isAmended, others } = approved;
  return (
    <Notice kind="approved" label={t('publish.approval.title')}>
      <Strip
        tone={isAmended || isAmending ? 'warn' : 'ok'}
        role="status"
        actions={
          <>
            {isAmended && (
              <Button size="sm" onPress={() => go(historyPath(id, `now-v${version}`))}>
                {t('publish.whatChanged')}
              </Button>
            )}
            {!readOnly && (
              <Button
                size="sm"
                onPress={() => {
                  // What was said of the lock no longer holds.
                  drop('meeting');
                  amending.setState(!isAmending, true);
                }}
              >
                {t(isAmending ? 'publish.approval.lock' : 'publish.approval.amend')}
              </Button>
            )}
          </>
        }
      >
        {t('publish.approval.done', { version, date: formatDate(approval.date, 'long') })}{' '}
        {others.length > 0 &&
          `${t('publish.approval.others', { count: others.length, versions: formatList(others), version })} `}
        {isAmended && <b>{t('publish.approval.amended')} </b>}
        {!readOnly && t(isAmending ? 'publish.approval.amending' : 'publish.approval.locked')}
      </Strip>
    </Notice>
  );
}
