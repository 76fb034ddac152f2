// Why a file does not come, for the person who waits for it.

import { shownName } from '../../../../shared/i18n/display-names.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { saveProblem } from '../../../storage/log/save-problem.ts';
import type { FileTrouble } from '../../../sync/blobs/exchange-types.ts';

export function troubleWords(trouble: FileTrouble): string {
  switch (trouble.kind) {
    case 'nobody':
      return t('attachments.download.nobody');
    case 'wrong':
      return t('attachments.download.wrong', { name: shownName(trouble.name) });
    case 'no-room-in-meeting':
      return t('attachments.download.meetingFull');
    case 'storage':
      return saveProblem(trouble.error).code === 'disk-full'
        ? t('attachments.download.diskFull')
        : t('attachments.download.storage');
  }
}
