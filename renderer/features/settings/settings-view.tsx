// What the person chooses for this computer. Every change applies at once and is kept; there is no Save button.

import {
  AppWindow,
  Archive,
  Bell,
  CalendarDays,
  ChevronLeft,
  FileText,
  FolderSync,
  Globe,
  Monitor,
  PenLine,
  Radio,
  UsersRound,
} from 'lucide-react';
import { lazy, type ReactNode, Suspense, useState } from 'react';
import { useStore } from 'zustand';
import { computerZone } from '../../../shared/domain/calendar/zones.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { useServices } from '../../session/services.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { Segmented } from '../../ui/controls/segmented.tsx';
import { Switch } from '../../ui/controls/switch.tsx';
import { TextField } from '../../ui/controls/text-field.tsx';
import { ZoneBox } from '../../ui/controls/zone-box.tsx';
import { Dialog } from '../../ui/overlays/dialog.tsx';
import { BackupsGroup } from './backups/backups-group.tsx';
import { CalendarGroup } from './calendar-group.tsx';
import { ConnectionGroup } from './connection-group.tsx';
import { DesktopGroup } from './desktop-group.tsx';
import { NoticesGroup } from './notices-group.tsx';
import type { Density, PreferencesStore, Theme } from './preferences.ts';
import { RegionGroup } from './region-group.tsx';
import { ServerOffer } from './server-offer.tsx';
import { Group, GroupLink, Row } from './settings-rows.tsx';
import styles from './settings-view.module.css';

/** This is no `lazyCode`, because a browser loads all of those to work offline. */
const MarkdownFolderGroup = lazy(async () => ({
  default: (await import('./markdown-folder-group.tsx')).MarkdownFolderGroup,
}));

const THEMES: readonly Theme[] = ['system', 'light', 'dark'];
const DENSITIES: readonly Density[] = ['compact', 'normal', 'roomy'];

/** Set by the build from package.json. */
const version = String(import.meta.env.QUORUM_VERSION);

export function SettingsView(props: {
  readonly preferences: PreferencesStore;
  readonly homeHref: string;
  readonly devicesHref: string;
  /** The code of a link that offers a sync server, or ''. */
  readonly offered?: string;
  readonly startsAtCalendar: boolean;
}) {
  const { preferences } = props;
  const chosen = useStore(preferences);
  const { backups, host, now } = useServices();
  return (
    <div className={styles.page}>
      {props.offered && <ServerOffer code={props.offered} preferences={preferences} />}
      <header className={styles.bar}>
        <a href={props.homeHref} className={styles.back} aria-label={t('common.home')}>
          <ChevronLeft />
        </a>
        <h1>{t('common.settings')}</h1>
      </header>
      <nav className={styles.groups} aria-label={t('settings.sections')}>
        <GroupLink to="you" icon={<UsersRound />} name={t('settings.profile')} />
        <GroupLink to="look" icon={<Monitor />} name={t('settings.appearance')} />
        <GroupLink to="region" icon={<Globe />} name={t('settings.region')} />
        <GroupLink to="writing" icon={<PenLine />} name={t('settings.writing')} />
        <GroupLink to="notices" icon={<Bell />} name={t('settings.timer')} />
        {host.calendar && <GroupLink to="calendar" icon={<CalendarDays />} name={t('calendar.title')} />}
        <GroupLink to="connection" icon={<Radio />} name={t('settings.connection')} />
        {host.shell && <GroupLink to="desktop" icon={<AppWindow />} name={t('desktop.settings.title')} />}
        {backups && <GroupLink to="backups" icon={<Archive />} name={t('settings.backups')} />}
        {host.markdownFolders && (
          <GroupLink to="folder" icon={<FolderSync />} name={t('desktop.folder.title')} />
        )}
        <GroupLink to="about" icon={<FileText />} name={t('settings.about')} />
      </nav>
      <main className={styles.main}>
        <div className={styles.column}>
          <Group id="you" name={t('settings.profile')}>
            <Row label={t('common.name')} hint={t('common.yourNameHint')}>
              <TextField
                label={t('common.name')}
                hideLabel
                className={styles.field}
                value={chosen.name}
                onChange={(name) => preferences.setState({ name })}
                maxLength={120}
                autoComplete="name"
              />
            </Row>
            <Row
              label={t('settings.zone')}
              hint={
                chosen.zone ? t('settings.zone.manual') : t('settings.zone.device', { zone: computerZone() })
              }
            >
              <ZoneBox
                label={t('settings.zone')}
                hideLabel
                className={styles.field}
                value={chosen.zone}
                none={t('settings.zone.automatic')}
                at={now()}
                onZone={(zone) => preferences.setState({ zone })}
              />
            </Row>
            <Row label={t('share.devices.title')} hint={t('share.devices.hint')}>
              <Button onPress={() => location.assign(props.devicesHref)}>{t('share.devices.open')}</Button>
            </Row>
          </Group>
          <Group id="look" name={t('settings.appearance')}>
            <Row
              label={t('settings.theme')}
              hint={host.shell && /Linux/.test(navigator.userAgent) && t('settings.theme.restart')}
            >
              <Segmented
                label={t('settings.theme')}
                options={THEMES.map((id) => ({ id, label: t(`settings.theme.${id}`) }))}
                value={chosen.theme}
                onChange={(theme) => preferences.setState({ theme })}
              />
            </Row>
            <Row label={t('settings.density')} hint={t('settings.density.hint')}>
              <Segmented
                label={t('settings.density')}
                options={DENSITIES.map((id) => ({ id, label: t(`settings.density.${id}`) }))}
                value={chosen.density}
                onChange={(density) => preferences.setState({ density })}
              />
            </Row>
          </Group>
          <RegionGroup preferences={preferences} />
          <Group id="writing" name={t('settings.writing')}>
            <Row label={t('settings.suggestions')} hint={t('settings.suggestions.hint')}>
              <Switch
                label={t('settings.suggestions')}
                hideLabel
                checked={chosen.suggestions}
                onChange={(suggestions) => preferences.setState({ suggestions })}
              />
            </Row>
          </Group>
          <NoticesGroup preferences={preferences} isDesktop={Boolean(host.shell)} />
          {host.calendar && (
            <CalendarGroup
              key={String(props.startsAtCalendar)}
              calendar={host.calendar}
              takesFocus={props.startsAtCalendar}
            />
          )}
          <ConnectionGroup preferences={preferences} />
          {backups && host.shell && <DesktopGroup shell={host.shell} backups={backups} />}
          {backups && <BackupsGroup backups={backups} />}
          {host.markdownFolders && (
            <Suspense>
              <MarkdownFolderGroup disk={host.markdownFolders} />
            </Suspense>
          )}
          <Group id="about" name={t('settings.about')}>
            <Row label={t('settings.about.version', { version })} hint={t('settings.about.hint')}>
              <span className={styles.hint}>
                {host.kind === 'desktop' ? t('settings.about.desktop') : t('settings.about.browser')}
              </span>
            </Row>
            <Row label={t('settings.about.data')} hint={t('settings.about.dataHint')}>
              {null}
            </Row>
            <LicensesRow />
          </Group>
        </div>
      </main>
    </div>
  );
}

/** The licence texts of Quorum and of all that it includes, from the file that the build puts beside the page. */
function LicensesRow(): ReactNode {
  const [phase, setPhase] = useState<'closed' | 'loading' | 'open' | 'failed'>('closed');
  const [text, setText] = useState('');
  const show = async (): Promise<void> => {
    setPhase('loading');
    const response = await fetch('THIRD-PARTY-LICENSES.txt');
    if (!response.ok) return setPhase('failed');
    setText(await response.text());
    setPhase('open');
  };
  const title = t('settings.about.licenses');
  return (
    <Row
      label={title}
      hint={phase === 'failed' && <span role="alert">{t('settings.about.licensesFailed')}</span>}
    >
      <Button isPending={phase === 'loading'} onPress={() => void show().catch(() => setPhase('failed'))}>
        {t('settings.about.showLicenses')}
      </Button>
      <Dialog title={title} size="lg" isOpen={phase === 'open'} onClose={() => setPhase('closed')}>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: lets the keyboard scroll the text */}
        <article lang="en" aria-label={title} tabIndex={0} className={styles.licenses}>
          {text}
        </article>
      </Dialog>
    </Row>
  );
}
