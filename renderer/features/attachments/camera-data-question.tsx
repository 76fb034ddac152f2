import { type ReactNode, useCallback, useState } from 'react';
import { formatList, t } from '../../../shared/i18n/translate.ts';
import type { AskAboutCameraData } from '../../session/meeting/files/attach-files.ts';
import { ConfirmDialog } from '../../ui/overlays/confirm-dialog.tsx';

interface Question {
  readonly names: readonly string[];
  readonly resolve: (isAgreed: boolean) => void;
}

/** A function that asks whether to attach photos and films that may say where they were taken, and its dialog. */
export function useCameraDataQuestion(): readonly [AskAboutCameraData, ReactNode] {
  const [[question], setQuestions] = useState<readonly Question[]>([]);
  const ask = useCallback<AskAboutCameraData>(
    (names) => new Promise((resolve) => setQuestions((all) => [...all, { names, resolve }])),
    [],
  );
  if (!question) return [ask, null];
  const answer = (isAgreed: boolean): void => {
    setQuestions((all) => all.filter((other) => other !== question));
    question.resolve(isAgreed);
  };
  const count = question.names.length;
  const dialog = (
    <ConfirmDialog
      title={t('attachments.cameraData.title', { count })}
      act={t('attachments.cameraData.act')}
      run={async () => answer(true)}
      onClose={() => answer(false)}
    >
      <p>{t('attachments.cameraData.text', { count, names: formatList(question.names) })}</p>
    </ConfirmDialog>
  );
  return [ask, dialog];
}
