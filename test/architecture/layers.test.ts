// The dependency rules (docs/architecture.md): who may import whom, which package lives where, no cycles.
import { describe, expect, test } from 'vitest';
import { PLAN_ROOTS, VALUE_FIELDS } from '../../shared/doc/schema.ts';
import { isSeedable } from '../../shared/doc/values.ts';
import { namesWhere } from '../../shared/domain/fields/field.ts';
import { MEETING } from '../../shared/domain/fields/tables.ts';
import { findCycles, readSources, type Source } from './imports.ts';

const sources = readSources();

const BELOW_SESSION = ['renderer/stores', 'renderer/storage', 'renderer/sync', 'renderer/platform', 'shared'];
const SESSION = [
  ...['identity.ts', 'services.tsx', 'sync-types.ts', 'when-idle.ts'].map(
    (file) => `renderer/session/${file}`,
  ),
  ...BELOW_SESSION,
];

/** Folder -> folders it may import besides itself. The longest matching folder decides. */
const MAY_IMPORT: Readonly<Record<string, readonly string[]>> = {
  'shared/base': [],
  'shared/i18n': ['shared/domain'],
  'shared/domain': ['shared/text', 'shared/base'],
  'shared/crdt': [],
  'shared/text': ['shared/crdt', 'shared/domain', 'shared/base'],
  'shared/doc': ['shared/crdt', 'shared/domain', 'shared/text', 'shared/base'],
  'shared/publish': ['shared/grammar', 'shared/domain', 'shared/text', 'shared/base'],
  // A stored version is validated as a meeting's JSON is.
  'shared/publish/versions/open-version.ts': [
    'shared/publish',
    'shared/import/formats/quorum/meeting-schema.ts',
    'shared/domain',
    'shared/base',
  ],
  'shared/grammar': ['shared/domain', 'shared/text', 'shared/base'],
  'shared/import': ['shared/grammar', 'shared/domain', 'shared/text', 'shared/base'],
  'shared/ipc': ['shared/base'],
  'shared/ipc/calendar.ts': ['shared/base', 'shared/domain/time.ts'],
  'shared/settings': ['shared/base', 'shared/invite', 'shared/domain', 'shared/text'],
  'shared/relay': ['shared/invite', 'shared/base'],
  'shared/invite': ['shared/domain', 'shared/text', 'shared/base'],
  electron: ['shared'],
  'electron/cli': ['shared', 'electron/services'],
  'electron/relay': ['shared', 'electron/security'],
  'renderer/main.tsx': ['renderer', 'shared'],
  'renderer/app': [
    'renderer/features',
    'renderer/session',
    'renderer/stores',
    'renderer/ui',
    'renderer/platform',
    'shared',
  ],
  'renderer/features': [
    'renderer/session',
    'renderer/stores',
    'renderer/ui',
    'renderer/editor',
    'renderer/platform',
    'shared',
  ],
  'renderer/editor': ['renderer/ui', 'renderer/stores', 'renderer/platform', 'shared'],
  'renderer/ui': ['renderer/stores', 'shared/i18n', 'shared/domain', 'shared/text', 'shared/base'],
  'renderer/session': BELOW_SESSION,
  'renderer/session/library': SESSION,
  'renderer/session/access': ['renderer/session/library', ...SESSION],
  'renderer/session/series': ['renderer/session/access', 'renderer/session/library', ...SESSION],
  'renderer/session/closed': [
    'renderer/session/series',
    'renderer/session/access',
    'renderer/session/library',
    ...SESSION,
  ],
  'renderer/session/meeting': ['renderer/session', ...BELOW_SESSION],
  'renderer/stores': ['shared'],
  'renderer/storage': ['shared'],
  'renderer/sync': ['renderer/stores/beat.ts', 'shared'],
  'renderer/platform': ['shared'],
};

/** Package -> the only folders that may import it. */
const LIVES_IN: Readonly<Record<string, readonly string[]>> = {
  dexie: ['renderer/storage'],
  'y-webrtc': ['renderer/sync'],
  yjs: [
    'shared/crdt',
    'shared/doc',
    'shared/text/crdt',
    'renderer/session',
    'renderer/storage',
    'renderer/sync',
    'renderer/editor',
  ],
  electron: ['electron'],
};

const within = (file: string, folder: string): boolean => file === folder || file.startsWith(`${folder}/`);

function rule(file: string): string {
  const folders = Object.keys(MAY_IMPORT).filter((folder) => within(file, folder));
  return folders.sort((a, b) => b.length - a.length)[0] ?? '';
}

function feature(file: string): string | undefined {
  return /^renderer\/features\/([^/]+)/.exec(file)?.[1];
}

function forbidden({ file, imports }: Source): readonly string[] {
  const own = rule(file);
  // Every layer may describe a message.
  const allowed = [own, 'shared/i18n/message.ts', ...(MAY_IMPORT[own] ?? [])];
  return imports.filter((target) => {
    if (feature(file) && feature(target)) return feature(file) !== feature(target);
    return !allowed.some((folder) => within(target, folder));
  });
}

const YJS_INTERNALS =
  /\b_(map|item|start|length|first|transaction\w*|observers|searchMarker|prelim\w*|d?EH|eH)\b|\bstore\.clients\b|\bpending(Structs|Ds)\b|\bY\.(getState|getItem\w*|findIndexSS|tryGc|createDeleteSetFromStructStore)\b|\bnew Y\.Item\b/g;

/** The fields that may have a seed (shared/doc/values.ts). */
const SEEDED = {
  meta: [...namesWhere(MEETING, ({ carried }) => carried), 'seriesLanguage'].filter(isSeedable),
  entity: PLAN_ROOTS.flatMap((root) => VALUE_FIELDS[root]).filter(isSeedable),
};

/** Finds calls such as `entity.get('title')`, which miss one of the field's two layers. */
function rawFieldCalls({ file, text }: Source): readonly string[] {
  const calls = [...text.matchAll(/(\bmeta|\bmetaOf\(\w+\))?\??\.(get|set)\('(\w+)'/g)];
  return calls
    .filter(([, meta, , name = '']) => SEEDED[meta ? 'meta' : 'entity'].includes(name))
    .map(([, , method, name]) => `${file}: ${method} ${name}`);
}

describe('the source code', () => {
  test('has a layer rule for every file', () => {
    expect(sources.length).toBeGreaterThan(50);
    expect(sources.filter(({ file }) => rule(file) === '').map(({ file }) => file)).toEqual([]);
  });

  test('imports from no higher layer', () => {
    const breaches = sources.flatMap((source) =>
      forbidden(source).map((target) => `${source.file} > ${target}`),
    );
    expect(breaches).toEqual([]);
  });

  test('translates no messages in the layers below the UI', () => {
    const lower = /^(shared\/(?!i18n)\w+|renderer\/(storage|sync)|electron\/(cli|relay|peer))\//;
    const breaches = sources.filter(
      ({ file, imports }) => lower.test(file) && imports.includes('shared/i18n/translate.ts'),
    );
    expect(breaches.map(({ file }) => file)).toEqual([]);
  });

  test('has no import cycles, type-only imports counted', () => {
    expect(findCycles(sources)).toEqual([]);
  });

  test('imports each restricted package only in the folders that may use it', () => {
    const breaches = sources.flatMap(({ file, packages }) =>
      packages
        .filter((name) => LIVES_IN[name] && !LIVES_IN[name].some((folder) => within(file, folder)))
        .map((name) => `${file} > ${name}`),
    );
    expect(breaches).toEqual([]);
  });

  test('reads the internals of Yjs only in shared/crdt and shared/text/crdt', () => {
    const breaches = sources
      .filter(({ file }) => !within(file, 'shared/crdt') && !within(file, 'shared/text/crdt'))
      .flatMap(({ file, text }) => (text.match(YJS_INTERNALS) ?? []).map((found) => `${file}: ${found}`));
    expect(breaches).toEqual([]);
  });

  test('reads and writes a field that may have a seed only through values.ts', () => {
    const withEntities = sources.filter(
      ({ file, imports }) => within(file, 'shared/doc') || imports.includes('shared/doc/schema.ts'),
    );
    // This one asks where a standing agenda of schema 5 put an item.
    expect(withEntities.flatMap(rawFieldCalls)).toEqual(['shared/doc/removal.ts: get parent']);
  });

  test('keeps Node and Electron out of the page, and Electron out of the command line and the relay', () => {
    const breaches = sources.filter(
      ({ file, packages }) =>
        ((within(file, 'renderer') || within(file, 'shared')) &&
          packages.some((name) => name.startsWith('node:'))) ||
        ((within(file, 'electron/cli') || within(file, 'electron/relay')) && packages.includes('electron')),
    );
    expect(breaches.map(({ file }) => file)).toEqual([]);
  });

  test('keeps its files short enough to read', () => {
    expect(sources.filter(({ lines }) => lines > 400).map(({ file, lines }) => `${file}: ${lines}`)).toEqual(
      [],
    );
  });

  test('finds a cycle when there is one', () => {
    const source = (file: string, ...imports: string[]): Source => ({
      file,
      imports,
      packages: [],
      lines: 1,
      text: '',
    });
    expect(findCycles([source('a', 'b'), source('b', 'c'), source('c', 'a')])).toEqual([
      ['a', 'b', 'c', 'a'],
    ]);
  });
});
