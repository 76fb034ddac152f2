import { hash, verify } from 'node:crypto';
import type { Primitives } from '../../../shared/relay/signing.ts';

export const NODE_CRYPTO: Primitives = {
  sha256: (data) => hash('sha256', data, 'buffer'),
  verify(signature, message, publicKey) {
    const key = { kty: 'OKP', crv: 'Ed25519', x: Buffer.from(publicKey).toString('base64url') };
    return verify(null, message, { key, format: 'jwk' }, signature);
  },
};
