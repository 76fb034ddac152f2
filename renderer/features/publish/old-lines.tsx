// Warns that an export is about to print old wording, which the minutes no longer have and which may have been taken out as
// secret.

import { type ReactNode, useMemo } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import type { PublishOptions } from '../../../shared/publish/publish-options.ts';
import { oldLinesOf } from '../../../shared/publish/versions/old-lines.ts';
import { Strip } from '../../ui/display/strip.tsx';
import styles from './old-lines.module.css';
import type { Outgoing } from './outgoing.ts';

export function OldLines(props: {
  readonly outgoing: Outgoing;
  readonly options: PublishOptions;
}): ReactNode {
  const {
    outgoing: { record, today = record, series },
    options,
  } = props;
  const lines = useMemo(() => oldLinesOf(record, today, options, series), [record, today, options, series]);
  return (
    lines.length > 0 && (
      <Strip tone="warn" boxed className={styles.lines}>
        {t('publish.oldLines.printed')}
        <ul translate="no">
          {lines.map((line) => (
            <li key={line} dir="auto">
              {line}
            </li>
          ))}
        </ul>
      </Strip>
    )
  );
}
