import type { ReactNode } from 'react';
import type { Passage } from '../../../shared/domain/versions/passages.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { Checkbox } from '../../ui/controls/checkbox.tsx';
import styles from './published-passages.module.css';

/** Published versions are the record, so they lose only what the user ticks. */
export function PublishedPassages(props: {
  readonly passages: readonly Passage[];
  readonly ticked: readonly string[];
  readonly onChange: (ticked: readonly string[]) => void;
}): ReactNode {
  const { passages, ticked, onChange } = props;
  return (
    passages.length > 0 && (
      <fieldset className={styles.passages}>
        <legend>{t('history.erase.published')}</legend>
        <div translate="no">
          {passages.map(({ words, picture }) => (
            <Checkbox
              key={words}
              label={picture || words}
              checked={ticked.includes(words)}
              onChange={(on) => onChange(on ? [...ticked, words] : ticked.filter((each) => each !== words))}
            />
          ))}
        </div>
      </fieldset>
    )
  );
}
