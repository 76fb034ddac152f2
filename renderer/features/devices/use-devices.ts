// What the dialogs of the Devices page share.

import { useEffect, useEffectEvent, useState } from 'react';
import { timeFormat } from '../../../shared/domain/calendar/time-format.ts';
import { message, UserError } from '../../../shared/i18n/message.ts';
import { errorText, t } from '../../../shared/i18n/translate.ts';
import { newDevice, storedPersonal, type ThisDevice } from '../../session/access/personal/manage-devices.ts';
import type { Personal } from '../../session/access/personal/personal-state.ts';
import type { SyncHub } from '../../session/access/sync-hub.ts';
import { type Services, useServices } from '../../session/services.tsx';

/** The first that matches counts: Edge says that it is Chrome too, and Chrome that it is Safari. */
// i18n-ignore: product names
const PROGRAMS = {
  Quorum: /Electron/,
  Edge: /Edg/,
  Firefox: /Firefox|FxiOS/,
  Chrome: /Chrom|CriOS/,
  Safari: /Safari/,
};
// i18n-ignore: product names
const SYSTEMS = {
  iPhone: /iPhone/,
  iPad: /iPad/,
  Android: /Android/,
  Windows: /Windows/,
  macOS: /Mac/,
  Linux: /Linux/,
};

/** Named by its program, its system and the time, which tells two of a kind apart. */
export function thisDevice(services: Services): ThisDevice {
  const { me, now } = services;
  const words = [PROGRAMS, SYSTEMS].flatMap(
    (names) => Object.entries(names).find(([, pattern]) => pattern.test(navigator.userAgent))?.[0] ?? [],
  );
  const [times, at] = [timeFormat(services), now()];
  return newDevice(me.device, [...words, `${times.dateOf(at)} ${times.time(at)}`].join(' · '));
}

export async function hubOf({ relays }: Services): Promise<SyncHub> {
  if (!relays) throw new UserError(message('share.error.notShared'));
  return relays.hub();
}

export function failureWords(error: unknown): string {
  const code = error instanceof Error && 'code' in error ? error.code : null;
  if (typeof code !== 'string') return errorText(error);
  return code === 'offline' ? t('share.error.offline') : t('share.error.refused', { code });
}

export interface Stored {
  readonly hub: SyncHub;
  readonly personal: Personal;
}

/** The personal room, which is begun if there is none. `null` until a relay has it, or with a `problem`. */
export function useStoredPersonal(): { readonly stored: Stored | null; readonly problem: string } {
  const services = useServices();
  const [state, setState] = useState<{ stored: Stored | null; problem: string }>({
    stored: null,
    problem: '',
  });
  const load = useEffectEvent(async (): Promise<Stored> => {
    const hub = await hubOf(services);
    return { hub, personal: await storedPersonal(hub, thisDevice(services)) };
  });
  useEffect(() => {
    load().then(
      (stored) => setState({ stored, problem: '' }),
      (error: unknown) => setState({ stored: null, problem: failureWords(error) }),
    );
  }, []);
  return state;
}
