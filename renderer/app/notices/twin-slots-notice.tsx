import { type ReactNode, useMemo } from 'react';
import { twinSlots } from '../../../shared/doc/slot-sources.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import { formatList, t } from '../../../shared/i18n/translate.ts';
import { useMeeting, useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { Strip } from '../../ui/display/strip.tsx';

/** `children` are shown while no team has two slots (RULES.md, D46). */
export function TwinSlotsNotice({ children }: { readonly children: ReactNode }): ReactNode {
  const { doc } = useOpenMeeting();
  const days = useMeeting((meeting) => meeting.days);
  const round = useMemo(
    () =>
      agendaItems(days)
        .map(({ title, slots }) => ({ title, twins: twinSlots(doc, slots) }))
        .find(({ twins }) => twins.length > 0),
    [doc, days],
  );
  if (!round) return children;
  const slots = formatList([...new Set(round.twins.map(({ title }) => title))]);
  return (
    <section aria-label={t('app.notice')}>
      <Strip tone="warn" role="status">
        {t('app.twinSlots', { round: round.title, slots })}
      </Strip>
    </section>
  );
}
