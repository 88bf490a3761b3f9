// Test harness for the host: a fake page with a manual clock, and stores that outlive it so that it can be killed and restarted at any
// point.
import { NOOP_TAB_COORDINATOR } from '../tabs/tab-ownership.ts';
import './second-stage.ts';
import { DEFAULT_CONFIG, type WorldConfig } from '../../core/sim/config/config.ts';
import type { RunDatabase } from '../storage/run-database.ts';
import { RunLibrary, makeMemoryRunList } from '../storage/library.ts';
import { makeMemoryFiles } from '../storage/files.ts';
import { makeMemoryDatabase, makeMemoryTables } from '../storage/memory-database.ts';
import { makeMemoryKeyframeTable, makeFakePresenceMarker } from '../storage/testing/memory-fakes.ts';
import { openRunStore, type StoragePlatform } from '../storage/open-store.ts';
import { readRunWithoutDisks } from '../storage/run-content.ts';
import { makeHost } from './host.ts';
import type { EngineWorkerMessage, EngineReplies, EngineRequest } from './protocol.ts';
import type { EngineHostDeps } from './handler-context.ts';

type Kind = EngineRequest['type'];
type Body<K extends Kind> = Omit<Extract<EngineRequest, { type: K }>, 'type'>;

/** Simulated time that the fake page takes to paint one update. */
const FRAME_MS = 16;
/** Time to wait for a change to be painted. */
export const PAINT_WAIT_MS = 2 * FRAME_MS + 1;

/** In-memory browser storage that survives killing the engine. */
export class FakeBrowserStorage {
  /** Storage for each run after the first, by run ID. */
  readonly others = new Map<string, FakeBrowserStorage>();
  readonly library = new RunLibrary({
    list: makeMemoryRunList(),
    stores: () => Promise.resolve([]),
    open: (id, options) => openRunStore(this.storeOf(id).platform(), options),
    read: (id) => readRunWithoutDisks(makeMemoryDatabase(this.storeOf(id).tables), this.storeOf(id).files),
    write: () => Promise.reject(new Error('Test restores with the IndexedDB library.')),
    isInUse: () => Promise.resolve(!this.ownsRun),
    drop: async (id) => void this.others.delete(id),
    newId: () => `run ${++this.stores}`,
    now: () => ++this.clock,
  });
  private stores = 0;
  private clock = 0;
  readonly tables = makeMemoryTables();
  readonly files = makeMemoryFiles();
  readonly marker = makeFakePresenceMarker();
  readonly moments = makeMemoryKeyframeTable();
  /** Wraps the database to count, fail or hang operations. */
  wrap: (durable: RunDatabase) => RunDatabase = (d) => d;
  ownsRun = true;

  get latest(): FakeBrowserStorage {
    return [...this.others.values()].at(-1) ?? this;
  }

  private storeOf(id: string): FakeBrowserStorage {
    if (id === 'run 1') return this;
    let other = this.others.get(id);
    if (other === undefined) this.others.set(id, (other = new FakeBrowserStorage()));
    other.wrap = this.wrap;
    other.ownsRun = this.ownsRun;
    return other;
  }

  platform(): StoragePlatform {
    return {
      // The in-memory database reports its kind as `indexeddb`, so that tests run the same code paths as a browser.
      durable: () => Promise.resolve(this.wrap({ ...bound(makeMemoryDatabase(this.tables)), kind: 'indexeddb' })),
      files: () => Promise.resolve(this.files),
      marker: this.marker,
      moments: () => Promise.resolve(this.moments),
      tabs: { ...NOOP_TAB_COORDINATOR, isThere: () => Promise.resolve(!this.ownsRun) },
    };
  }
}

const bound = (d: RunDatabase): RunDatabase => ({
  kind: d.kind,
  owner: () => d.owner(),
  claim: (t) => d.claim(t),
  load: () => d.load(),
  commit: (c, p) => d.commit(c, p),
  reset: (r, p) => d.reset(r, p),
  rows: (n, f, c) => d.rows(n, f, c),
  counts: () => d.counts(),
  close: () => d.close(),
});

export const TEST_SCENARIO = 'title A cluster\nabout Three nodes and two clients.\n\ncluster n1 n2 n3 seed=5 clients=2\nrun 1ms\n';

interface Timer {
  readonly at: number;
  readonly wake: () => void;
}

export class HostTestPage {
  readonly messages: EngineWorkerMessage[] = [];
  readonly device: FakeBrowserStorage;
  private readonly host: ReturnType<typeof makeHost>;
  private readonly replies = new Map<number, { resolve: (v: never) => void; reject: (e: Error) => void }>();
  private timers: Timer[] = [];
  private clock = 0;
  private nextId = 1;
  private dead = false;
  /** Whether to send a paint acknowledgment for every view update, as a visible page does. */
  paints = true;
  /** Milliseconds added on every clock read, to simulate a slow machine. */
  msPerClockRead = 0;

  /** `make` creates the host under test. */
  constructor(device = new FakeBrowserStorage(), make: (deps: EngineHostDeps) => ReturnType<typeof makeHost> = makeHost) {
    this.device = device;
    this.host = make({
      openLibrary: () => device.library,
      post: (message) => this.onMessage(message),
      now: () => (this.clock += this.msPerClockRead),
      sleep: (millis) => (millis <= 0 ? nextTick() : this.after(Math.ceil(millis))),
      failed: (error) => {
        throw error;
      },
    });
  }

  /** Creates a page and starts or resumes its run. */
  static async open(device = new FakeBrowserStorage(), start: Partial<Body<'start'>> = {}, make = makeHost): Promise<HostTestPage> {
    const page = new HostTestPage(device, make);
    await page.request('start', { fallback: { title: 'A cluster', scenario: TEST_SCENARIO }, ...start });
    return page;
  }

  request<K extends Kind>(type: K, body?: Body<K>): Promise<EngineReplies[K]> {
    const id = this.nextId++;
    const reply = new Promise<EngineReplies[K]>((resolve, reject) => this.replies.set(id, { resolve: resolve as never, reject }));
    this.host.receive({ ...body, type, id });
    return reply;
  }

  send(message: unknown): void {
    this.host.receive(message);
  }

  /** Advances the fake clock, firing timers in order. */
  async advance(millis: number): Promise<void> {
    const end = this.clock + millis;
    for (;;) {
      await settle();
      const next = this.timers.reduce<Timer | null>((first, t) => (t.at <= end && (first === null || t.at < first.at) ? t : first), null);
      if (next === null) break;
      this.timers = this.timers.filter((t) => t !== next);
      this.clock = next.at;
      next.wake();
    }
    this.clock = end;
  }

  /** Simulates killing the worker by ignoring all further messages. */
  kill(): void {
    this.dead = true;
  }

  get frame(): Extract<EngineWorkerMessage, { type: 'frame' }> {
    return this.last('frame');
  }
  get run(): Extract<EngineWorkerMessage, { type: 'run' }>['run'] {
    return this.last('run').run;
  }
  get notices(): string[] {
    return this.messages.flatMap((m) => (m.type === 'notice' ? [m.notice.id] : []));
  }

  /** Resolves when the fake clock has advanced by `millis`. */
  after(millis: number): Promise<void> {
    return new Promise((wake) => this.timers.push({ at: this.clock + millis, wake }));
  }

  private last<T extends EngineWorkerMessage['type']>(type: T): Extract<EngineWorkerMessage, { type: T }> {
    const found = this.messages.findLast((m) => m.type === type);
    if (found === undefined) throw new Error(`no ${type} was sent`);
    return found as Extract<EngineWorkerMessage, { type: T }>;
  }

  private onMessage(message: EngineWorkerMessage): void {
    if (this.dead) return;
    if (message.type !== 'reply') {
      this.messages.push(message);
      if (message.type === 'frame' && this.paints) void this.after(FRAME_MS).then(() => this.request('painted'));
      return;
    }
    const waiting = this.replies.get(message.id);
    if (waiting === undefined) throw new Error(`a second reply to request ${message.id}`);
    this.replies.delete(message.id);
    if (message.ok) waiting.resolve(message.value as never);
    else waiting.reject(new Error(message.error));
  }
}

/** Returns a three-node test configuration with `change` applied. */
export const testConfig = (change: Partial<WorldConfig> = {}): WorldConfig => ({ ...DEFAULT_CONFIG, nodes: 3, seed: 5, ...change });

const nextTick = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

/** Lets pending asynchronous work run without advancing the clock. */
async function settle(): Promise<void> {
  for (let i = 0; i < 20; i++) await nextTick();
}
