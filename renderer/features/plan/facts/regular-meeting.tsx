// The two ways from a team's occasional meeting to its regular one: from the former, and from the latter's Repeat form.

import { type ReactNode, useState } from 'react';
import { useLocation } from 'wouter';
import type { MeetingRegister } from '../../../../shared/domain/registers/register-lines.ts';
import { isFinished } from '../../../../shared/domain/registers/tasks.ts';
import { hasStandingItems } from '../../../../shared/domain/series/inbox.ts';
import { nextFirstDay } from '../../../../shared/domain/series/series.ts';
import type { RegularMeeting } from '../../../../shared/domain/series/series-plan.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useSharingStates } from '../../../session/library/rooms/use-sharing-states.ts';
import { useListedDays } from '../../../session/library/use-listed-days.ts';
import { useRegisters } from '../../../session/library/use-registers.ts';
import { addRegularMeeting } from '../../../session/meeting/agenda/regular-meeting.ts';
import { useMeeting, useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { useMeetingCalendar } from '../../../session/meeting/use-time-format.ts';
import { ensureSeries } from '../../../session/series/repeat.ts';
import { todayIn } from '../../../session/series/series-services.ts';
import { useEditableSeries, useSeriesOf } from '../../../session/series/use-series.ts';
import { useServices } from '../../../session/services.tsx';
import { RegularMeetingDialog } from '../../../ui/controls/regular-meeting-dialog.tsx';
import { Select } from '../../../ui/controls/select.tsx';
import { useToasts } from '../../../ui/overlays/toast.tsx';
import { useBringAlong } from './bring-along.tsx';

/** Adds a regular meeting to the open meeting's series, which it begins if need be, and shows the series. */
export function AddRegularMeeting({ onClose }: { readonly onClose: () => void }): ReactNode {
  const open = useOpenMeeting();
  const services = useServices();
  const [, go] = useLocation();
  const { show } = useToasts();
  const { timeZone, seriesId } = useMeeting(({ meta }) => meta);
  const first = useMeeting(({ days }) => days[0]?.date);
  const series = useSeriesOf(open.id, seriesId);
  const today = todayIn(services, timeZone);
  const { offer, bring } = useBringAlong();
  const add = async (meeting: RegularMeeting): Promise<void> => {
    const { seriesId } = await ensureSeries(services, open, { name: '', rules: [], repeats: () => false });
    const revert = await addRegularMeeting(services, seriesId, meeting);
    await bring();
    go(`/series/${seriesId}`);
    show({
      text: t('series.inbox.addedNamed', { title: meeting.title }),
      undo: () => void revert().catch(console.error),
    });
  };
  return (
    <RegularMeetingDialog
      today={today}
      suggested={nextFirstDay(first ? [first] : [], today)}
      dayOn={useMeetingCalendar()}
      replaces={Boolean(series && hasStandingItems(series))}
      onAdd={add}
      onClose={onClose}
    >
      {offer}
    </RegularMeetingDialog>
  );
}

/** The meetings that are offered, the latest first. */
const RECENT = 8;

/** Offers the series that have no rule, and the meetings outside any series that have left action items open. */
export function useTeamField(): { readonly field: ReactNode; readonly team: MeetingRegister | undefined } {
  const { id } = useOpenMeeting();
  const sharingOf = useSharingStates();
  const dayOf = useListedDays();
  const [chosen, setChosen] = useState('none');
  const loose = (useRegisters()?.registers ?? []).filter(
    ({ meeting, kind, seriesId, actions }) =>
      meeting !== id && !kind && !seriesId && !sharingOf(meeting).room?.guest && !actions.every(isFinished),
  );
  const teams = [...useEditableSeries().filter(({ plan }) => !plan?.rules.length), ...loose.slice(0, RECENT)];
  const team = teams.find(({ meeting }) => meeting === chosen);
  const field = teams.length > 0 && (
    <>
      <Select
        label={t('plan.repeat.team')}
        items={[
          { id: 'none', label: t('plan.repeat.newTeam') },
          ...teams.map(({ meeting, kind, series, title, firstDay }) => ({
            id: meeting,
            label: (kind ? series : title) || t('common.untitledMeeting'),
            description: kind
              ? t('common.series')
              : firstDay
                ? dayOf(meeting, firstDay).date('medium')
                : undefined,
          })),
        ]}
        value={chosen}
        onChange={setChosen}
      />
      {team?.kind && sharingOf(team.meeting).room && <p>{t('plan.repeat.sharedByLink')}</p>}
    </>
  );
  return { field, team };
}
