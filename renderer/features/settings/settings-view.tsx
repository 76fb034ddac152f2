// What the person chooses for this computer. Every change applies at once and is kept; there is no Save button.

import {
  Archive,
  Bell,
  ChevronLeft,
  FileText,
  Globe,
  Monitor,
  PenLine,
  Radio,
  UsersRound,
} from 'lucide-react';
import { useStore } from 'zustand';
import { useServices } from '../../session/services.tsx';
import { Segmented } from '../../ui/segmented.tsx';
import { Switch } from '../../ui/switch.tsx';
import { TextField } from '../../ui/text-field.tsx';
import { ZoneBox } from '../../ui/zone-box.tsx';
import { BackupsGroup } from './backups/backups-group.tsx';
import { computerZone } from './computer-zone.ts';
import { ConnectionGroup } from './connection-group.tsx';
import { NoticesGroup } from './notices-group.tsx';
import type { Density, PreferencesStore, Theme } from './preferences.ts';
import { RegionGroup } from './region-group.tsx';
import { Group, GroupLink, Row } from './settings-rows.tsx';
import styles from './settings-view.module.css';

const THEMES: readonly { id: Theme; label: string }[] = [
  { id: 'system', label: 'System' },
  { id: 'light', label: 'Light' },
  { id: 'dark', label: 'Dark' },
];
const DENSITIES: readonly { id: Density; label: string }[] = [
  { id: 'compact', label: 'Compact' },
  { id: 'normal', label: 'Normal' },
  { id: 'roomy', label: 'Roomy' },
];

/** Set by the build from package.json. */
const version = String(import.meta.env.QUORUM_VERSION);

export function SettingsView(props: { readonly preferences: PreferencesStore; readonly homeHref: string }) {
  const { preferences } = props;
  const chosen = useStore(preferences);
  const { backups, host, now } = useServices();
  return (
    <div className={styles.page}>
      <header className={styles.bar}>
        <a href={props.homeHref} className={styles.back} aria-label="Home">
          <ChevronLeft />
        </a>
        <h1>Settings</h1>
      </header>
      <nav className={styles.groups} aria-label="Groups of settings">
        <GroupLink to="you" icon={<UsersRound />} name="You" />
        <GroupLink to="look" icon={<Monitor />} name="Appearance" />
        <GroupLink to="region" icon={<Globe />} name="Region" />
        <GroupLink to="writing" icon={<PenLine />} name="Writing" />
        <GroupLink to="notices" icon={<Bell />} name="Timer and notifications" />
        <GroupLink to="connection" icon={<Radio />} name="Connection" />
        {backups && <GroupLink to="backups" icon={<Archive />} name="Backups" />}
        <GroupLink to="about" icon={<FileText />} name="About" />
      </nav>
      <main className={styles.main}>
        <div className={styles.column}>
          <Group id="you" name="You">
            <Row label="Name" hint="Others see it beside what you write and do in meetings you share">
              <TextField
                label="Name"
                hideLabel
                className={styles.field}
                value={chosen.name}
                onChange={(name) => preferences.setState({ name })}
                maxLength={200}
                autoComplete="name"
              />
            </Row>
            <Row
              label="Your time zone"
              hint={chosen.zone ? 'Chosen here' : `Follows this computer: ${computerZone()}`}
            >
              <ZoneBox
                label="Your time zone"
                hideLabel
                className={styles.field}
                value={chosen.zone}
                none="As this computer"
                at={now()}
                onZone={(zone) => preferences.setState({ zone })}
              />
            </Row>
          </Group>
          <Group id="look" name="Appearance">
            <Row label="Theme">
              <Segmented
                label="Theme"
                options={THEMES}
                value={chosen.theme}
                onChange={(theme) => preferences.setState({ theme })}
              />
            </Row>
            <Row label="Density" hint="Rows of agenda and tables">
              <Segmented
                label="Density"
                options={DENSITIES}
                value={chosen.density}
                onChange={(density) => preferences.setState({ density })}
              />
            </Row>
          </Group>
          <RegionGroup preferences={preferences} />
          <Group id="writing" name="Writing">
            <Row
              label="Suggestions"
              hint="Offers to make a line like “Agreed that ...” a decision, and “Mara to ... by Friday” an action item"
            >
              <Switch
                label="Suggestions"
                hideLabel
                checked={chosen.suggestions}
                onChange={(suggestions) => preferences.setState({ suggestions })}
              />
            </Row>
          </Group>
          <NoticesGroup preferences={preferences} />
          <ConnectionGroup preferences={preferences} />
          {backups && <BackupsGroup backups={backups} />}
          <Group id="about" name="About">
            <Row label={`Quorum ${version}`} hint="Plan, run, minute and publish meetings. MIT licence.">
              <span className={styles.hint}>{host.kind === 'desktop' ? 'Desktop app' : 'In a browser'}</span>
            </Row>
            <Row
              label="Where your meetings are"
              hint="On this computer, in the storage of this app. A meeting goes to others only when you share it."
            >
              {null}
            </Row>
          </Group>
        </div>
      </main>
    </div>
  );
}
