import type { ReactNode } from 'react';
import { t } from '../../../../shared/i18n/translate.ts';
import styles from './facts.module.css';
import { JoinPanel } from './join-panel.tsx';
import { LanguageFact } from './language-fact.tsx';
import { NextPanel } from './next-panel.tsx';
import { SeriesFact } from './series-fact.tsx';
import { SlidesFacts } from './slides-fact.tsx';
import { TicketsFact } from './tickets-fact.tsx';
import { VotingFact } from './voting-fact.tsx';
import { ZoneFacts } from './zone-fact.tsx';

/** What is set once and seldom read. A row that is not set offers to set it, and is left out for a viewer. */
export function Details({ id }: { readonly id: string }): ReactNode {
  return (
    <section id={id} aria-label={t('plan.details')} className={styles.details}>
      <ul className={styles.list}>
        <ZoneFacts />
        <SeriesFact />
        <LanguageFact />
        <TicketsFact />
        <VotingFact />
        <SlidesFacts />
      </ul>
      <JoinPanel />
      <NextPanel />
    </section>
  );
}
