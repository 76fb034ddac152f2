import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import fc from 'fast-check';
import { describe, expect, test, vi } from 'vitest';
import { type FileMessage, writeFileMessage } from '../../../../renderer/sync/blobs/file-message.ts';
import { countPieces, PIECE_SIZE } from '../../../../shared/domain/files/file-pieces.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { refuseWrites } from '../../storage/test-db.ts';
import { anyBytes, Computer, createComputer } from './file-world.ts';

/** Eleven pieces, the last one short. */
const SLIDES = anyBytes(10 * PIECE_SIZE + 7);
const PIECES = countPieces(SLIDES.length);
const NAME = bytesToHex(sha256(SLIDES));

const piecesIn = (sent: readonly FileMessage[]) => sent.filter(({ kind }) => kind === 'piece').length;

/** Sends another first byte in its pieces, and a manifest that fits them where it is `thorough`. */
function falsify(computer: Computer, thorough = false): void {
  const spoilt = SLIDES.slice();
  spoilt[0] = 255 - (spoilt[0] ?? 0);
  computer.lie = (message) => {
    if (message.kind === 'piece' && message.index === 0)
      return writeFileMessage({ ...message, bytes: spoilt.slice(0, PIECE_SIZE) });
    if (message.kind !== 'manifest' || !thorough) return null;
    const [, ...rest] = message.manifest.pieces;
    const pieces = [bytesToHex(sha256(spoilt.subarray(0, PIECE_SIZE))), ...rest];
    return writeFileMessage({ ...message, manifest: { size: message.manifest.size, pieces } });
  };
}

describe('a file that is listed but not here', () => {
  test('comes in parts from all who have it, each part once, and is then to be had here', async () => {
    const sources = await Promise.all(['ana', 'ben', 'cem'].map((name) => createComputer(name, SLIDES)));
    const dora = await createComputer('dora');
    await dora.list(NAME);
    expect(dora.exchange.progress(NAME)).toEqual({ fetched: 0, trouble: { kind: 'nobody' } });
    // Nobody is through before the others have begun.
    const allKnown = vi.waitUntil(() =>
      sources.every(({ sent }) => sent.some(({ kind }) => kind === 'manifest')),
    );
    for (const source of sources) {
      await source.list(NAME);
      source.delay = ({ kind }) => (kind === 'piece' ? allKnown : null);
      source.connect(dora);
    }
    await dora.get(NAME);
    const parts = sources.map(({ sent }) => piecesIn(sent));
    expect(parts.reduce((sum, count) => sum + count)).toBe(PIECES);
    expect(Math.min(...parts)).toBeGreaterThan(0);

    await dora.list(NAME);
    await vi.waitUntil(() => sources[0]?.exchange.devices().get('dora')?.has(NAME));
    expect(dora.exchange.progress(NAME)).toBe(null);
  });

  test('goes on where it was after a cut, another path, and a restart of the app', async () => {
    const ana = await createComputer('ana', SLIDES);
    const dora = await createComputer('dora');
    const fetched = (computer: Computer) => (computer.exchange.progress(NAME)?.fetched ?? 0) / PIECE_SIZE;
    await ana.list(NAME);
    await dora.list(NAME);
    ana.connect(dora);
    await vi.waitUntil(() => fetched(dora) >= 2, { interval: 1 });
    ana.connect(dora);
    await vi.waitUntil(() => fetched(dora) >= 4, { interval: 1 });
    ana.cut(dora);
    await vi.waitUntil(() => dora.exchange.progress(NAME)?.trouble?.kind === 'nobody');
    const before = fetched(dora);
    dora.close();

    const restarted = new Computer('dora', dora.library);
    await restarted.list(NAME);
    await vi.waitUntil(() => fetched(restarted) === 0);
    ana.sent.length = 0;
    ana.connect(restarted);
    await restarted.get(NAME);
    expect(piecesIn(ana.sent)).toBeLessThanOrEqual(PIECES - before);
  });

  test('comes whole although one sends a wrong piece: that one is named, and nothing else comes twice', async () => {
    const [eve, ana] = [await createComputer('eve', SLIDES), await createComputer('ana', SLIDES)];
    const dora = await createComputer('dora');
    for (const computer of [eve, ana, dora]) await computer.list(NAME);
    falsify(eve);
    eve.connect(dora);
    await vi.waitUntil(() => dora.strikes.length > 0);
    expect(dora.exchange.progress(NAME)?.trouble).toEqual({ kind: 'wrong', name: 'eve' });
    const right = piecesIn(eve.sent) - 1;
    ana.connect(dora);
    await dora.get(NAME);
    expect(dora.strikes).toEqual(['eve: wrong file']);
    expect(piecesIn(ana.sent)).toBeLessThanOrEqual(PIECES - right + 3);
  });

  test('that one has made up in all its parts is found out in the end, and only the difference comes anew', async () => {
    const [eve, ana] = [await createComputer('eve', SLIDES), await createComputer('ana', SLIDES)];
    const dora = await createComputer('dora');
    for (const computer of [eve, ana, dora]) await computer.list(NAME);
    falsify(eve, true);
    eve.connect(dora);
    await vi.waitUntil(() => dora.strikes.length > 0);
    expect(await dora.has(NAME)).toBe(false);
    ana.connect(dora);
    await dora.get(NAME);
    expect(dora.strikes).toEqual(['eve: wrong file']);
    expect(piecesIn(ana.sent)).toBe(1);
  });

  test('is asked of somebody else where one takes too long', async () => {
    const [ana, ben] = [await createComputer('ana', SLIDES), await createComputer('ben', SLIDES)];
    const dora = await createComputer('dora');
    for (const computer of [ana, ben, dora]) await computer.list(NAME);
    const silence = writeFileMessage({ kind: 'have', asks: false, files: [NAME] });
    ana.lie = ({ kind }) => (kind === 'piece' ? silence : null);
    ana.connect(dora);
    await vi.waitUntil(() => piecesIn(ana.sent) === 4);
    dora.later = 10_000;
    ben.connect(dora);
    await dora.get(NAME);
    expect(dora.strikes).toEqual([]);
  });

  test('goes on at once on another path, though the other end hears there only later', async () => {
    const [ana, dora] = [await createComputer('ana', SLIDES), await createComputer('dora')];
    for (const computer of [ana, dora]) await computer.list(NAME);
    ana.connect(dora);
    await vi.waitUntil(() => piecesIn(ana.sent) > 0, { interval: 1 });
    dora.lie = () => writeFileMessage({ kind: 'have', asks: false, files: [] });
    ana.connect(dora);
    dora.lie = () => null;
    await dora.get(NAME);
  });

  test('comes from who gives it, whatever those have said before who fell silent or left', async () => {
    const silent = await Promise.all(['eve', 'fay', 'gil'].map((name) => createComputer(name, SLIDES)));
    const [ana, dora] = [await createComputer('ana', SLIDES), await createComputer('dora')];
    for (const computer of [...silent, ana, dora]) await computer.list(NAME);
    const nothing = writeFileMessage({ kind: 'have', asks: false, files: [NAME] });
    for (const computer of silent) {
      falsify(computer, true);
      const { lie } = computer;
      computer.lie = (message) => (message.kind === 'piece' ? nothing : lie(message));
      computer.connect(dora);
    }
    await vi.waitUntil(() => silent.every(({ sent }) => piecesIn(sent) > 0));
    dora.later = 10_000;
    ana.connect(dora);
    await vi.waitUntil(() => ana.sent.some(({ kind }) => kind === 'manifest'));
    for (const computer of silent) computer.cut(dora);
    await dora.get(NAME);
  });

  test('does not wait for a large one that was asked for before it', async () => {
    const paper = anyBytes(100, 2);
    const [ana, dora] = [await createComputer('ana', SLIDES, paper), await createComputer('dora')];
    const small = bytesToHex(sha256(paper));
    for (const computer of [ana, dora]) await computer.list(NAME, small);
    const never = new Promise(() => {});
    ana.delay = (message) => (message.kind === 'piece' && message.sha256 === NAME ? never : null);
    ana.connect(dora);
    await dora.get(small);
  });

  test('waits, with the reason, when the disk refuses it, and comes once it is tried again', async () => {
    const [ana, dora] = [await createComputer('ana', SLIDES), await createComputer('dora')];
    await ana.list(NAME);
    await dora.list(NAME);
    const allow = refuseWrites('QuotaExceededError');
    ana.connect(dora);
    await vi.waitUntil(() => dora.exchange.progress(NAME)?.trouble?.kind === 'storage');
    allow();
    dora.exchange.retry(NAME);
    await dora.get(NAME);
  });
});

describe('a member who means ill', () => {
  test('gets no file that the meeting does not list, though it is on this computer', async () => {
    const [ana, eve] = [await createComputer('ana', SLIDES), await createComputer('eve')];
    await ana.list();
    ana.connect(eve);
    eve.send(ana.hello.session, writeFileMessage({ kind: 'ask-manifest', sha256: NAME }));
    eve.send(ana.hello.session, writeFileMessage({ kind: 'ask-piece', sha256: NAME, index: 0 }));
    await vi.waitUntil(() => ana.sent.filter(({ kind }) => kind === 'lacks').length === 2);
    expect(ana.sent.filter(({ kind }) => kind === 'manifest' || kind === 'piece')).toEqual([]);
  });

  test('gets no file that came here with another meeting, though its hash is known and listed', async () => {
    const [ana, eve] = [await createComputer('ana'), await createComputer('eve')];
    await ana.library.shelf('private' as MeetingId).put(SLIDES, 'text/plain');
    for (const computer of [ana, eve]) await computer.list(NAME);
    ana.connect(eve);
    eve.send(ana.hello.session, writeFileMessage({ kind: 'ask-manifest', sha256: NAME }));
    await vi.waitUntil(() => ana.sent.some(({ kind }) => kind === 'lacks'));
    expect(eve.exchange.devices().get('ana')).toEqual(new Set());
    expect(ana.sent.filter(({ kind }) => kind === 'manifest' || kind === 'piece')).toEqual([]);
  });

  test('cannot make this computer keep anything that it did not ask for', async () => {
    const [ana, eve] = [await createComputer('ana'), await createComputer('eve')];
    await ana.list(NAME);
    ana.connect(eve);
    const bytes = SLIDES.slice(0, PIECE_SIZE);
    for (const sha256 of [NAME, 'ab'.repeat(32)])
      eve.send(ana.hello.session, writeFileMessage({ kind: 'piece', sha256, index: 0, bytes }));
    eve.send(ana.hello.session, writeFileMessage({ kind: 'lacks', sha256: NAME }));
    await vi.waitUntil(() => ana.exchange.devices().get('eve')?.size === 0);
    expect(await ana.shelf.pieces.begun(NAME)).toEqual([]);
  });

  test('cannot have a large file fetched as a small one, by what the meeting says of it', async () => {
    const [ana, dora] = [await createComputer('ana', SLIDES), await createComputer('dora')];
    await ana.list(NAME);
    dora.listedSize = 5;
    await dora.list(NAME);
    ana.connect(dora);
    await vi.waitUntil(() => dora.exchange.progress(NAME)?.trouble?.kind === 'wrong');
    expect([piecesIn(ana.sent), dora.strikes]).toEqual([0, []]);
  });

  test('is struck for junk, for offers, questions and answers without end; nothing throws', async () => {
    const [ana, eve] = [await createComputer('ana', SLIDES), await createComputer('eve')];
    await ana.list(NAME);
    ana.connect(eve);
    const flood = (messages: readonly Uint8Array[]) => {
      ana.strikes.length = 0;
      eve.flood(ana, messages);
      expect(new Set(ana.strikes)).toEqual(new Set(['eve: bad file message']));
    };
    flood(Array(100).fill(writeFileMessage({ kind: 'have', asks: true, files: [] })));
    flood(Array(100).fill(writeFileMessage({ kind: 'ask-piece', sha256: NAME, index: 1 })));
    flood(Array(100).fill(writeFileMessage({ kind: 'lacks', sha256: NAME })));
    const [junk = []] = fc.sample(
      fc.array(fc.uint8Array({ maxLength: 200 }), { minLength: 300, maxLength: 300 }),
      1,
    );
    flood(junk);
  });
});
