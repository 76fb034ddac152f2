import type { ReactNode } from 'react';
import styles from './zone-name.module.css';

/** The zone of the time before it, where the table is too narrow for its headings. A row's start names it aloud. */
export function ZoneName({ city }: { readonly city: string | null }): ReactNode {
  return city && <span className={styles.zone} data-zone={city} aria-hidden />;
}
