import { ChevronDown, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { editMeta } from '../../../../shared/doc/commands/meeting.ts';
import { keepsSeriesName } from '../../../../shared/domain/series/series-registers.ts';
import { errorText, t } from '../../../../shared/i18n/translate.ts';
import { useMeeting, useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { leaveSeries, nameSeries } from '../../../session/series/repeat.ts';
import { useEditableDocument, useEditableSeries, useSeriesOf } from '../../../session/series/use-series.ts';
import { useToday } from '../../../session/series/use-today.ts';
import { useServices } from '../../../session/services.tsx';
import { Button, IconButton } from '../../../ui/controls/button.tsx';
import { InlineText } from '../../../ui/editing/inline-text.tsx';
import { MenuButton } from '../../../ui/overlays/menu.tsx';
import { useToasts } from '../../../ui/overlays/toast.tsx';
import { usePlan } from '../plan-context.tsx';
import { Fact } from './fact.tsx';
import styles from './facts.module.css';

/** The meeting's series. A meeting that has none can be given a name to join one by. */
export function SeriesFact(): ReactNode {
  const { readOnly } = usePlan();
  const open = useOpenMeeting();
  const services = useServices();
  const { show } = useToasts();
  const meta = useMeeting((meeting) => meeting.meta);
  const series = useSeriesOf(open.id, meta.seriesId);
  const document = useEditableDocument(series);
  const today = useToday(meta.timeZone);
  const warn = (error: unknown): void => show({ text: errorText(error), tone: 'warn' });
  const names = [...new Set(useEditableSeries().flatMap((each) => each.series || []))];
  const join = (name: string): void => void nameSeries(services, open, name).catch(warn);
  if (readOnly && !series?.document && meta.series === '') return null;
  if (!series?.document || meta.template)
    return (
      <Fact name={t('common.series')}>
        <span className={styles.rest}>
          <InlineText
            label={t('common.series')}
            value={meta.series}
            onCommit={join}
            placeholder={t('plan.series.add')}
            readOnly={readOnly}
            autosave={false}
            className={styles.value}
          />
          {!readOnly && names.length > 0 && (
            <MenuButton
              size="sm"
              label={t('plan.series.choose')}
              icon={<ChevronDown size={14} />}
              className={styles.tool}
              items={names.map((name) => ({ id: name, label: name, onAction: () => join(name) }))}
            />
          )}
        </span>
      </Fact>
    );
  const name = series.document.series || t('common.untitledMeeting');
  const own = series.all.find(({ meeting }) => meeting === open.id);
  const { series: current } = series.document;
  const hasFormerName =
    own && keepsSeriesName(own, today) && meta.series && current && meta.series !== current;
  const leave = async (): Promise<void> => {
    const back = await leaveSeries(services, series.id, open);
    show({ text: t('plan.series.left', { name }), subject: 'meeting', undo: () => void back().catch(warn) });
  };
  return (
    <Fact name={t('common.series')}>
      <span className={styles.rest}>
        <span className={styles.value}>{name}</span>
        {document && !readOnly && (
          <IconButton
            size="sm"
            label={t('plan.series.leave')}
            icon={<X size={14} />}
            className={styles.tool}
            onPress={() => void leave().catch(warn)}
          />
        )}
      </span>
      {hasFormerName && (
        <span className={styles.rest}>
          <span className={styles.hint}>{t('plan.series.formerName', { name: meta.series })}</span>
          {!readOnly && (
            <Button size="sm" variant="quiet" onPress={() => editMeta(open.doc, { series: current })}>
              {t('plan.series.useNewName')}
            </Button>
          )}
        </span>
      )}
    </Fact>
  );
}
