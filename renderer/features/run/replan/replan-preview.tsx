import type { ItemId } from '../../../../shared/domain/ids.ts';
import { findItem } from '../../../../shared/domain/plan/find-item.ts';
import { isMoved, type Replan } from '../../../../shared/domain/run/replan.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { endWord } from '../../../session/meeting/run/pace-words.ts';
import { cx } from '../../../ui/cx.ts';
import { useConnected } from '../people/use-connected.ts';
import { useRun } from '../run-context.tsx';
import { usePeople } from '../use-names.ts';
import styles from './replan-dialog.module.css';
import { whoIsTold } from './who-is-told.ts';

/** Every item whose start or length changes, old and new, and the kept starts between them. */
export function ReplanPreview(props: {
  readonly replan: Replan;
  readonly out: { readonly item: ItemId; readonly words: string } | null;
}) {
  const { replan, out } = props;
  const { times, days, titleOf } = useRun();
  const shown = replan.items.filter((one) => one.kept || isMoved(one) || one.change !== 0);
  const leaving = out && findItem(days, out.item)?.item;
  const late = replan.late === null ? '' : ` · ${endWord(replan.late).text}`;
  const missing = replan.items.filter(({ reached }) => !reached).length;
  return (
    <div className={styles.preview}>
      <table>
        <caption className="visually-hidden">{t('run.replan.changes')}</caption>
        <thead className="visually-hidden">
          <tr>
            <th scope="col">{t('run.item')}</th>
            <th scope="col">{t('run.planned')}</th>
            <th scope="col">{t('run.replan.new')}</th>
          </tr>
        </thead>
        <tbody>
          {leaving && (
            <tr>
              <th scope="row">
                <s>{titleOf(leaving)}</s>
              </th>
              <td />
              <td>{out.words}</td>
            </tr>
          )}
          {shown.map((one) => (
            <tr
              key={one.item.id}
              className={cx(one.kept && !isMoved(one) && one.change === 0 && styles.quiet)}
            >
              <th scope="row">{titleOf(one.item)}</th>
              <td>{one.planned !== null && isMoved(one) && <s>{times.bare.time(one.planned)}</s>}</td>
              <td className={cx(!one.reached && styles.over)}>
                {[
                  times.time(one.start),
                  one.kept && !isMoved(one) && one.change === 0
                    ? t('run.replan.unchanged')
                    : one.minutes > 0 && t('run.minutes', { count: one.minutes }),
                  !one.reached && t('run.replan.wontFit'),
                ]
                  .filter(Boolean)
                  .join(', ')}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      <p role="status" className={cx(styles.sum, (replan.short > 0 || missing > 0) && styles.over)}>
        {replan.short > 0
          ? t('run.replan.stillShort', { count: replan.short })
          : t('run.replan.endsAbout', { time: times.time(replan.end) }) + late}
      </p>
      <Told replan={replan} leaving={leaving && out ? { item: leaving, words: out.words } : null} />
    </div>
  );
}

/** Presenters and guests whose start changes. The app calls those who have it open; the others are for the chair to tell. */
function Told(props: Pick<Parameters<typeof whoIsTold>[0], 'replan' | 'leaving'>) {
  const { times } = useRun();
  const people = usePeople();
  const connected = useConnected().people;
  const { called, others } = whoIsTold({ ...props, people, connected, times });
  const lines = [
    { who: called, words: t('run.replan.notified') },
    { who: others, words: t('run.replan.notNotified') },
  ].filter(({ who }) => who.length > 0);
  if (lines.length === 0) return null;
  return (
    <dl className={styles.told}>
      {lines.map(({ who, words }) => (
        <div key={words}>
          <dt>{words}</dt>
          <dd>{who.join(', ')}</dd>
        </div>
      ))}
    </dl>
  );
}
