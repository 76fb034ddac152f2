import { t } from '../../../../shared/i18n/translate.ts';
import { Select } from '../../../ui/controls/select.tsx';
import { TextField } from '../../../ui/controls/text-field.tsx';
import styles from './proposals.module.css';
import type { Sort, Wanted } from './shown-proposals.ts';

/** Fewer than these are seen at a glance. */
const MANY = 8;

const SORTS: readonly Sort[] = ['order', 'longest', 'shortest', 'asker', 'topic'];

/** Finds and sorts, where there are many; stays while something is looked for or sorted. */
export function ProposalFilter(props: {
  readonly wanted: Wanted;
  /** How many there are to choose from. */
  readonly of: number;
  readonly onWanted: (wanted: Wanted) => void;
}) {
  const { wanted, onWanted } = props;
  if (props.of < MANY && wanted.find === '' && wanted.sort === 'order') return null;
  return (
    <search className={styles.find}>
      <TextField
        label={t('proposals.search.label')}
        hideLabel
        type="search"
        value={wanted.find}
        onChange={(find) => onWanted({ ...wanted, find })}
        onKeyDown={(event) => {
          if (event.key !== 'Escape' || wanted.find === '') return;
          event.preventDefault();
          event.stopPropagation();
          onWanted({ ...wanted, find: '' });
        }}
        placeholder={t('proposals.search.placeholder')}
        className={styles.grow}
      />
      <Select
        label={t('proposals.sort.label')}
        hideLabel
        items={SORTS.map((id) => ({ id, label: t(`proposals.sort.${id}`) }))}
        value={wanted.sort}
        onChange={(sort) => onWanted({ ...wanted, sort })}
        className={styles.sort}
      />
    </search>
  );
}
