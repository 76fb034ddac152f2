// The planted words, each named after its place, and the search for them in whatever a recipient holds.

import { inflateSync } from 'node:zlib';
import { unzipSync } from 'fflate';
import PostalMime from 'postal-mime';
import { pdfPages } from '../../support/pdf-text.ts';

/** By who may get them. No default way out but a backup has those under `nobody`. */
export const PLACES = {
  everybody: ['agendaTitle'],
  minutes: ['minutesLine', 'reviewedTask'],
  call: ['meetCode', 'jitsiRoom', 'phoneCode'],
  members: [
    'passcodeInNotes',
    'absenceReason',
    'comment',
    'proposalComment',
    'confidentialTitle',
    'confidentialLine',
    'confidentialFile',
  ],
  team: ['nextMeeting', 'inboxTopic'],
  nobody: [
    ...['deletedLine', 'quotedDeletedLine', 'deletedComment', 'formerTitle', 'deletedPicture'],
    ...['removedTitle', 'removedLine', 'removedProposal', 'removedPerson', 'removedFileName', 'removedFile'],
    ...['versionName', 'earlierMeeting', 'earlierSecretTask', 'unrelatedMeeting', 'privateTask'],
  ],
  /** These never enter the library. */
  outside: ['wordComment', 'wordHidden', 'wordDeletion', 'cameraData', 'cameraDataInWord'],
  erased: ['erasedLine', 'erasedPicture'],
} as const;

export type Place = (typeof PLACES)[keyof typeof PLACES][number];

const ALL: readonly Place[] = Object.values(PLACES).flat();

export const WORDS = {
  ...Object.fromEntries(ALL.map((place) => [place, `zq${place.toLowerCase()}qz`])),
  meetCode: 'zqa-meet-qzb',
  phoneCode: '552 901 77',
} as Readonly<Record<Place, string>>;

/** The places whose words are anywhere in `held`: in its strings, or in its bytes however they are packed. */
export async function placesIn(held: unknown): Promise<Place[]> {
  const text = (await textsOf(held))
    .join('\n')
    .replace(/\r\n |\s/g, '')
    .toLowerCase();
  return ALL.filter((place) => text.includes(WORDS[place].replaceAll(' ', ''))).sort();
}

async function textsOf(value: unknown): Promise<string[]> {
  if (typeof value === 'string') return [value, ...(await textsOf(inDataAddresses(value)))];
  if (value instanceof Blob) return textsOf(await value.bytes());
  if (value instanceof ArrayBuffer) return textsOf(new Uint8Array(value));
  if (value instanceof Uint8Array) {
    const text = Buffer.from(value).toString('latin1');
    return textsOf([text, await unpack(value, text)]);
  }
  const parts =
    value instanceof Map ? [...value] : typeof value === 'object' ? Object.values(value ?? {}) : [];
  return (await Promise.all(parts.map(textsOf))).flat();
}

function inDataAddresses(text: string): Uint8Array[] {
  return [...text.matchAll(/;base64,([\w+/=]+)/g)].map(([, data = '']) => Buffer.from(data, 'base64'));
}

/** The entries of a zip archive, the parts of an email, or the text and the compressed streams of a PDF. */
async function unpack(bytes: Uint8Array, text: string): Promise<unknown> {
  if (text.startsWith('PK\x03\x04')) return Object.entries(unzipSync(bytes));
  if (/^MIME-Version:/m.test(text)) return PostalMime.parse(bytes);
  if (!text.startsWith('%PDF-')) return null;
  const streams = [...text.matchAll(/stream\r?\n(x[\s\S]*?)endstream/g)].map(([, data = '']) =>
    inflateSync(Buffer.from(data, 'latin1')),
  );
  return [await pdfPages(bytes), streams];
}
