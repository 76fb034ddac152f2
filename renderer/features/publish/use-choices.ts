import { useEffect, useMemo, useRef, useState } from 'react';
import { whenSettled } from '../../../shared/base/disposer.ts';
import type { Series } from '../../../shared/domain/series/series-registers.ts';
import { t } from '../../../shared/i18n/translate.ts';
import type { SettingKey } from '../../../shared/settings/settings.ts';
import { type SeriesChoicesKey, seriesChoicesKeys } from '../../session/library/exports/publish-settings.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { useServices } from '../../session/services.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';
import type { Choices } from './choices.ts';

export type Choose = <Scope extends keyof Choices>(scope: Scope, change: Choices[Scope]) => void;

/** The kept choices, `null` until they are read. A change shows at once and is stored in the background. */
export function useChoices(name: string, series: Series | null): readonly [Choices | null, Choose] {
  const { id } = useOpenMeeting();
  const { settings } = useServices().library;
  const { show } = useToasts();
  const [choices, setChoices] = useState<Choices | null>(null);
  const meetingKey = `publish.meeting.${id}` as const;
  const listed = JSON.stringify(seriesChoicesKeys(id, name, series));
  const keys = useMemo(
    (): readonly [SeriesChoicesKey, ...SeriesChoicesKey[]] => JSON.parse(listed),
    [listed],
  );
  const [seriesKey] = keys;
  /** What the user chose during a read, which starts again when the meeting's series becomes known. */
  const meanwhile = useRef<Partial<Choices>>({});
  useEffect(() => {
    meanwhile.current = {};
    const read = <K extends SettingKey>(key: K) => settings.get(key).catch(console.warn);
    return whenSettled(Promise.all([read(meetingKey), ...keys.map(read)]), ([meeting, ...shared]) =>
      setChoices({
        series: { ...(shared.find(Boolean) ?? {}), ...meanwhile.current.series },
        meeting: { ...(meeting ?? {}), ...meanwhile.current.meeting },
      }),
    );
  }, [settings, keys, meetingKey]);

  const choose: Choose = (scope, change) => {
    meanwhile.current = { ...meanwhile.current, [scope]: { ...meanwhile.current[scope], ...change } };
    setChoices((before) => before && { ...before, [scope]: { ...before[scope], ...change } });
    settings
      .update(scope === 'series' ? seriesKey : meetingKey, (kept) => ({
        ...choices?.[scope],
        ...kept,
        ...change,
      }))
      .catch(() => show({ text: t('publish.optionNotSaved'), tone: 'warn' }));
  };
  return [choices, choose];
}
