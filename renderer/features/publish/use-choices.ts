import { useEffect, useState } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import { meetingChoicesKey, seriesChoicesKey } from '../../session/library/exports/publish-settings.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { useServices } from '../../session/services.tsx';
import { useToasts } from '../../ui/toast.tsx';
import { type Choices, readChoices } from './choices.ts';

export type Choose = <Scope extends keyof Choices>(scope: Scope, change: Choices[Scope]) => void;

/** The kept choices, `null` until they are read. A change shows at once and is stored in the background. */
export function useChoices(series: string): readonly [Choices | null, Choose] {
  const { id } = useOpenMeeting();
  const { settings } = useServices().library;
  const { show } = useToasts();
  const [choices, setChoices] = useState<Choices | null>(null);
  const meetingKey = meetingChoicesKey(id);
  // A meeting that joins a series keeps what it had until the series has choices of its own.
  const ownKey = seriesChoicesKey(id, '');
  const seriesKey = seriesChoicesKey(id, series);
  useEffect(() => {
    let isCurrent = true;
    const read = (key: string) => settings.get(key).catch(console.warn);
    void Promise.all([seriesKey, ownKey, meetingKey].map(read)).then(([shared, own, meeting]) => {
      if (isCurrent) setChoices(readChoices(shared ?? own, meeting));
    });
    return () => {
      isCurrent = false;
    };
  }, [settings, seriesKey, ownKey, meetingKey]);

  const choose: Choose = (scope, change) => {
    setChoices((before) => before && { ...before, [scope]: { ...before[scope], ...change } });
    settings
      .update(scope === 'series' ? seriesKey : meetingKey, (kept) => ({
        ...choices?.[scope],
        ...readChoices(kept, kept)[scope],
        ...change,
      }))
      .catch(() => show({ text: t('publish.optionNotSaved'), tone: 'warn' }));
  };
  return [choices, choose];
}
