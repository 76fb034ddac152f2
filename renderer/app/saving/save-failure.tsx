// A failure to save, above whichever page is shown. It stays until the disk has taken the changes.

import { TriangleAlert } from 'lucide-react';
import { useState } from 'react';
import { useStore } from 'zustand';
import { readMeeting } from '../../../shared/doc/read-meeting.ts';
import { errorText, t } from '../../../shared/i18n/translate.ts';
import { type Services, useServices } from '../../session/services.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { Strip } from '../../ui/display/strip.tsx';
import { useCurrentMeeting } from '../meeting/current-meeting.tsx';

type SaveFailure = ReturnType<Services['library']['failures']['store']['getState']>[number];
type Doc = NonNullable<SaveFailure['doc']>;

/** The open meeting shows its own under its top bar. */
export function OtherSaveFailures() {
  const failures = useStore(useServices().library.failures.store);
  const open = useCurrentMeeting();
  // One notice stands for everything that a cleared database refuses.
  const cleared = failures.filter(({ problem }) => problem.code === 'cleared');
  const first = cleared.find(({ doc }) => doc === open?.doc) ?? cleared.find(({ doc }) => doc) ?? cleared[0];
  if (first) return first.doc === open?.doc ? null : <SaveFailureStrip {...first} />;
  return failures
    .filter(({ doc }) => doc !== open?.doc)
    .map((failure) => (
      <SaveFailureStrip
        key={failure.doc?.guid ?? ''}
        {...failure}
        name={
          failure.doc
            ? readMeeting(failure.doc).meta.title || t('common.untitledMeeting')
            : t('common.settings')
        }
      />
    ));
}

export function SaveFailureStrip({ doc, problem, retry, name }: SaveFailure & { readonly name?: string }) {
  return (
    <Strip
      tone="over"
      role="alert"
      icon={<TriangleAlert />}
      actions={
        <>
          {doc && <ExportCopy doc={doc} />}
          {problem.code === 'cleared' ? (
            <StoreAgain />
          ) : (
            <Button size="sm" onPress={retry}>
              {t('common.tryAgain')}
            </Button>
          )}
        </>
      }
    >
      {name && (
        <>
          <bdi>{name}</bdi> ·{' '}
        </>
      )}
      <strong>{t(`app.save.problem.${problem.code}`)}</strong>{' '}
      {(doc || problem.code === 'cleared') && t(`app.save.advice.${problem.code}`)}
    </Strip>
  );
}

function StoreAgain() {
  const { library } = useServices();
  const [isBusy, setBusy] = useState(false);
  const [failed, setFailed] = useState('');
  const run = async (): Promise<void> => {
    setBusy(true);
    setFailed(await library.storeAgain().then(() => '', errorText));
    setBusy(false);
  };
  return (
    <>
      {failed && <span>{failed}</span>}
      <Button size="sm" isDisabled={isBusy} onPress={() => void run()}>
        {t('app.save.again')}
      </Button>
    </>
  );
}

export function ExportCopy({ doc }: { readonly doc: Doc }) {
  const { host } = useServices();
  const [failed, setFailed] = useState('');
  const run = async () => {
    setFailed('');
    try {
      const { exportCopy } = await import('./export-copy.ts');
      await exportCopy(host, { doc });
    } catch (error) {
      setFailed(errorText(error));
    }
  };
  return (
    <>
      {failed && <span>{failed}</span>}
      <Button size="sm" variant="danger" onPress={() => void run()}>
        {t('app.exportCopy')}
      </Button>
    </>
  );
}
