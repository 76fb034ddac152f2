import { type ReactNode, useEffect, useMemo, useState } from 'react';
import { throttle } from '../../../shared/base/debounce.ts';
import { markChecked, needsCheck } from '../../../shared/doc/edited-apart.ts';
import { twinSlots } from '../../../shared/doc/slot-sources.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import { formatList, t } from '../../../shared/i18n/translate.ts';
import { useMeeting, useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { Strip } from '../../ui/display/strip.tsx';
import { Notice } from '../../ui/notices/notice.tsx';

const LOOK_MS = 1_000;

/** Tells what a merge could not settle in a round that was made from a list (RULES.md, D46). */
export function RoundNotices(): ReactNode {
  const { doc } = useOpenMeeting();
  const days = useMeeting((meeting) => meeting.days);
  const rounds = useMemo(
    () =>
      agendaItems(days)
        .filter(({ slots }) => slots.length > 0)
        .map(({ id, title, slots }) => ({ id, title, twins: twinSlots(doc, slots) })),
    [doc, days],
  );
  const [unchecked, setUnchecked] = useState('');
  useEffect(() => {
    const look = (): void =>
      setUnchecked(rounds.flatMap(({ id }) => (needsCheck(doc, id) ? id : [])).join(' '));
    const lookSoon = throttle(look, LOOK_MS);
    look();
    if (rounds.length === 0) return;
    doc.on('update', lookSoon);
    return () => {
      doc.off('update', lookSoon);
      lookSoon.cancel();
    };
  }, [doc, rounds]);
  const doubled = rounds.find(({ twins }) => twins.length > 0);
  const edited = rounds.filter(({ id }) => unchecked.split(' ').includes(id));
  const check = (): void => {
    for (const { id } of edited) markChecked(doc, id);
    setUnchecked('');
  };
  return (
    <>
      {doubled && (
        <Notice kind="twin-slots">
          <Strip tone="warn" role="status">
            {t('app.twinSlots', {
              round: doubled.title,
              slots: formatList([...new Set(doubled.twins.map(({ title }) => title))]),
            })}
          </Strip>
        </Notice>
      )}
      {edited.length > 0 && (
        <Notice kind="edited-apart">
          <Strip
            tone="warn"
            role="status"
            actions={
              <Button size="sm" onPress={check}>
                {t('app.editedApart.checked')}
              </Button>
            }
          >
            {t('app.editedApart', {
              rounds: formatList(edited.map(({ title }) => title || t('common.untitledItem'))),
            })}
          </Strip>
        </Notice>
      )}
    </>
  );
}
