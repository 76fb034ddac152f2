// Computers that exchange files in one process: real exchanges over real libraries, and lines between them that are cut,
// replaced and lied over.
import { onTestFinished, vi } from 'vitest';
import type { MeetingShelf } from '../../../../renderer/storage/files/meeting-files.ts';
import { type Library, openLibrary } from '../../../../renderer/storage/library.ts';
import { createExchange } from '../../../../renderer/sync/blobs/exchange.ts';
import type { Exchange } from '../../../../renderer/sync/blobs/exchange-types.ts';
import { type FileMessage, readFileMessage } from '../../../../renderer/sync/blobs/file-message.ts';
import type { FileChannel, FileFault, FileListener, Hello } from '../../../../renderer/sync/transport.ts';
import { MEETING, newPlace, testClock } from '../../storage/test-db.ts';

let made = 0;

/** One end of the lines over which files go. */
export class FileEnd implements FileChannel {
  readonly hello: Hello;
  /** What others were struck for here. */
  readonly strikes: string[] = [];
  readonly sent: FileMessage[] = [];
  /** What it sends in the place of a message; `null`: the message. */
  lie: (message: FileMessage) => Uint8Array | null = () => null;
  /** What a message waits for on its way. */
  delay: (message: FileMessage) => Promise<unknown> | null = () => null;
  /** Whom it reaches, by session; another path is another object. */
  readonly #paths = new Map<string, { readonly to: FileEnd }>();
  #listener: FileListener | null = null;

  constructor(name: string) {
    made += 1;
    const [session, client] = [`${name}-${made}`, made];
    this.hello = { protocol: 2, schema: 1, user: name, device: name, session, client, name };
  }

  /** A path between the two, or another in the place of the one in use. */
  connect(other: FileEnd): void {
    this.#paths.set(other.hello.session, { to: other });
    other.#paths.set(this.hello.session, { to: this });
    this.#listener?.onOpen(other.hello);
    other.#listener?.onOpen(this.hello);
  }

  /** What is under way gets lost. */
  cut(other: FileEnd): void {
    this.#paths.delete(other.hello.session);
    other.#paths.delete(this.hello.session);
    this.#listener?.onClose(other.hello);
    other.#listener?.onClose(this.hello);
  }

  cutAll(): void {
    for (const { to } of [...this.#paths.values()]) this.cut(to);
  }

  listen(listener: FileListener): () => void {
    this.#listener = listener;
    for (const { to } of this.#paths.values()) listener.onOpen(to.hello);
    return () => {
      this.#listener = null;
    };
  }

  send(session: string, bytes: Uint8Array): boolean {
    const path = this.#paths.get(session);
    const message = readFileMessage(bytes);
    if (message) this.sent.push(message);
    const said = (message && this.lie(message)) ?? bytes;
    const arrive = () => {
      if (path && this.#paths.get(session) === path) path.to.#listener?.onMessage(this.hello, said);
    };
    const delay = message && this.delay(message);
    if (delay) void delay.then(arrive);
    else setTimeout(arrive);
    return path !== undefined;
  }

  /** All of it arrives in one moment, before anything of it can be answered. */
  flood(other: FileEnd, messages: readonly Uint8Array[]): void {
    for (const bytes of messages) other.#listener?.onMessage(this.hello, bytes);
  }

  strike(who: Hello, fault: FileFault): void {
    this.strikes.push(`${who.name}: ${fault}`);
  }
}

/** A computer with a library and an exchange, and no app around them. */
export class Computer extends FileEnd {
  readonly library: Library;
  readonly shelf: MeetingShelf;
  readonly exchange: Exchange;
  /** Milliseconds that its clock is ahead. */
  later = 0;
  /** What the meeting says, if anything, of the size of a file. */
  listedSize: number | null = null;

  constructor(name: string, library: Library) {
    super(name);
    this.library = library;
    this.shelf = library.shelf(MEETING);
    this.exchange = createExchange({
      way: this,
      device: name,
      shelf: this.shelf,
      room: () => 500_000_000,
      now: () => performance.now() + this.later,
      onChange: () => {},
    });
    onTestFinished(this.exchange.dispose);
  }

  /** The meeting lists these files; those that are not here are wanted. */
  async list(...files: string[]): Promise<void> {
    const here = await Promise.all(files.map(async (file) => ((await this.has(file)) ? [file] : [])));
    const listed = new Map(files.map((file) => [file, { type: 'text/plain', size: this.listedSize }]));
    this.exchange.update({ listed, here: new Set(here.flat()), wanted: files });
  }

  async has(file: string): Promise<boolean> {
    return (await this.shelf.get(file)) !== null;
  }

  /** Waits until the file is here, whole. */
  async get(file: string): Promise<void> {
    await vi.waitUntil(() => this.has(file), { timeout: 20_000, interval: 20 });
  }

  /** Its window is closed; the library stays. */
  close(): void {
    this.exchange.dispose();
    this.cutAll();
  }
}

let ids = 0;
const newId = () => {
  ids += 1;
  return `id-${ids}`;
};

export async function createComputer(name: string, ...files: Uint8Array<ArrayBuffer>[]): Promise<Computer> {
  const library = await openLibrary({ ...newPlace(), newId, now: testClock().now });
  onTestFinished(() => library.close());
  for (const bytes of files) await library.shelf(MEETING).put(bytes, 'text/plain');
  return new Computer(name, library);
}

/** Bytes of which no two pieces are alike. */
export function anyBytes(size: number, seed = 1): Uint8Array<ArrayBuffer> {
  const words = new Uint32Array(Math.ceil(size / 4));
  let state = seed;
  for (let i = 0; i < words.length; i += 1) {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    words[i] = state;
  }
  return new Uint8Array(words.buffer).slice(0, size);
}
