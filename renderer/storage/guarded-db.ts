import { Dexie, type DexieOptions, type PromiseExtended } from 'dexie';

/** Dexie reopens a lost connection at the next query. This database asks `beforeOpen` first. */
export class GuardedDb extends Dexie {
  /** If it rejects, the disk is not touched, and queries fail with its error until `open` is called again. */
  beforeOpen: (() => Promise<unknown>) | null = null;
  private readonly gate: { refusal: unknown };

  constructor(name: string, options: DexieOptions) {
    const gate = { refusal: null };
    const factory = options.indexedDB ?? Dexie.dependencies.indexedDB;
    // Only an error from the factory makes Dexie fail the queries that wait for the connection.
    const get = (target: object, key: string | symbol): unknown => {
      if (key === 'open' && gate.refusal) throw gate.refusal;
      return Reflect.get(target, key)?.bind?.(target);
    };
    super(name, { ...options, indexedDB: factory && new Proxy<typeof factory>(factory, { get }) });
    this.gate = gate;
  }

  override open(): PromiseExtended<Dexie> {
    const open = (refusal: unknown): PromiseExtended<Dexie> => {
      this.gate.refusal = refusal;
      return super.open();
    };
    if (this.isOpen() || !this.beforeOpen) return open(null);
    return Dexie.Promise.resolve(this.beforeOpen()).then(() => open(null), open);
  }
}
