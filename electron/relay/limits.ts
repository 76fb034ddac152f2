/** What one client, one address and all together may take. Numbers of an office of some hundred people behind one NAT. */
export const LIMITS = {
  /** Bytes of one message, encrypted session descriptions are up to 10 KB. */
  messageBytes: 64 * 1024,
  topicsPerConnection: 8,
  membersPerTopic: 256,
  connections: 5_000,
  connectionsPerAddress: 256,
  /** New connections of one address: at once, and per second for long. */
  openBurst: 300,
  opensPerSecond: 20,
  /** A client that meets a full room sends some 200 messages in a second, and then one every two. */
  messageBurst: 300,
  messagesPerSecond: 30,
  byteBurst: 2 * 1024 * 1024,
  bytesPerSecond: 128 * 1024,
  /** Messages over the limits are dropped, and after so many the connection. Malformed ones count tenfold; time heals. */
  strikes: 300,
  /** Bytes that wait for a client which does not take them. */
  waitingBytes: 1024 * 1024,
  pingMs: 10_000,
  /** Half-open and slow HTTP: until the headers are there, and of silence. */
  headersMs: 8_000,
  idleMs: 30_000,
  /** The `/sync` route. Subscriptions in all, on one connection, and to one room. */
  subscriptions: 200_000,
  subscriptionsPerConnection: 2_000,
  subscriptionsPerRoom: 1_000,
  /** Frames (up to 32 KiB) read from one connection: the burst, and the sustained rate. */
  syncFrameBurst: 4_000,
  syncFramesPerSecond: 400,
  /** Partly received and unsent messages of all connections together. */
  syncBufferBytes: 192 * 1024 * 1024,
};

export type Limits = Readonly<typeof LIMITS>;
