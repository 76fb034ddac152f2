import { fromBase64, toBase64 } from '../base/base64.ts';

/** Releases offered them at this path. */
export { fromBase64, toBase64 };
