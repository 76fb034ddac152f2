// Everything that is true about the connection, in plain words, in one place: what is saved here, who has what, the
// clock, what happened, and what one can do. Diagnostics behind Details.

import { Check, Circle, Clock, RotateCw, TriangleAlert } from 'lucide-react';
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { t } from '../../../../shared/i18n/translate.ts';
import { isReadOnly } from '../../../session/library/rooms/room-memory.ts';
import { usePeopleHere, useSync } from '../../../session/meeting/meeting-context.tsx';
import { useSeconds } from '../../../session/meeting/people/use-people.ts';
import { mergeWords } from '../../../session/meeting/room/sync-log.ts';
import { useSaveWords } from '../../../session/meeting/saving/use-save-words.ts';
import { useTimeFormat } from '../../../session/meeting/use-time-format.ts';
import { useStorageExpiry } from '../../../session/use-storage-expiry.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { Switch } from '../../../ui/controls/switch.tsx';
import { Strip } from '../../../ui/display/strip.tsx';
import { SignInLink } from '../network/sign-in-link.tsx';
import { SidePanel } from '../side-panel.tsx';
import { ConnectionDetails } from './connection-details.tsx';
import styles from './connection-panel.module.css';
import { PeopleRows } from './people-rows.tsx';
import { asksForAct, clockWords, hintWords, stateSentence, unsentWords } from './sync-words.ts';
import { useSyncFacts } from './use-sync-facts.ts';

export interface ConnectionPanelProps {
  readonly onClose: () => void;
  readonly onShare: () => void;
  readonly onShowMerge: (id: string) => void;
}

export function ConnectionPanel(props: ConnectionPanelProps) {
  const facts = useSyncFacts();
  const sync = useSync();
  const { status, shared, byChoice } = facts;
  const hint = status.hint && hintWords(status.hint);
  const needsAct = status.hint !== null && asksForAct(status.hint);
  return (
    <SidePanel title={t('share.panel.title')} onClose={props.onClose}>
      <p className={styles.sentence}>
        {stateSentence(status, facts, isReadOnly(facts.room))} <SignInLink problem={status.unreachable} />
      </p>
      {hint && (
        <Strip boxed tone={needsAct ? 'warn' : 'neutral'} className={styles.hint}>
          <strong>{hint.title}</strong> {hint.text}
        </Strip>
      )}
      <ul className={styles.facts}>
        <SavedFact />
        <EvictionFact />
        {/* Changes that can no longer be sent are not counted, so nothing is claimed about them. */}
        {shared && !facts.ended && !facts.hasUnsendable && <ConfirmedFact />}
        {shared && <ClockFact />}
      </ul>
      {shared ? (
        <>
          <div className={styles.acts}>
            <Switch
              label={t('share.panel.workOffline')}
              checked={byChoice}
              onChange={(offline) => void sync.setOffline(offline)}
              className={styles.offline}
            />
            <Button size="sm" icon={<RotateCw size={14} />} isDisabled={byChoice} onPress={sync.tryNow}>
              {t('share.tryNow')}
            </Button>
            <Button size="sm" onPress={props.onShare}>
              {t('share.panel.share')}
            </Button>
          </div>
          {byChoice && facts.room?.invite.series && <p>{t('share.panel.seriesSyncs')}</p>}
          <PeopleList />
          <Merges onShowMerge={props.onShowMerge} />
          <Log />
          <ConnectionDetails />
        </>
      ) : (
        <Button variant="primary" onPress={props.onShare}>
          {t('share.title')}
        </Button>
      )}
    </SidePanel>
  );
}

function Fact(props: { readonly icon: ReactNode; readonly children: ReactNode }) {
  return (
    <li>
      {props.icon}
      <span>{props.children}</span>
    </li>
  );
}

function SavedFact() {
  const { state, words } = useSaveWords();
  return (
    <Fact
      icon={
        state === 'failed' || state === 'deleted' ? (
          <TriangleAlert className={styles.bad} />
        ) : (
          <Check className={styles.good} />
        )
      }
    >
      {words}
    </Fact>
  );
}

/** Shown in a browser that has not promised to keep this site's data. */
function EvictionFact() {
  if (useStorageExpiry() === 'never') return null;
  return <Fact icon={<TriangleAlert className={styles.quiet} />}>{t('share.panel.eviction')}</Fact>;
}

function ConfirmedFact() {
  const { status, onTheWay } = useSyncFacts();
  const times = useTimeFormat();
  const { lastConfirmedAt } = status;
  const pending = unsentWords(status) || (status.isRefusedElsewhere ? t('share.panel.seriesRefused') : '');
  const isSynced = !pending && onTheWay === 0 && lastConfirmedAt !== null;
  return (
    <Fact icon={isSynced ? <Check className={styles.good} /> : <Circle className={styles.quiet} />}>
      {isSynced ? t('share.panel.synced') : pending || t('share.panel.unconfirmed')}
      {lastConfirmedAt !== null &&
        ` · ${t('share.panel.lastSynced', { time: times.moment(lastConfirmedAt) })}`}
    </Fact>
  );
}

function ClockFact() {
  const { clock } = useSync();
  useSeconds(true);
  return (
    <Fact icon={<Clock className={styles.quiet} />}>
      {clockWords(clock.uncertaintyMs(), clock.offsetMs())}
    </Fact>
  );
}

function PeopleList() {
  const people = usePeopleHere();
  return (
    <section aria-labelledby="connection-people" className={styles.section}>
      <h3 id="connection-people">{t('common.people')}</h3>
      <PeopleRows />
      {people.length === 0 && <p className={styles.note}>{t('share.members.empty')}</p>}
    </section>
  );
}

function Merges({ onShowMerge }: Pick<ConnectionPanelProps, 'onShowMerge'>) {
  const times = useTimeFormat();
  const merges = useStore(useSync().merges, ({ merges }) => merges);
  if (merges.length === 0) return null;
  return (
    <section aria-labelledby="connection-merges" className={styles.section}>
      <h3 id="connection-merges">{t('share.panel.merged')}</h3>
      <ul>
        {merges.toReversed().map((merge) => (
          <li key={merge.id} className={styles.line}>
            <time>{times.time(merge.at)}</time>
            <span>{mergeWords(merge)}</span>
            <Button size="sm" variant="quiet" onPress={() => onShowMerge(merge.id)}>
              {t('common.show')}
            </Button>
          </li>
        ))}
      </ul>
    </section>
  );
}

const LOGGED = 40;

function Log() {
  const times = useTimeFormat();
  const lines = useStore(useSync().log, ({ lines }) => lines);
  if (lines.length === 0) return null;
  return (
    <section aria-labelledby="connection-log" className={styles.section}>
      <h3 id="connection-log">{t('share.panel.log')}</h3>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, and keys must be able to scroll it */}
      <ul className={styles.log} tabIndex={0} aria-labelledby="connection-log">
        {lines
          .slice(-LOGGED)
          .toReversed()
          .map((line) => (
            <li key={`${line.at} ${line.text}`} className={styles.line}>
              <time>{times.time(line.at)}</time>
              <span>{line.text}</span>
            </li>
          ))}
      </ul>
    </section>
  );
}
