import { base64urlnopad } from '@scure/base';
import type { NewId } from '../../shared/domain/ids.ts';

const ID_BYTES = 16;

/** 128 random bits as 22 letters of `[A-Za-z0-9_-]`. */
export const newId: NewId = () => base64urlnopad.encode(crypto.getRandomValues(new Uint8Array(ID_BYTES)));
