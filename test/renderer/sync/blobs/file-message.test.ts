import fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  MAX_FILES,
  readFileMessage,
  writeFileMessage,
} from '../../../../renderer/sync/blobs/file-message.ts';
import { countPieces, MAX_FILE_SIZE, PIECE_SIZE } from '../../../../shared/domain/files/file-pieces.ts';

const hash = fc
  .uint8Array({ minLength: 32, maxLength: 32 })
  .map((bytes) => Buffer.from(bytes).toString('hex'));
const index = fc.nat(countPieces(MAX_FILE_SIZE));

test('what one app says another reads', () => {
  const manifest = fc
    .nat(20 * PIECE_SIZE)
    .chain((size) =>
      fc
        .array(hash, { minLength: countPieces(size), maxLength: countPieces(size) })
        .map((pieces) => ({ size, pieces })),
    );
  const bytes = fc.uint8Array({ maxLength: 300 }).map((some) => new Uint8Array(some));
  const message = fc.oneof(
    fc.record({ kind: fc.constant('have' as const), asks: fc.boolean(), files: fc.array(hash) }),
    fc.record({ kind: fc.constantFrom('ask-manifest' as const, 'lacks' as const), sha256: hash }),
    fc.record({ kind: fc.constant('manifest' as const), sha256: hash, manifest }),
    fc.record({ kind: fc.constant('ask-piece' as const), sha256: hash, index }),
    fc.record({ kind: fc.constant('piece' as const), sha256: hash, index, bytes }),
  );
  fc.assert(
    fc.property(message, (said) => void expect(readFileMessage(writeFileMessage(said))).toEqual(said)),
  );
});

test('junk is read without an error', () => {
  fc.assert(fc.property(fc.uint8Array({ maxLength: 500 }), (junk) => void readFileMessage(junk)));
});

test('nothing larger is read than an honest app sends', () => {
  const sha256 = 'ab'.repeat(32);
  const tooMany = new Uint8Array(2 + (MAX_FILES + 1) * 32);
  expect(readFileMessage(tooMany)).toBe(null);
  const bytes = new Uint8Array(PIECE_SIZE + 1);
  expect(readFileMessage(writeFileMessage({ kind: 'piece', sha256, index: 0, bytes }))).toBe(null);
  const size = MAX_FILE_SIZE + 1;
  const pieces = Array.from({ length: countPieces(size) }, () => sha256);
  expect(readFileMessage(writeFileMessage({ kind: 'manifest', sha256, manifest: { size, pieces } }))).toBe(
    null,
  );
});
