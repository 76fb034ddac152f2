import { FileText, Paperclip } from 'lucide-react';
import { addJoinWay, editJoinWay, removeJoinWay } from '../../../../shared/doc/commands/join-ways.ts';
import { isImportSource } from '../../../../shared/domain/files/import-source.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useFileDesk } from '../../../session/meeting/files/file-desk.tsx';
import { useMeeting } from '../../../session/meeting/meeting-context.tsx';
import { Button } from '../../../ui/button.tsx';
import { InlineText } from '../../../ui/inline-text.tsx';
import { Meter } from '../../../ui/meter.tsx';
import { Panel } from '../../../ui/panel.tsx';
import { usePlan } from '../plan-context.tsx';
import styles from './facts.module.css';

/** The policy on slides in a sentence, how many items have theirs, and the files. */
export function SlidesPanel() {
  const { doc, newId, readOnly } = usePlan();
  const policy = useMeeting((meeting) => meeting.logistics.find(({ kind }) => kind === 'slides') ?? null);
  const count = useMeeting((meeting) => meeting.attachments.filter((file) => !isImportSource(file)).length);
  const { due, present } = useMeeting((meeting) => {
    const withFiles = new Set(meeting.attachments.map(({ item }) => item));
    const items = meeting.days
      .flatMap((day) => day.blocks.flatMap((block) => block.items))
      .filter((item) => item.cancelled === null && item.presenters.length > 0);
    return { due: items.length, present: items.filter(({ id }) => withFiles.has(id)).length };
  });
  const { showAll } = useFileDesk();
  const setPolicy = (value: string) => {
    if (!policy) addJoinWay(doc, newId, { kind: 'slides', value });
    else if (value === '') removeJoinWay(doc, policy.id);
    else editJoinWay(doc, policy.id, { value });
  };
  return (
    <Panel
      level={2}
      title={t('plan.join.kind.slides')}
      icon={<FileText />}
      count={count === 0 ? undefined : count}
    >
      <p>
        <InlineText
          label={t('plan.slides.instructions')}
          value={[policy?.value, policy?.details].filter(Boolean).join(' ')}
          onCommit={setPolicy}
          placeholder={t('plan.slides.hint')}
          multiline
          readOnly={readOnly}
        />
      </p>
      {present > 0 && (
        <div className={styles.meterLine}>
          <Meter label={t('plan.slides.withFiles')} value={present} max={due} className={styles.meter} />
          <span>{t('plan.slides.received', { count: present, total: due })}</span>
        </div>
      )}
      <Button
        size="sm"
        variant="quiet"
        className={styles.files}
        icon={<Paperclip size={14} />}
        onPress={showAll}
      >
        {count === 0 ? t('common.files') : t('plan.slides.files', { count })}
      </Button>
    </Panel>
  );
}
