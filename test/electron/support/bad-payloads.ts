// Bad payloads, each a valid one with a single part spoilt. They are bad by construction, not by the checks under test.
import fc from 'fast-check';
import type { Payload, RequestChannel } from '../../../shared/ipc/contract.ts';

/** Stands where any short text is valid. */
const TEXT = 'free text';
const bytes = new Uint8Array(2);
const file = { name: 'a.md', type: 'text/markdown', fromOthers: false };
const backup = { meeting: 'a', name: '1.backup' };
const place = { title: TEXT, route: '/m/a' };

export const VALID: { readonly [C in RequestChannel]: Payload<C> } = {
  'backup:settings': true,
  'backup:choose': 'restore',
  'backup:move': TEXT,
  'backup:list': 'backups',
  'backup:read': { ...backup, source: 'backups' },
  'backup:remove': 'a',
  'backup:write': {
    ...backup,
    label: { title: TEXT, state: TEXT, deleted: false },
    bytes,
  },
  'folder:list': null,
  'folder:choose': { series: 'a', reader: { zone: TEXT, language: TEXT, clock: '24', isMonthFirst: false } },
  'folder:stop': 'a',
  'folder:scan': 'a',
  'folder:write': {
    folder: 'a',
    updates: [
      {
        key: 'a',
        name: 'a-b.md',
        stamp: TEXT,
        library: TEXT,
        withheld: 0,
        files: [{ path: 'a-b.md', bytes }],
      },
    ],
  },
  'file:open': null,
  'file:take': null,
  'file:save': { ...file, bytes },
  'file:begin': file,
  'file:add': bytes,
  'file:end': true,
  'file:mail': { ...file, bytes },
  'file:remove-copies': 'mail',
  'file:show': { ...file, bytes },
  'shell:free-bytes': null,
  'key:create': null,
  'key:unwrap': 'AAAA',
  'proxy:answer': {
    action: 'sign-in',
    address: 'proxy.test:3128',
    username: TEXT,
    password: TEXT,
    remember: false,
  },
  'lan:start': null,
  'lan:stop': null,
  'lan:state': null,
  'lan:peers': 'off',
  'link:open': TEXT,
  'link:read-title': TEXT,
  'relay:allow': ['ws://127.0.0.1/signal'],
  'relay:probe': 'ws://127.0.0.1/signal',
  'shell:language': 'de',
  'shell:theme': 'dark',
  'shell:report': {
    commands: ['home'],
    running: { ...place, paused: false },
    recent: [place],
    hasShared: false,
  },
  'shell:status': null,
  'shell:configure': { tray: true, autoUpdate: false, shortcut: 'off' },
  'shell:show': null,
  'shell:started': null,
  'shell:toggle-narrow': null,
  'calendar:connect': TEXT,
  'calendar:remove': null,
  'calendar:refresh': null,
  'calendar:status': null,
  'calendar:events': { zone: TEXT, only: { uid: TEXT, date: '2027-03-16' } },
  'tickets:connections': null,
  'tickets:connect': { tracker: TEXT, email: TEXT, token: TEXT },
  'tickets:disconnect': TEXT,
  'tickets:fetch': { tracker: TEXT, tickets: [TEXT] },
  'timer:open': { kind: 'mini', meeting: 'a' },
  'update:check': null,
  'update:install': null,
  'window:set-unsaved': true,
  'window:set-unsent': true,
  'window:set-guests': true,
  'window:finish-closing': true,
  'window:keep-awake': true,
  'window:show-progress': { part: 0.5, state: 'over' },
};

const ANYTHING = fc.oneof(
  fc.anything({ maxDepth: 2, maxKeys: 3, withBigInt: true }),
  fc.date({ noInvalidDate: true }),
  fc.uint8Array(),
  fc.int32Array(),
);
const kindOf = (value: unknown): string => Object.prototype.toString.call(value);

function spoilt(valid: unknown): fc.Arbitrary<unknown> {
  const ways = [ANYTHING.filter((value) => value !== null && kindOf(value) !== kindOf(valid))];
  if (typeof valid === 'string') {
    ways.push(fc.integer({ min: 2_100, max: 5_000 }).map((length) => valid.padEnd(length, 'A')));
    if (valid !== TEXT)
      ways.push(
        fc
          .tuple(fc.constantFrom('../', '..\\', '\0', '\n'), fc.string({ unit: 'binary' }))
          .map((parts) => parts.join(valid)),
      );
  } else if (typeof valid === 'number') {
    ways.push(fc.constantFrom(Number.NaN, Number.POSITIVE_INFINITY, -1, 1.5));
  } else if (Array.isArray(valid)) {
    ways.push(
      spoilt(valid[0]).map((entry) => [...valid, entry]),
      fc.constant(Array(50).fill(valid[0])),
    );
  } else if (kindOf(valid) === '[object Object]') {
    ways.push(fc.object({ maxDepth: 1 }));
    for (const [key, value] of Object.entries(Object(valid)))
      ways.push(spoilt(value).map((bad) => ({ ...Object(valid), [key]: bad })));
  }
  return fc.oneof(...ways);
}

export function badPayloads(channel: RequestChannel, count: number): unknown[] {
  return fc.sample(spoilt(VALID[channel]), { numRuns: count, seed: Object.keys(VALID).indexOf(channel) });
}
