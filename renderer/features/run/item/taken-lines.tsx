// Shows somebody who does not read a closed item what they wrote as its reader, and their lines that a release up to 0.10
// moved into it.

import type { ReactNode } from 'react';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useSetting } from '../../../session/library/use-setting.ts';
import { useClosedItem } from '../../../session/meeting/closed/use-closed.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import styles from './item-page.module.css';

export function TakenLines({ item }: { readonly item: ItemId }): ReactNode {
  const [all] = useSetting(`closed.taken.${useOpenMeeting().id}`);
  const taken = Object.entries(all).flatMap(([key, words]) => (key.startsWith(`${item} `) ? words : []));
  const closed = useClosedItem(item);
  return (
    <>
      <Lines heading={t('closed.taken.heading')} lines={taken} />
      {closed?.item === item && <Lines heading={t('closed.former')} lines={closed.formerLines} />}
    </>
  );
}

function Lines({
  heading,
  lines,
}: {
  readonly heading: string;
  readonly lines: readonly string[];
}): ReactNode {
  if (lines.length === 0) return null;
  return (
    <section className={`${styles.prep} ${styles.aside}`} aria-label={heading}>
      <h2 className={styles.heading}>{heading}</h2>
      {[...new Set(lines)].map((words) => (
        <p key={words}>{words}</p>
      ))}
    </section>
  );
}
