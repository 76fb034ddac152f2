// Whether the imported files are attached to their meetings, where everybody who is invited can open them.

import { t } from '../../../shared/i18n/translate.ts';
import { isScan, whyNoSource } from '../../../shared/import/kept-source.ts';
import { Checkbox } from '../../ui/controls/checkbox.tsx';
import type { Asking } from './date-questions.tsx';
import styles from './import-view.module.css';
import type { Candidate } from './use-duplicates.ts';

const REFUSALS = { unseen: 'import.originalUnseen', 'too-large': 'import.originalTooLarge' } as const;

export function OriginalChoice(props: { readonly files: readonly Candidate[]; readonly asking: Asking }) {
  const { answers, onAnswers } = props.asking;
  const documents = props.files.filter(({ opened }) => opened.kind === 'page');
  const reasons = documents.map(({ opened, source }) => whyNoSource(opened, source.bytes));
  const ticks = documents
    .filter((_, index) => reasons[index] === null)
    .map(({ opened }) => answers.attachesOriginals ?? isScan(opened));
  return (
    <>
      {ticks.length > 0 && (
        <p className={styles.kept}>
          <Checkbox
            label={t('import.attachOriginal', { count: documents.length })}
            checked={ticks.every(Boolean)}
            indeterminate={ticks.includes(true) && ticks.includes(false)}
            onChange={(attachesOriginals) => onAnswers({ ...answers, attachesOriginals })}
          />
        </p>
      )}
      {[...Map.groupBy(documents, (_, index) => reasons[index])].map(
        ([reason, refused]) =>
          reason && (
            <p key={reason} className={styles.kept}>
              {t(REFUSALS[reason], { name: refused[0]?.source.name ?? '', more: refused.length - 1 })}
            </p>
          ),
      )}
    </>
  );
}
