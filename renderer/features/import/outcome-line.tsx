import { ListPlus, Pencil } from 'lucide-react';
import { createContext, use } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import { IconButton } from '../../ui/controls/button.tsx';
import { Chip } from '../../ui/display/chip.tsx';
import { excerpt } from './correction-words.ts';
import styles from './import-view.module.css';

export interface Outcome {
  readonly id: string;
  readonly kind: 'action' | 'decision' | 'motion';
  readonly text: string;
  readonly who?: string;
  /** A motion's result, or when a task is due. */
  readonly detail: string;
}

/** Opens the form for an outcome's task. Missing where the file cannot be corrected. */
export const EditTask = createContext<((id: string) => void) | undefined>(undefined);

export function OutcomeLine({ id, kind, text, who, detail }: Outcome) {
  const edit = use(EditTask);
  const isTask = kind === 'action';
  return (
    <p className={styles.outcome}>
      <span>
        <Chip tone={isTask ? 'accent' : 'decision'}>{t(`import.role.${kind}`)}</Chip> {text}
        {who && <span className={styles.who}> · {who}</span>}
        {detail && <span className={styles.who}> · {detail}</span>}{' '}
        {who === '' && <Chip tone="warn">{t('import.unassigned')}</Chip>}
      </span>
      {edit && kind !== 'motion' && (
        <IconButton
          size="sm"
          label={`${t(isTask ? 'import.editTask' : 'import.addTask')}: ${t('import.quoted', { text: excerpt(text) })}`}
          icon={isTask ? <Pencil /> : <ListPlus />}
          onPress={() => edit(id)}
        />
      )}
    </p>
  );
}
