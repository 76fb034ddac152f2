import { ChevronDown, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { errorText, t } from '../../../../shared/i18n/translate.ts';
import { useMeeting, useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { leaveSeries, nameSeries } from '../../../session/series/repeat.ts';
import { useEditableDocument, useEditableSeries, useSeriesOf } from '../../../session/series/use-series.ts';
import { useServices } from '../../../session/services.tsx';
import { IconButton } from '../../../ui/controls/button.tsx';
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
    </Fact>
  );
}
