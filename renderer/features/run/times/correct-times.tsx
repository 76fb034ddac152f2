// Presses that were made early or late, put right afterwards: when an item really began, when the day really ended.

import { useState } from 'react';
import { readItemFate } from '../../../../shared/doc/item-fate.ts';
import type { DayFormat } from '../../../../shared/domain/calendar/time-format.ts';
import type { EventId } from '../../../../shared/domain/ids.ts';
import type { Day } from '../../../../shared/domain/meeting.ts';
import { type Correctable, turnsOf } from '../../../../shared/domain/run/corrections.ts';
import type { Instant, TimeZone } from '../../../../shared/domain/time.ts';
import { shownTitle } from '../../../../shared/i18n/display-names.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { discreetTitle } from '../../../session/meeting/agenda/item-title.ts';
import { useLocked, useMeeting, useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { correctTime } from '../../../session/meeting/run/press.ts';
import { useTimeFormat } from '../../../session/meeting/use-time-format.ts';
import { useServices } from '../../../session/services.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { Select } from '../../../ui/controls/select.tsx';
import { Dialog } from '../../../ui/overlays/dialog.tsx';
import { useUndoToast } from '../../../ui/overlays/use-undo-toast.ts';
import form from '../controls/length-dialog.module.css';
import { MomentForm } from './moment-form.tsx';

export function CorrectTimes(props: {
  readonly day: Day;
  /** Of the day as it was held. */
  readonly format: DayFormat;
  readonly zone: TimeZone;
}) {
  const { day, format, zone } = props;
  const [isOpen, setOpen] = useState(false);
  const isReadOnly = useLocked();
  if (isReadOnly) return null;
  return (
    <>
      <Button
        size="sm"
        aria-label={t('run.correct.forDate', { date: format.date('short') })}
        onPress={() => setOpen(true)}
      >
        {t('run.correct.open')}
      </Button>
      {isOpen && <CorrectDialog day={day} zone={zone} onClose={() => setOpen(false)} />}
    </>
  );
}

function CorrectDialog(props: { readonly day: Day; readonly zone: TimeZone; readonly onClose: () => void }) {
  const { day, zone, onClose } = props;
  const open = useOpenMeeting();
  const services = useServices();
  const times = useTimeFormat();
  const tell = useUndoToast(open.undo);
  const run = useMeeting((meeting) => meeting.run);
  const days = useMeeting((meeting) => meeting.days);
  const turns = turnsOf(day, { days, run }, zone, open.sync.clock.now());
  const [chosen, choose] = useState<EventId | null>(null);
  const turn = turns.find(({ press }) => press === chosen) ?? turns.at(-1);
  if (!turn) return null;
  const wordsOf = ({ item, isEnd }: Correctable, at: Instant): string =>
    t(isEnd ? 'run.correct.ended' : 'run.correct.started', {
      title:
        discreetTitle(days, item) ?? shownTitle(readItemFate(open.doc, item) ?? { title: '', kind: 'topic' }),
      when: times.moment(at),
    });
  return (
    <Dialog title={t('run.correct.title')} onClose={onClose} size="sm">
      <div className={form.form}>
        <Select
          label={t('run.correct.which')}
          items={turns.map((each) => ({
            id: each.press,
            label: wordsOf(each, each.at),
          }))}
          value={turn.press}
          onChange={choose}
        />
        <MomentForm
          key={turn.press}
          {...{ label: t('run.correct.actual'), act: t('common.save'), times }}
          range={turn}
          onAct={(to) => {
            onClose();
            correctTime(open, services, turn, to);
            tell(wordsOf(turn, to));
          }}
        />
      </div>
    </Dialog>
  );
}
