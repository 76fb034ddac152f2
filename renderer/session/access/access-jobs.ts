// The background work that the secret settings ask for: unfinished changes of access, lost keys, and the personal room.

import { bytesToHex } from '@noble/hashes/utils.js';
import { debounce } from '../../../shared/base/debounce.ts';
import { readSetting, type SettingKey, type SettingValue } from '../../../shared/settings/settings.ts';
import { SECRETS } from '../../storage/keys/vault.ts';
import type { SharedMeeting } from '../library/rooms/shared-meetings.ts';
import type { BackgroundContext } from './background-pass.ts';
import { finishChange } from './change-access.ts';
import type { Job, MeetingWatcher } from './meeting-watcher.ts';
import { personalRelays } from './personal/personal-state.ts';
import { watchPersonal } from './personal/personal-sync.ts';
import { exposedLinks, replaceLostKeys } from './replace-lost-keys.ts';

/** By the rest of their keys. */
export type Secrets = ReadonlyMap<string, unknown>;

const RETRY_MS = 15_000;

/** `meetings` includes deleted ones. `revision` changes whenever the keys of a meeting do. */
export function accessJobs(
  context: BackgroundContext,
  meetings: readonly SharedMeeting[],
  secrets: Secrets,
  revision: string,
): Map<string, Job> {
  const setting = <K extends SettingKey>(key: K): SettingValue<K> =>
    readSetting(key, secrets.get(key.slice(SECRETS.length)));
  const jobs = new Map<string, Job>();
  const changes = setting('secret:access-changes');
  for (const change of changes)
    jobs.set(bytesToHex(change.seed), {
      relays: change.invite.relays,
      scope: change.invite.meeting,
      revision: '',
      watch: () => keepTrying(() => finishChange(context.hub, change)),
    });

  const lost = new Set([...setting('secret:lost-keys'), ...Object.keys(setting('secret:successors'))]);
  for (const link of lost.size > 0 ? exposedLinks(meetings, (key) => lost.has(key)) : [])
    jobs.set(`${link.id} ${bytesToHex(link.room.invite.secret)} ${changes.length} ${lost.size}`, {
      relays: link.room.invite.relays,
      scope: link.room.invite.meeting,
      revision: '',
      watch: ({ client }) => keepTrying(() => replaceLostKeys(context, link, client)),
    });

  const personal = setting('secret:personal');
  if (personal && !personal.isShutOut) {
    const relays = personalRelays(
      personal,
      meetings.flatMap(({ room, summary }) => (summary.deletedAt === null ? [room] : [])),
    );
    jobs.set(`${bytesToHex(personal.secret)} ${relays}`, {
      relays,
      revision,
      watch: (relay) => watchPersonal(context, { ...personal, relays }, relay),
    });
  }
  return jobs;
}

function keepTrying(work: () => Promise<void>): MeetingWatcher {
  let stopped = false;
  const attempt = debounce(() => {
    work().catch((error: unknown) => {
      if (stopped) return;
      console.warn('A change of access could not be finished', error);
      attempt.after(RETRY_MS);
    });
  });
  attempt();
  return {
    recheck: () => {},
    stop: () => {
      stopped = true;
      attempt.cancel();
    },
  };
}
