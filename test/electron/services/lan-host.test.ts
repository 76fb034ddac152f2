import type { NetworkInterfaceInfo } from 'node:os';
import { describe, expect, test } from 'vitest';
import { lanHosts } from '../../../electron/relay/lan-addresses.ts';
import { type Child, createLanHost } from '../../../electron/services/lan-host.ts';
import { NO_SETTINGS, type Settings } from '../../../electron/services/settings-file.ts';
import { fail, ok } from '../../../shared/base/result.ts';
import type { LanState } from '../../../shared/ipc/contract.ts';

function info(address: string, internal = false): NetworkInterfaceInfo {
  const family = address.includes(':') ? 'IPv6' : 'IPv4';
  return { address, family, internal, netmask: '', mac: '', cidr: null, scopeid: 0 } as NetworkInterfaceInfo;
}

describe("this computer's addresses for others", () => {
  test('are those of a network it shares with them, likely ones first', () => {
    expect(
      lanHosts({
        docker0: [info('172.17.0.1')],
        lo: [info('127.0.0.1', true), info('::1', true)],
        tun0: [info('10.8.0.2')],
        wlan0: [info('fe80::1'), info('2001:db8::20'), info('fd00::20'), info('192.168.1.20')],
        eth1: [info('169.254.9.9'), info('203.0.113.5')],
      }),
    ).toEqual([
      '192.168.1.20',
      '203.0.113.5',
      '[2001:db8::20]',
      '[fd00::20]',
      '169.254.9.9',
      '172.17.0.1',
      '10.8.0.2',
    ]);
  });

  test("begin with the default route's, unless that is a VPN's", () => {
    const adapters = {
      'VMware Network Adapter VMnet1': [info('192.168.40.1')],
      'VMware Network Adapter VMnet8': [info('192.168.80.1')],
      'Ethernet 4': [info('192.168.56.1')],
      'Wi-Fi': [info('192.168.1.20')],
      wg0: [info('10.8.0.2')],
    };
    expect(lanHosts(adapters, '192.168.1.20')[0]).toBe('192.168.1.20');
    expect(lanHosts(adapters, '10.8.0.2').slice(0, 2)).toEqual(['192.168.56.1', '192.168.1.20']);
  });

  test('are none without a network', () => {
    expect(lanHosts({ lo: [info('127.0.0.1', true)] })).toEqual([]);
  });
});

/** `failing` names the processes that do not start, with the reason. */
function hostWith(saved: Partial<Settings> = {}, failing: Record<string, string> = {}) {
  const events: string[] = [];
  const changes: LanState[] = [];
  const world = { address: '192.168.1.20', crash: (): void => {} };
  const current = { ...NO_SETTINGS, ...saved };
  const start = <T>(name: string, report: T): Child<T> => {
    events.push(name);
    const reason = failing[name];
    if (reason === 'throws') throw new Error('no such file');
    const ended = new Promise<void>((resolve) => {
      world.crash = resolve;
    });
    const end = world.crash;
    const ready = Promise.resolve(reason ? fail({ portTaken: reason === 'taken', reason }) : ok(report));
    return {
      ready,
      ended,
      stop: () => {
        events.push(`stop ${name}`);
        end();
      },
    };
  };
  const lan = createLanHost({
    startRelay: (host, port) =>
      start(`relay ${host} ${port}`, { listening: port || 40_001, storeId: 'own-store' }),
    startTunnel: (port) => start(`tunnel ${port}`, { gateway: 'gateway', address: port ? 'own' : null }),
    interfaces: () => ({ eth0: [info(world.address)] }),
    defaultRouteAddress: async () => world.address,
    hostname: () => 'Annas-Laptop.example',
    onChange: (state) => changes.push(state),
    settings: {
      current,
      change: async (change) => {
        Object.assign(current, change);
        return ok(null);
      },
    },
  });
  return { lan, events, changes, current, world };
}

const ON = { hostsLan: true };
const STOPPED = { running: false, addresses: [] };
const RUNNING = {
  running: true,
  storeId: 'own-store',
  addresses: [
    { page: 'http://192.168.1.20:4718/', relay: 'ws://192.168.1.20:4718/signal' },
    { page: 'http://annas-laptop.local:4718/', relay: 'ws://annas-laptop.local:4718/signal' },
  ],
};

describe('hosting', () => {
  test('starts nothing unasked, starts once, and stays stopped', async () => {
    const { lan, events } = hostWith();
    expect(await lan.refresh()).toEqual(ok(STOPPED));
    expect(await Promise.all([lan.set(ON), lan.set(ON)])).toEqual([ok(RUNNING), ok(RUNNING)]);
    await lan.set({ hostsLan: false });
    expect(await lan.refresh()).toEqual(ok(STOPPED));
    expect(events).toEqual(['relay :: 4718', 'stop relay :: 4718']);
  });

  test('resumes after a crash, and after quitting', async () => {
    const { lan, events, world, current } = hostWith();
    await lan.set(ON);
    world.crash();
    expect(await lan.refresh()).toEqual(ok(RUNNING));
    lan.close();
    await lan.refresh();
    expect(events).toEqual(['relay :: 4718', 'relay :: 4718', 'stop relay :: 4718']);
    expect(await hostWith(current).lan.refresh()).toEqual(ok(RUNNING));
  });

  test('announces each new address once', async () => {
    const { lan, changes, world } = hostWith(ON);
    for (const address of ['10.0.0.1', '10.0.0.1', '10.0.0.2']) {
      world.address = address;
      await lan.refresh();
    }
    expect(changes.map(({ addresses }) => addresses[0]?.page)).toEqual([
      'http://10.0.0.1:4718/',
      'http://10.0.0.2:4718/',
    ]);
  });

  test('takes the port of last time, another one when that is taken, and remembers it', async () => {
    const { lan, events, current } = hostWith({ lanPort: 5_000 }, { 'relay :: 5000': 'taken' });
    await lan.set(ON);
    expect([events, current.lanPort]).toEqual([['relay :: 5000', 'relay :: 0'], 40_001]);
  });

  test('waits for its port when it resumes, because links name it', async () => {
    const failing = { 'relay :: 4718': 'taken' };
    const { lan, changes } = hostWith({ ...ON, lanPort: 4_718 }, failing);
    for (let n = 0; n < 22; n += 1) await lan.refresh();
    failing['relay :: 4718'] = '';
    for (let n = 0; n < 5; n += 1) await lan.refresh();
    expect(changes).toEqual([{ ...STOPPED, fault: { takenPort: 4_718 } }, RUNNING]);
  });

  test('over the internet opens no port on the network, and a guest runs no relay', async () => {
    const { lan, events } = hostWith();
    await lan.set({ peerMode: 'guest' });
    expect(await lan.set({ peerMode: 'host' })).toEqual(
      ok({ ...STOPPED, storeId: 'own-store', peer: { gateway: 'gateway', address: 'own' } }),
    );
    expect(events.splice(0)).toEqual([
      'tunnel null',
      'relay 127.0.0.1 4718',
      'stop tunnel null',
      'tunnel 4718',
    ]);
    await lan.set({ peerMode: 'off' });
    expect(events).toEqual(['stop relay 127.0.0.1 4718', 'stop tunnel 4718']);
  });

  test('that fails says why, and is neither left half running nor remembered', async () => {
    const { lan, events, current } = hostWith({}, { 'tunnel 4718': 'no network.' });
    expect(await lan.set({ peerMode: 'host' })).toEqual(
      fail({ code: 'lan-failed', message: 'Couldn’t start sharing. no network.' }),
    );
    expect([events.at(-1), current.peerMode]).toEqual(['stop relay 127.0.0.1 4718', 'off']);
  });

  test('gives up after five failed starts and says why, until the user tries again', async () => {
    const failing = { 'relay :: 4718': 'broken' };
    const { lan, events } = hostWith(ON, failing);
    for (let n = 0; n < 9; n += 1) await lan.refresh();
    expect(events).toHaveLength(5);
    expect(await lan.refresh()).toEqual(ok({ ...STOPPED, fault: { reason: 'broken' } }));
    failing['relay :: 4718'] = 'throws';
    await expect(lan.set(ON)).rejects.toThrow('no such file');
    failing['relay :: 4718'] = '';
    expect(await lan.set(ON)).toEqual(ok(RUNNING));
  });
});
