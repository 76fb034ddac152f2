import type { ReactNode } from 'react';
import { addJoinWay, editJoinWay, removeJoinWay } from '../../../../shared/doc/commands/join-ways.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useFilesView, useListedFiles } from '../../../session/meeting/files/files-context.tsx';
import { useMeeting } from '../../../session/meeting/meeting-context.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { InlineText } from '../../../ui/editing/inline-text.tsx';
import { usePlan } from '../plan-context.tsx';
import { Fact } from './fact.tsx';
import styles from './facts.module.css';

/** The policy on slides in a sentence, how many items have theirs, and the files. */
export function SlidesFacts(): ReactNode {
  const { doc, newId, readOnly } = usePlan();
  const policy = useMeeting((meeting) => meeting.logistics.find(({ kind }) => kind === 'slides') ?? null);
  const withFiles = new Set(useListedFiles().map(({ item }) => item));
  const { due, present } = useMeeting((meeting) => {
    const items = meeting.days
      .flatMap((day) => day.blocks.flatMap((block) => block.items))
      .filter((item) => item.cancelled === null && item.presenters.length > 0);
    return { due: items.length, present: items.filter(({ id }) => withFiles.has(id)).length };
  });
  const { showAll } = useFilesView();
  const setPolicy = (value: string) => {
    if (!policy) addJoinWay(doc, newId, { kind: 'slides', value });
    else if (value === '') removeJoinWay(doc, policy.id);
    else editJoinWay(doc, policy.id, { value });
  };
  return (
    <>
      {(policy || !readOnly) && (
        <Fact name={t('plan.join.kind.slides')}>
          <InlineText
            label={t('plan.slides.instructions')}
            value={[policy?.value, policy?.details].filter(Boolean).join(' ')}
            onCommit={setPolicy}
            placeholder={t('plan.slides.hint')}
            multiline
            readOnly={readOnly}
            className={styles.value}
          />
        </Fact>
      )}
      <Fact name={t('common.files')}>
        <Button variant="quiet" className={styles.edit} onPress={showAll}>
          <span className={styles.link}>{t('plan.slides.showFiles')}</span>
        </Button>
        {present > 0 && (
          <span className={styles.hint}>{t('plan.slides.received', { count: present, total: due })}</span>
        )}
      </Fact>
    </>
  );
}
