// The versions of the meeting by day, latest first, the meeting as it is now above them. Arrow keys choose.

import { Header } from 'react-aria-components/Header';
import { ListBox, ListBoxItem, ListBoxSection } from 'react-aria-components/ListBox';
import type { Writer } from '../../../shared/doc/writers.ts';
import type { Clocks } from '../../../shared/doc/written-since.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { useTimeFormat } from '../../session/meeting/use-time-format.ts';
import type { Version } from '../../session/meeting/versions.ts';
import { cx } from '../../ui/cx.ts';
import { useMayTakeFocus } from '../../ui/late-focus.ts';
import type { PublishedVersion } from './published-versions.ts';
import { NOW } from './selection.ts';
import styles from './version-list.module.css';
import {
  byDay,
  clocksOfVersion,
  sizeWords,
  versionDetail,
  versionTitle,
  writersWords,
} from './version-words.ts';

export interface VersionListProps {
  readonly versions: readonly Version[];
  readonly published: readonly PublishedVersion[];
  readonly selected: string;
  readonly onSelect: (id: string) => void;
  /** How far each client of the document has written now. */
  readonly clocks: Clocks;
  readonly writers: ReadonlyMap<number, Writer>;
}

export function VersionList({ versions, published, selected, onSelect, clocks, writers }: VersionListProps) {
  const times = useTimeFormat();
  const mayTakeFocus = useMayTakeFocus();
  const [latest] = versions;
  const since = latest ? writersWords(clocksOfVersion(latest), clocks, writers) : '';
  const writersOf = (version: Version): string => {
    const before = versions[versions.indexOf(version) + 1];
    return writersWords(before ? clocksOfVersion(before) : null, clocksOfVersion(version), writers);
  };
  return (
    <ListBox
      aria-label={t('history.versions')}
      // Whoever opens history by its keys chooses a version by the arrow keys next.
      autoFocus={mayTakeFocus()}
      selectionMode="single"
      selectionBehavior="replace"
      disallowEmptySelection
      selectedKeys={[selected]}
      onSelectionChange={(keys) => {
        const [key] = keys;
        if (typeof key === 'string' && key !== selected) onSelect(key);
      }}
      className={styles.list ?? ''}
    >
      <ListBoxItem id={NOW} textValue={t('history.now')} className={styles.version ?? ''}>
        <span className={styles.title}>{t('history.now')}</span>
        <span className={styles.detail}>{since || t('history.current')}</span>
      </ListBoxItem>
      {published.length > 0 && (
        <ListBoxSection>
          <Header className={styles.day ?? ''}>{t('library.minutes.published')}</Header>
          {published.map(({ id, label, publication: { at, by } }) => (
            <ListBoxItem key={id} id={id} textValue={label} className={cx(styles.version, styles.named)}>
              <span className={styles.title}>{label}</span>
              <span className={styles.detail}>
                {[times.date(at, 'short'), by].filter(Boolean).join(' · ')}
              </span>
            </ListBoxItem>
          ))}
        </ListBoxSection>
      )}
      {byDay(versions, times).map((day) => (
        <ListBoxSection key={day.date}>
          <Header className={styles.day ?? ''}>{day.heading}</Header>
          {day.versions.map((version) => (
            <ListBoxItem
              key={version.id}
              id={version.id}
              textValue={versionTitle(version)}
              className={cx(styles.version, version.why === 'named' && styles.named)}
            >
              <span className={styles.title}>
                <time>{times.time(version.at)}</time> {versionTitle(version)}
              </span>
              <span className={styles.size}>{sizeWords(version.size)}</span>
              <span className={styles.detail}>{versionDetail(version, writersOf(version))}</span>
            </ListBoxItem>
          ))}
        </ListBoxSection>
      ))}
    </ListBox>
  );
}
