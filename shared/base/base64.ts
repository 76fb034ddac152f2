import { strFromU8, strToU8 } from 'fflate';

// Global in pages, workers and Node alike.
declare const atob: (base64: string) => string;
declare const btoa: (latin1: string) => string;

export const toBase64 = (bytes: Uint8Array): string => btoa(strFromU8(bytes, true));
export const fromBase64 = (text: string): Uint8Array => strToU8(atob(text), true);
