// The files for administrators name what exists: paths, options, ports.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { readArguments, USUAL_PORT } from '../../electron/relay/arguments.ts';
import { USAGE } from '../../electron/relay/usage.ts';

const ROOT = join(import.meta.dirname, '..', '..');
const read = (name: string) => readFileSync(join(ROOT, 'build/relay', name), 'utf8');
const IMAGE: Record<string, string> = Object.fromEntries(
  [...read('Dockerfile').matchAll(/^ENV (\w+)=(.*)$/gm)].map(([, name, value]) => [name, value]),
);

describe('the container', () => {
  const lines = read('Dockerfile').split('\n');

  test('copies what is there, and is let have it', () => {
    const copied = lines
      .filter((line) => line.startsWith('COPY ') && !line.includes('--from'))
      .flatMap((line) => line.split(' ').slice(1, -1));
    expect(copied).toContain('renderer');
    const allowed = read('Dockerfile.dockerignore');
    for (const path of copied) {
      expect(existsSync(join(ROOT, path)), path).toBe(true);
      expect(allowed).toContain(`!${path}\n`);
    }
  });

  test('takes from its first stage what the build makes, and starts it with options there are', () => {
    const config = readFileSync(join(ROOT, 'build/vite.relay.config.ts'), 'utf8');
    expect(lines.join('\n')).toContain('/quorum/dist/electron/relay.js');
    expect(config).toContain("outDir: 'dist/electron'");
    expect(config).toContain("entryFileNames: 'relay.js'");
    const entry = lines.find((line) => line.startsWith('ENTRYPOINT ')) ?? '';
    expect(entry).toBe('ENTRYPOINT ["sh", "start.sh"]');
    expect(read('start.sh')).toContain('exec node dist/electron/relay.js "$@"');
    expect(readArguments([], IMAGE)).toMatchObject({ ok: true, value: { host: '::', port: USUAL_PORT } });
    expect(lines.join('\n')).toContain('ARG START_AS=node\nUSER $START_AS');
  });
});

function readBlueprint(file: string) {
  const blueprint = read(file);
  const field = (name: string): string => new RegExp(`${name}: (.*)`).exec(blueprint)?.[1] ?? '';
  const variables = [...blueprint.matchAll(/key: (\w+)\n +(?:value: "?([^"\n]*)|generateValue: true)/g)];
  const env = Object.fromEntries(variables.map(([, key, value = 'generated+/=']) => [key, value]));
  const command = readArguments([], { ...IMAGE, ...env, PORT: '10000' });
  return { field, env, command };
}

test("Render's trial is free, has a token, and does not pretend to have a disk", () => {
  const { field, command } = readBlueprint('render-trial.yaml');
  expect(command).toMatchObject({ value: { token: { text: 'generated+/=' }, database: ':memory:' } });
  expect([field('plan'), field('mountPath')]).toEqual(['free', '']);
  expect(existsSync(join(ROOT, field('dockerfilePath')))).toBe(true);
});

test("Render's blueprint gives the container a token, its disk and the platform's port", () => {
  const { field, env, command } = readBlueprint('../../render.yaml');
  expect(command).toMatchObject({
    value: {
      host: '::',
      port: 10_000,
      token: { text: 'generated+/=' },
      proxyHeader: 'CF-Connecting-IP',
      database: `${field('mountPath')}/relay.sqlite`,
    },
  });
  expect(field('mountPath')).toBe(IMAGE.STATE_DIRECTORY);
  expect(Number(env.QUORUM_RELAY_MAX_STORAGE)).toBeLessThan(Number(field('sizeGB')) * 800);
  expect(existsSync(join(ROOT, field('dockerfilePath')))).toBe(true);
});

test("coturn's quota matches its port range", () => {
  const value = (name: string): number =>
    Number(new RegExp(`^${name}=(\\d+)$`, 'm').exec(read('turnserver.conf'))?.[1]);
  expect(value('max-port') - value('min-port') + 1 - value('total-quota')).toBe(0);
  expect(read('../../docs/self-hosting.md')).toContain(`${value('min-port')} to ${value('max-port')}`);
});

describe('the service', () => {
  const unit = read('quorum-relay.service');

  test('starts the relay with options there are', () => {
    const command = /^ExecStart=\S+ \S+relay\.js (.*)$/m.exec(unit)?.[1] ?? '';
    expect(readArguments(command.split(' '))).toMatchObject({
      ok: true,
      value: { port: USUAL_PORT, behindProxy: true, host: '127.0.0.1' },
    });
  });

  test('has more time to stop than the relay takes', () => {
    expect(Number(/^TimeoutStopSec=(\d+)$/m.exec(unit)?.[1])).toBeGreaterThan(3);
  });
});

test.each([
  '../../docs/self-hosting.md',
  'nginx.conf',
  'Caddyfile',
  'compose.yaml',
  'turnserver.conf',
  'quorum-relay.service',
])('%s names only options, files and ports of the relay that there are', (name) => {
  const text = read(name);
  const foreign = ['--deploy-hook', '--now', '--build', '--format', '--file', '--dbname'];
  for (const [option] of text.matchAll(/(?<![\w-])--[a-z-]{3,}/g)) {
    if (foreign.includes(option)) continue;
    expect(option === '--help' || USAGE.includes(`${option} `), option).toBe(true);
  }
  for (const [, file] of text.matchAll(/\]\(([\w./-]+)\)/g))
    expect(existsSync(join(ROOT, 'docs', file ?? '')), file).toBe(true);
  // A commented server line in nginx.conf is the second relay.
  for (const [, port] of text.matchAll(/(?<!# server )(?:127\.0\.0\.1|relay):(\d+)/g))
    expect(Number(port)).toBe(USUAL_PORT);
});
