// RPC client for the engine worker. Each request gets one reply, a value or an error. A watchdog replaces a failed or unresponsive worker
// with a new one that resumes the stored run.
import type { FromWorker, Replies, Request, ToWorker } from '../../runtime/host/protocol.ts';

type Kind = Request['type'];
type Body<K extends Kind> = Omit<Extract<Request, { type: K }>, 'type'>;
type Rest<K extends Kind> = keyof Body<K> extends never ? [] : [body: Body<K>];
type StartBody = Body<'start'>;

/** The subset of `Worker` that the client uses. */
export interface WorkerLike {
  postMessage(message: ToWorker): void;
  terminate(): void;
  onmessage: ((event: MessageEvent<FromWorker>) => void) | null;
  onerror: ((event: ErrorEvent) => void) | null;
}

export interface EngineListener {
  said(message: Exclude<FromWorker, { type: 'reply' }>): void;
  /** `stopped`: the worker failed to start or crashed too often, and is not restarted automatically. `why` is the cause, if known. */
  state(state: 'starting' | 'ready' | 'restarted' | 'lost' | 'stopped', why: string): void;
}

/** The worker rejected a request. The message gives its reason. */
export class Refused extends Error {
  override readonly name = 'Refused';
}

/** The worker died before replying. */
export class EngineLost extends Error {
  override readonly name = 'EngineLost';
}

interface Pending {
  readonly type: Kind;
  readonly resolve: (value: Replies[Kind]) => void;
  readonly reject: (error: Error) => void;
}

/** Watchdog interval. Timeouts count ticks instead of elapsed time, so that a suspended page does not time out. */
const LOOK_MILLIS = 1000;
const PATIENCE_LOOKS = 6;
/** Timeout for requests that may replay a whole run. Progress messages reset it. */
const LONG_PATIENCE_LOOKS = 90;
const LONG: readonly Kind[] = [
  'start',
  'runs',
  'choose-engine',
  'open-trace',
  'open-scenario',
  'save',
  'link',
  'switch-branch',
  'restore-branches',
  'add-branch',
];
const ASK_WHEN_SILENT_LOOKS = 4;
const MAX_DEATHS = 3;
const DEATHS_FORGOTTEN_LOOKS = 60;

export class Engine {
  #worker: WorkerLike | null = null;
  #makeWorker: (() => WorkerLike) | null = null;
  #listener: EngineListener | null = null;
  #start: (() => StartBody) | null = null;
  #pending = new Map<number, Pending>();
  #nextId = 1;
  #silentLooks = 0;
  #deaths = 0;
  #looksSinceDeath = 0;
  /** Called before each request is sent. */
  asked: (type: Kind) => void = () => undefined;
  #watch: ReturnType<typeof setInterval> | null = null;

  /**
   * Starts the first worker. Resolves once it has resumed a stored run or opened the fallback. `start` is called again for each new worker.
   */
  async begin(makeWorker: () => WorkerLike, listener: EngineListener, start: () => StartBody): Promise<void> {
    this.#makeWorker = makeWorker;
    this.#listener = listener;
    this.#start = start;
    this.#watch ??= setInterval(() => this.#look(), LOOK_MILLIS);
    await this.#spawn(start(), 'starting', '');
  }

  /** Terminates the worker and starts a new one from the stored run. */
  async restart(how: Partial<StartBody> = {}): Promise<void> {
    if (this.#start === null) return;
    this.#bury('The engine was stopped before it answered.');
    this.#deaths = 0;
    await this.#spawn({ ...this.#start(), ...how }, 'starting', '');
  }

  /** Terminates the worker when the user leaves the page. Call `restart` if the page is restored. */
  leave(): void {
    this.#bury('The page was left.');
  }

  /** Terminates the worker and stops the watchdog. */
  end(): void {
    if (this.#watch !== null) clearInterval(this.#watch);
    this.#watch = null;
    this.#bury('The engine was ended.');
  }

  /** Sends a request. Rejects with `RequestRejectedError` on an error reply, or `EngineLostError` if the worker dies first. */
  request<K extends Kind>(type: K, ...rest: Rest<K>): Promise<Replies[K]> {
    const worker = this.#worker;
    if (worker === null) return Promise.reject(new EngineLost('The engine is not running.'));
    this.asked(type);
    const id = this.#nextId++;
    const reply = new Promise<Replies[Kind]>((resolve, reject) => this.#pending.set(id, { type, resolve, reject }));
    worker.postMessage({ ...(rest[0] ?? {}), type, id } as unknown as ToWorker);
    return reply as Promise<Replies[K]>;
  }

  async #spawn(start: StartBody, state: 'starting' | 'lost', why: string): Promise<void> {
    this.#listener?.state(state, why);
    const worker = this.#makeWorker?.() ?? null;
    if (worker === null) return;
    this.#worker = worker;
    this.#silentLooks = 0;
    worker.onmessage = (event) => {
      if (this.#worker === worker) this.#hear(event.data);
    };
    worker.onerror = (event) => {
      event.preventDefault();
      if (this.#worker === worker) this.#died(event.message || 'its script could not be loaded');
    };
    await this.request('start', start).catch((error: unknown) => {
      if (error instanceof Refused && this.#worker === worker) this.#stop(error.message);
      throw error;
    });
    if (this.#worker === worker) this.#listener?.state(state === 'lost' ? 'restarted' : 'ready', why);
  }

  #hear(message: FromWorker): void {
    this.#silentLooks = 0;
    if (message.type !== 'reply') return this.#listener?.said(message);
    const pending = this.#pending.get(message.id);
    this.#pending.delete(message.id);
    if (message.ok) pending?.resolve(message.value);
    else pending?.reject(new Refused(message.error));
  }

  #look(): void {
    if (this.#worker === null) return;
    this.#silentLooks++;
    const waiting = [...this.#pending.values()];
    const starting = waiting.some((p) => p.type === 'start');
    // Do not reset the crash count during startup, or a worker that always fails to start would restart forever.
    if (!starting && ++this.#looksSinceDeath > DEATHS_FORGOTTEN_LOOKS) this.#deaths = 0;
    // A worker can die silently (killed, out of memory), so ping it when idle. A pending `run-until` may legitimately take a long time.
    if (waiting.every((p) => p.type === 'run-until') && this.#silentLooks >= ASK_WHEN_SILENT_LOOKS) {
      this.#silentLooks = 0;
      this.request('painted').catch(() => undefined);
      return;
    }
    const patience = waiting.some((p) => LONG.includes(p.type)) ? LONG_PATIENCE_LOOKS : PATIENCE_LOOKS;
    if (waiting.length === 0 || this.#silentLooks < patience) return;
    // Do not retry a start that timed out, because it would time out again.
    if (starting) this.#stop('it did not answer');
    else this.#died('it no longer answered');
  }

  #stop(why: string): void {
    this.#bury(`The engine was stopped: ${why}.`);
    this.#listener?.state('stopped', why);
  }

  #died(why: string): void {
    this.#bury(`The engine stopped before it answered: ${why}.`);
    this.#looksSinceDeath = 0;
    if (++this.#deaths > MAX_DEATHS || this.#start === null) return this.#listener?.state('stopped', why);
    // A failed start is already reported to the listener.
    this.#spawn(this.#start(), 'lost', why).catch(() => undefined);
  }

  #bury(sentence: string): void {
    const worker = this.#worker;
    this.#worker = null;
    if (worker !== null) {
      worker.onmessage = null;
      worker.onerror = null;
      worker.terminate();
    }
    const pending = [...this.#pending.values()];
    this.#pending.clear();
    for (const p of pending) p.reject(new EngineLost(sentence));
  }
}

/** The page's shared engine client. */
export const engine = new Engine();
