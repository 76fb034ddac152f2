// Late, in the middle of a day: what the live item gets, what the others give, and every start that changes by it. Nothing
// is written before Apply, and one undo takes all of it back.

import { useState } from 'react';
import { cancelItem } from '../../../../shared/doc/commands/items.ts';
import { postponeItem, returnToProposals } from '../../../../shared/doc/commands/postpone.ts';
import { replanDay } from '../../../../shared/domain/run/replan.ts';
import type { RunItem } from '../../../../shared/domain/run/run-order.ts';
import { MINUTE } from '../../../../shared/domain/time.ts';
import { shownTitle } from '../../../../shared/i18n/display-names.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { plannedDay } from '../../../session/meeting/agenda/day-plan.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { minutesWord } from '../../../session/meeting/run/pace-words.ts';
import { useProjection, useProjectionTime } from '../../../session/meeting/run/use-projection.ts';
import { useServices } from '../../../session/services.tsx';
import { RadioGroup } from '../../../ui/controls/radio-group.tsx';
import { Segmented } from '../../../ui/controls/segmented.tsx';
import { Dialog } from '../../../ui/overlays/dialog.tsx';
import { useRun } from '../run-context.tsx';
import styles from './replan-dialog.module.css';
import { type Leaving, LeavingFields, useLeaving } from './replan-leaving.tsx';
import { ReplanPreview } from './replan-preview.tsx';

const MORE = ['0', '1', '5', '10'] as const;
type Remedy = 'shorten' | 'leave-out' | 'nothing';

export function ReplanDialog({ live, onClose }: { readonly live: RunItem; readonly onClose: () => void }) {
  const run = useRun();
  const { doc } = useOpenMeeting();
  const { newId } = useServices();
  const { state, plans, zone, times, controls } = run;
  const { behind, stop } = useProjection(run, live.day);
  const now = useProjectionTime();
  const [more, setMore] = useState<(typeof MORE)[number]>('0');
  const plan = plans.get(live.day.id);
  const extend = Number(more);
  const replan = (shorten: boolean, without: Leaving['item'] = null) =>
    plan ? replanDay({ day: live.day, plan, run: state, zone, now }, { extend, shorten, without }) : null;
  // Once, at the opening: nobody's choice changes under their hands as the minutes pass.
  const [remedy, setRemedy] = useState<Remedy>(() => (replan(true)?.inTime ? 'shorten' : 'nothing'));

  const asItIs = replan(false);
  const shortened = replan(true);
  const leaving = useLeaving(live.day, asItIs);
  const chosen =
    remedy === 'shorten' ? shortened : remedy === 'nothing' ? asItIs : replan(false, leaving.item);
  if (!asItIs || !shortened || !chosen) return null;

  const given = shortened.items.filter(({ change }) => change < 0);
  const minutes = given.reduce((sum, { change }) => sum - change, 0);
  const out = remedy === 'leave-out' && leaving.item !== null ? leaving : null;
  const apply = () => {
    controls.replan(chosen.changes, out && (() => takeOut(out)));
    onClose();
  };
  const takeOut = ({ item, to, day, reason }: Leaving) => {
    if (item === null) return;
    if (to === 'proposals') returnToProposals(doc, newId, item);
    else if (to === 'nowhere') cancelItem(doc, item, reason.trim());
    else if (day !== null) postponeItem(doc, newId, item, day);
  };
  return (
    <Dialog
      title={
        behind !== null && behind > MINUTE
          ? t('run.replan.behind', { duration: minutesWord(behind) })
          : t('run.replan.title')
      }
      onClose={onClose}
      size="md"
      action={{
        label: t('run.replan.apply'),
        isDisabled: out ? out.to === 'day' && out.day === null : chosen.changes.length === 0,
        onPress: apply,
      }}
    >
      <div className={styles.choices}>
        {stop && stop.at > now && (
          <p className={styles.kept}>{t('run.replan.breakStays', { time: times.time(stop.at) })}</p>
        )}
        <div className={styles.more}>
          <span>{t('run.replan.moreTime', { title: shownTitle(live.item) })}</span>
          <Segmented
            label={t('run.replan.moreTime', { title: shownTitle(live.item) })}
            size="sm"
            value={more}
            onChange={setMore}
            options={MORE.map((id) => ({ id, label: id === '0' ? t('run.replan.none') : `+${id}` }))}
          />
        </div>
        <RadioGroup
          label={t('run.replan.remaining')}
          value={remedy}
          onChange={setRemedy}
          options={[
            {
              id: 'shorten',
              label: t('run.replan.shorten'),
              hint:
                given.length === 0
                  ? t('run.replan.nothingToShorten')
                  : t('run.replan.saves', { count: given.length, minutes }),
            },
            { id: 'nothing', label: t('run.replan.keep') },
            {
              id: 'leave-out',
              label: t('run.replan.postpone'),
              disabled: leaving.choices.length === 0,
            },
          ]}
        />
        {out && <LeavingFields leaving={leaving} />}
      </div>
      <ReplanPreview replan={chosen} out={out && outWords(out, run)} />
    </Dialog>
  );
}

function outWords({ item, to, day }: Leaving, { days, times }: ReturnType<typeof useRun>) {
  const target = days.find(({ id }) => id === day);
  const where =
    to === 'proposals' ? t('run.replan.movedToProposals') : to === 'nowhere' ? t('run.replan.dropped') : '';
  return (
    item && {
      item,
      words:
        where ||
        (target
          ? t('run.replan.movedToDate', { date: plannedDay(times, target).date('short') })
          : t('run.replan.movedToDay')),
    }
  );
}
