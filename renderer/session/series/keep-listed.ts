// Carries the user's claims and name into the documents that are not open: series, and meetings that are still to come.

import type { Dispose } from '../../../shared/base/disposer.ts';
import { nameEntry } from '../../../shared/doc/commands/people.ts';
import { applyClaim } from '../../../shared/doc/people/write-claims.ts';
import { writeAsSeed } from '../../../shared/doc/series/seeds.ts';
import {
  claimIn,
  latestClaim,
  listingOf,
  ownPersonId,
  renamed,
} from '../../../shared/domain/people/claims.ts';
import { meansWriter } from '../../../shared/domain/people/person-search.ts';
import type { MeetingRegister } from '../../../shared/domain/registers/register-lines.ts';
import { isPast } from '../../../shared/domain/run/meeting-over.ts';
import type { Registers } from '../../../shared/domain/series/series-registers.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { cleanName } from '../identity.ts';
import { editStored } from '../library/edit-stored.ts';
import { registerStoreOf } from '../library/register-store.ts';
import { type SeriesServices, todayIn } from './series-services.ts';

/** `tried` holds the writes that were made or refused, so that each is tried once. A meeting that is still arriving is tried again. */
export async function spreadClaims(
  services: SeriesServices,
  { series, registers }: Registers,
  tried = new Set<string>(),
): Promise<void> {
  const { user, name } = services.me;
  const today = todayIn(services, null);
  const scopes = new Map<string, MeetingRegister[]>();
  for (const each of [...series, ...registers]) {
    const scope = scopes.get(each.seriesId ?? each.meeting) ?? [];
    scopes.set(each.seriesId ?? each.meeting, scope);
    scope.push(each);
  }
  await nameOwnEntries(services, [...series, ...registers], tried);
  for (const rosters of scopes.values()) {
    const latest = latestClaim(rosters, user);
    if (!latest) continue;
    const claim = renamed(latest, cleanName(name));
    const behind = rosters.filter((each) => {
      const known = claimIn(each, user);
      const isComing = each.lastDay !== null && !each.isFinal && !isPast(each, today);
      if (each.kind === 'tasks' ? !known : !each.kind && !isComing) return false;
      return (known?.revision ?? -1) < claim.revision;
    });
    for (const { meeting } of behind) {
      const attempt = `${meeting} ${claim.revision}`;
      if (tried.has(attempt)) continue;
      tried.add(attempt);
      const listing = listingOf(rosters, user, claim);
      const listed = await editStored(services)(meeting, (doc) =>
        writeAsSeed(doc, (to) => applyClaim(to, listing)),
      );
      if (!listed.ok && listed.error === t('app.open.notSynced')) tried.delete(attempt);
    }
  }
}

/** Whoever wrote "@me" without a name is listed under that word. Their name replaces it, in past meetings too. */
async function nameOwnEntries(
  services: SeriesServices,
  all: readonly MeetingRegister[],
  tried: Set<string>,
): Promise<void> {
  const [own, name] = [ownPersonId(services.me.user), cleanName(services.me.name)];
  if (name === '' || meansWriter(name)) return;
  for (const { meeting, people } of all) {
    const entry = people.find(({ id }) => id === own);
    if (!entry || tried.has(meeting) || (entry.name !== '' && !meansWriter(entry.name))) continue;
    tried.add(meeting);
    await editStored(services)(meeting, (doc) => nameEntry(doc, own, name), 'ownName');
  }
}

/** Start it anew when the user's name changes. */
export function keepListed(services: SeriesServices): Dispose {
  const store = registerStoreOf(services.library);
  const tried = new Set<string>();
  let [queue, isOn] = [Promise.resolve(), true];
  const check = (): void => {
    queue = queue
      .then(async () => {
        const { all } = store.getState();
        if (all && isOn) await spreadClaims(services, all, tried);
      })
      .catch((error: unknown) => console.warn('A list of people was not updated', error));
  };
  const [stop, release] = [store.subscribe(check), store.retain()];
  check();
  return () => {
    isOn = false;
    stop();
    release();
  };
}
