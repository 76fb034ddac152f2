// biome-ignore lint/performance/noBarrelFile: a released path, see docs/public-interface.md
export { decodeText } from './formats/decode-text.ts';
