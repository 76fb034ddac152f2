// Hosting from this computer: on its network, and over the internet through the peer-to-peer tunnel. The settings say
// what should run and `reconcile` makes it so, which covers a press of a button, a restart and a crash alike.
// Both run in processes of their own: whatever comes from the network, the windows stay quick.

import type { NetworkInterfaceInfo } from 'node:os';
import { fail, ok, type Result } from '../../shared/base/result.ts';
import { t } from '../../shared/i18n/translate.ts';
import type { LanState, PeerState } from '../../shared/ipc/contract.ts';
import type { IpcError } from '../../shared/ipc/errors.ts';
import { lanHosts } from '../relay/lan-addresses.ts';
import type { Settings, SettingsFile } from './settings-file.ts';

/** Tried first where no port was in use before. */
const USUAL_PORT = 4718;
/** An invite has room for eight addresses in all. */
const MAX_IP_ADDRESSES = 3;
/** Failed starts in a row after which only the user tries again. */
const MAX_FAILURES = 5;
/** But a taken port is tried again after this many refreshes. */
const PORT_RETRY = 5;

export interface Child<Report> {
  readonly ready: Promise<Result<Report, { readonly portTaken: boolean; readonly reason: string }>>;
  /** Resolves when it has ended, for whatever reason. */
  readonly ended: Promise<unknown>;
  /** The last report, from a process that goes on reporting. */
  latest?(): Report | undefined;
  stop(): void;
}

interface RelayReport {
  readonly listening: number;
  readonly storeId: string;
}

export type Hosting = Pick<Settings, 'hostsLan' | 'peerMode' | 'standsIn'>;

export interface LanEffects {
  /** Port 0 takes any free one. */
  startRelay(host: string, port: number): Child<RelayReport>;
  /** With a port it also offers that relay to others. */
  startTunnel(relayPort: number | null, standsIn: boolean): Child<PeerState>;
  interfaces(): NodeJS.Dict<NetworkInterfaceInfo[]>;
  defaultRouteAddress(): Promise<string | null>;
  hostname(): string;
  onChange(state: LanState): void;
  readonly settings: SettingsFile;
}

type Answer = Promise<Result<LanState, IpcError>>;

export interface LanService {
  /** Remembered for the next start of the app, if it succeeds. */
  set(change: Partial<Hosting>): Answer;
  /** Starts what should be running, and notices new addresses and reports. To be called at launch and every few seconds. */
  refresh(): Answer;
  /** For quitting: the settings stay. */
  close(): void;
}

/** Holds at most one process. `key` stands for the arguments that it was started with. */
interface Slot<Report> {
  running: { readonly key: unknown; readonly child: Child<Report>; report?: Report } | null;
}

async function empty(slot: Slot<unknown>): Promise<void> {
  const child = slot.running?.child;
  slot.running = null;
  child?.stop();
  await child?.ended;
}

async function fill<Report>(slot: Slot<Report>, key: unknown, child: Child<Report>): Child<Report>['ready'] {
  const running: Slot<Report>['running'] = { key, child };
  slot.running = running;
  void child.ended.then(() => {
    if (slot.running === running) slot.running = null;
  });
  const ready = await child.ready;
  if (ready.ok) running.report = ready.value;
  else slot.running = null;
  return ready;
}

export function createLanHost(effects: LanEffects): LanService {
  const { settings } = effects;
  const relay: Slot<RelayReport> = { running: null };
  const tunnel: Slot<PeerState> = { running: null };
  let last: Promise<unknown> = Promise.resolve();
  let announced = '';
  let failures = 0;
  let fault: LanState['fault'];
  let closed = false;

  const state = async (): Promise<LanState> => {
    const port = relay.running?.key === '::' ? relay.running.report?.listening : undefined;
    const storeId = relay.running?.report?.storeId;
    const peer = tunnel.running?.child.latest?.() ?? tunnel.running?.report;
    return {
      running: port !== undefined,
      addresses: port ? addressesAt(effects, port, await effects.defaultRouteAddress()) : [],
      ...(storeId && { storeId }),
      ...(peer && { peer }),
      ...(fault && { fault }),
    };
  };

  /**
   * Resolves with why it failed, or `null`. Links name the port on the network, and a guest's browser keeps its unsent
   * changes under it. So that port moves only if the user asks to share.
   */
  const reconcile = async (
    { hostsLan, peerMode, standsIn = false }: Hosting,
    mayMove = false,
  ): Promise<string | null> => {
    const host = hostsLan ? '::' : peerMode === 'host' ? '127.0.0.1' : null;
    fault = undefined;
    if (relay.running?.key !== host) await empty(relay);
    if (host !== null && relay.running === null && !closed) {
      const wanted = settings.current.lanPort ?? USUAL_PORT;
      let ready = await fill(relay, host, effects.startRelay(host, wanted));
      if (!ready.ok && ready.error.portTaken && (mayMove || !hostsLan))
        ready = await fill(relay, host, effects.startRelay(host, 0));
      if (!ready.ok) {
        const { portTaken, reason } = ready.error;
        fault = portTaken ? { takenPort: wanted } : { reason };
        return reason;
      }
      await settings.change({ lanPort: ready.value.listening });
    }
    const port = peerMode === 'host' ? settings.current.lanPort : null;
    const key = `${port} ${standsIn}`;
    if (peerMode === 'off' || tunnel.running?.key !== key) await empty(tunnel);
    if (peerMode === 'off' || tunnel.running !== null || closed) return null;
    const ready = await fill(tunnel, key, effects.startTunnel(port, standsIn));
    return ready.ok ? null : ready.error.reason;
  };

  /** One after the other: two presses of the button start one relay. */
  const inTurn = (work: () => Promise<string | null>): Answer => {
    const turn = last.then(async (): Answer => {
      const problem = await work();
      const now = await state();
      if (JSON.stringify(now) !== announced) effects.onChange(now);
      announced = JSON.stringify(now);
      return problem === null
        ? ok(now)
        : fail({ code: 'lan-failed', message: t('desktop.hosting.failed', { reason: problem }) });
    });
    // One that fails is told to who asked for it, not to all who come after.
    last = Promise.allSettled([turn]);
    return turn;
  };

  return {
    set: (change) =>
      inTurn(async () => {
        failures = 0;
        const problem = await reconcile({ ...settings.current, ...change }, change.hostsLan);
        const turnsOff = change.hostsLan === false || change.peerMode === 'off';
        if (problem === null || turnsOff) await settings.change(change);
        else await reconcile(settings.current);
        return turnsOff ? null : problem;
      }),
    refresh: () =>
      inTurn(async () => {
        const retriesPort = fault && 'takenPort' in fault && failures % PORT_RETRY === 0;
        const isRunning =
          (failures < MAX_FAILURES || retriesPort) && (await reconcile(settings.current)) === null;
        failures = isRunning ? 0 : failures + 1;
        return null;
      }),
    close() {
      closed = true;
      void empty(relay);
      void empty(tunnel);
    },
  };
}

/** The last one is the computer's multicast DNS name, by which members find it again when its IP address has changed. */
function addressesAt(
  { interfaces, hostname }: LanEffects,
  port: number,
  routed: string | null,
): LanState['addresses'] {
  const hosts = lanHosts(interfaces(), routed).slice(0, MAX_IP_ADDRESSES);
  const name = /^[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?(?=\.|$)/.exec(hostname().toLowerCase())?.[0];
  if (hosts.length > 0 && name && name !== 'localhost') hosts.push(`${name}.local`);
  return hosts.map((host) => ({ page: `http://${host}:${port}/`, relay: `ws://${host}:${port}/signal` }));
}
