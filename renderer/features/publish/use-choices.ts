import { useEffect, useMemo, useState } from 'react';
import { whenSettled } from '../../../shared/base/disposer.ts';
import type { Series } from '../../../shared/domain/series/series-registers.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { meetingChoicesKey, seriesChoicesKeys } from '../../session/library/exports/publish-settings.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { useServices } from '../../session/services.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';
import { type Choices, readChoices } from './choices.ts';

export type Choose = <Scope extends keyof Choices>(scope: Scope, change: Choices[Scope]) => void;

/** The kept choices, `null` until they are read. A change shows at once and is stored in the background. */
export function useChoices(name: string, series: Series | null): readonly [Choices | null, Choose] {
  const { id } = useOpenMeeting();
  const { settings } = useServices().library;
  const { show } = useToasts();
  const [choices, setChoices] = useState<Choices | null>(null);
  const meetingKey = meetingChoicesKey(id);
  const listed = JSON.stringify(seriesChoicesKeys(id, name, series));
  const keys = useMemo((): readonly string[] => JSON.parse(listed), [listed]);
  const [seriesKey = ''] = keys;
  useEffect(() => {
    const read = (key: string) => settings.get(key).catch(console.warn);
    return whenSettled(Promise.all([meetingKey, ...keys].map(read)), ([meeting, ...shared]) =>
      setChoices(readChoices(shared.find(Boolean), meeting)),
    );
  }, [settings, keys, meetingKey]);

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
