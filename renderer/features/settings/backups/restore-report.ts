import { errorText, t } from '../../../../shared/i18n/translate.ts';
import type { RestoreOutcome } from '../../../session/library/backups.ts';
import { backupTitle } from './backup-row.tsx';

const HOSTING_NOTES = ['resumesHosting', 'wasPeerHosted'] as const;

/** What the dialog says after a restore. Only the desktop app `canHost`. */
export function restoreReport(outcomes: readonly RestoreOutcome[], canHost: boolean): string {
  const restored = outcomes.flatMap((outcome) => (outcome.ok ? outcome.value : []));
  const hosting = HOSTING_NOTES.flatMap((kind) => {
    const count = restored.filter((each) => each[kind]).length;
    return count > 0 ? t(`desktop.restore.note.${kind}`, { count }) : [];
  });
  return [
    t('desktop.restore.done', { count: restored.length, total: outcomes.length }),
    ...outcomes.flatMap(notesOn),
    ...(canHost || hosting.length === 0 ? hosting : [t('desktop.restore.note.cannotHost')]),
  ].join(' ');
}

function notesOn(outcome: RestoreOutcome): readonly string[] {
  const title = backupTitle(outcome.entry);
  if (!outcome.ok) return [t('desktop.restore.failed', { title, reason: errorText(outcome.error) })];
  const { lostFiles, lostKeys, copyTitle, lacksSessions } = outcome.value;
  return [
    ...(copyTitle ? [t('desktop.restore.copyNamed', { title: copyTitle })] : []),
    ...(lacksSessions ? [t('desktop.restore.copyLacksSessions')] : []),
    ...(lostKeys ? [t('desktop.restore.lostKeys', { title })] : []),
    ...(lostFiles > 0 ? [t('desktop.restore.lostFiles', { title, count: lostFiles })] : []),
  ];
}
