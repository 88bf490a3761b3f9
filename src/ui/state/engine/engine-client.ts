// RPC client for the engine worker. Each request gets one reply, a value or an error. A watchdog reports a silent worker as busy. A
// worker that fails or stays silent is replaced with a new one that resumes the stored run. No request is sent twice, because the old
// worker may have stored its effect.
import type { EngineWorkerMessage, EngineReplies, EngineRequest, EngineRequestMessage } from '../../../runtime/host/protocol.ts';
import { isUserAction } from './user-actions.ts';

type Kind = EngineRequest['type'];
type Body<K extends Kind> = Omit<Extract<EngineRequest, { type: K }>, 'type'>;
type Rest<K extends Kind> = keyof Body<K> extends never ? [] : [body: Body<K>];
type StartBody = Body<'start'>;

/** The subset of `Worker` that the engine's RPC client uses. */
export interface WorkerLike {
  postMessage(message: EngineRequestMessage): void;
  terminate(): void;
  onmessage: ((event: MessageEvent<EngineWorkerMessage>) => void) | null;
  onerror: ((event: ErrorEvent) => void) | null;
}

interface EngineReadiness {
  /** The previous worker failed, timed out, or was restarted while it was busy. */
  readonly followsLoss: boolean;
  /** A user action has got no reply. The stored run may or may not have its effect. */
  readonly hasInterruptedAction: boolean;
  /** Playback may continue after a loss, unless the user wanted to stop it or the loss repeats, so that playback may be its cause. */
  readonly mayResume: boolean;
}

export interface EngineListener {
  onMessage(message: Exclude<EngineWorkerMessage, { type: 'reply' | 'loaded' }>): void;
  /** `stopped`: the worker failed to start or crashed too often, and is not restarted automatically. `why` is the cause, if known. */
  onUnavailable(state: 'starting' | 'lost' | 'stopped', why: string): void;
  onReady(readiness: EngineReadiness): void;
  onBusyChange(isBusy: boolean): void;
}

/** The worker rejected a request. The message gives its reason. */
export class RequestRejectedError extends Error {
  override readonly name = 'Refused';
}

/** The worker died before replying. */
export class EngineLostError extends Error {
  override readonly name = 'EngineLost';
}

interface PendingRequest {
  readonly type: Kind;
  readonly resolve: (value: EngineReplies[Kind]) => void;
  readonly reject: (error: Error) => void;
}

/** Watchdog interval. Timeouts count ticks instead of elapsed time, so that a suspended page does not time out. */
const WATCHDOG_TICK_MS = 1000;
/** A worker that owes a reply and is silent for this long is reported as busy. On a slow computer, that is no sign of a crash. */
const BUSY_TICKS = 6;
/** After this long, the worker is replaced. Any message resets both limits, such as a report of progress. */
const TIMEOUT_TICKS = 90;
const PING_AFTER_TICKS = 4;
const MAX_CRASHES = 3;
const CRASH_RESET_TICKS = 60;

export class EngineClient {
  #worker: WorkerLike | null = null;
  #makeWorker: (() => WorkerLike) | null = null;
  #listener: EngineListener | null = null;
  #start: (() => StartBody) | null = null;
  #pending = new Map<number, PendingRequest>();
  #nextId = 1;
  #silentTicks = 0;
  #isBusy = false;
  /** True from the loss of a worker until its successor is ready. */
  #isRecovering = false;
  /** The requests that have got no reply since a worker was last ready. */
  readonly #interrupted = new Set<Kind>();
  #crashCount = 0;
  #ticksSinceCrash = 0;
  /** Called just before each request is sent. */
  readonly requestListeners = new Set<(type: Kind) => void>();
  #watchdog: ReturnType<typeof setInterval> | null = null;

  /**
   * Starts the first worker. Resolves once it has resumed a stored run or opened the fallback. `start` is called again for each new worker.
   */
  async begin(makeWorker: () => WorkerLike, listener: EngineListener, start: () => StartBody): Promise<void> {
    this.#makeWorker = makeWorker;
    this.#listener = listener;
    this.#start = start;
    this.#watchdog ??= setInterval(() => this.#checkWatchdog(), WATCHDOG_TICK_MS);
    await this.#spawn(start(), 'starting', '');
  }

  /** Terminates the worker and starts a new one from the stored run. */
  async restart(overrides: Partial<StartBody> = {}): Promise<void> {
    if (this.#start === null) return;
    this.#discardWorker('The engine was stopped before it answered.');
    this.#crashCount = 0;
    await this.#spawn({ ...this.#start(), ...overrides }, 'starting', '');
  }

  /** Gives up on a busy worker, as the watchdog would later. Does nothing if the worker has answered in the meantime. */
  restartIfBusy(): void {
    if (this.#isBusy) this.#onCrash('it stopped responding');
  }

  /** Terminates the worker when the user leaves the page. Call `restart` if the page is restored. */
  leave(): void {
    this.#discardWorker('The page was left.');
  }

  /** Terminates the worker and stops the watchdog. */
  end(): void {
    if (this.#watchdog !== null) clearInterval(this.#watchdog);
    this.#watchdog = null;
    this.#discardWorker('The engine was ended.');
  }

  /** Sends a request. Rejects with `RequestRejectedError` on an error reply, or `EngineLostError` if the worker dies first. */
  request<K extends Kind>(type: K, ...rest: Rest<K>): Promise<EngineReplies[K]> {
    const worker = this.#worker;
    // An action during a recovery was meant for a state that the new worker may not have, and may repeat an action that is stored.
    if (worker === null || (this.#isRecovering && isUserAction(type))) {
      this.#interrupted.add(type);
      return Promise.reject(new EngineLostError('The engine is not running.'));
    }
    for (const listener of this.requestListeners) listener(type);
    if (!this.#owesReply()) this.#silentTicks = 0;
    const id = this.#nextId++;
    const reply = new Promise<EngineReplies[Kind]>((resolve, reject) => this.#pending.set(id, { type, resolve, reject }));
    worker.postMessage({ ...(rest[0] ?? {}), type, id } as unknown as EngineRequestMessage);
    return reply as Promise<EngineReplies[K]>;
  }

  async #spawn(start: StartBody, state: 'starting' | 'lost', why: string): Promise<void> {
    this.#isRecovering = state === 'lost';
    this.#listener?.onUnavailable(state, why);
    const worker = this.#makeWorker?.() ?? null;
    if (worker === null) return;
    this.#worker = worker;
    this.#silentTicks = 0;
    const received: EngineWorkerMessage[] = [];
    worker.onmessage = ({ data }) => {
      received.push(data);
      // A run and its frame are passed on in one task, so that React renders once.
      if (data.type === 'run' && data.precedesFrame === true) return;
      for (const message of received.splice(0)) if (this.#worker === worker) this.#onMessage(message);
    };
    worker.onerror = (event) => {
      event.preventDefault();
      if (this.#worker === worker) this.#onCrash(event.message || 'its script could not be loaded');
    };
    await this.request('start', start).catch((error: unknown) => {
      if (error instanceof RequestRejectedError && this.#worker === worker) this.#stop(error.message);
      throw error;
    });
    if (this.#worker === worker) this.#reportReady();
  }

  #reportReady(): void {
    const followsLoss = this.#isRecovering;
    const hasInterruptedAction = [...this.#interrupted].some(isUserAction);
    const mayResume = followsLoss && this.#crashCount === 1 && !hasInterruptedAction && !this.#interrupted.has('pause');
    this.#isRecovering = false;
    this.#interrupted.clear();
    this.#listener?.onReady({ followsLoss, hasInterruptedAction, mayResume });
  }

  /** A pending `run-until` may legitimately take a long time. */
  #owesReply(): boolean {
    return [...this.#pending.values()].some(({ type }) => type !== 'run-until');
  }

  #setBusy(isBusy: boolean): void {
    if (isBusy === this.#isBusy) return;
    this.#isBusy = isBusy;
    this.#listener?.onBusyChange(isBusy);
  }

  #onMessage(message: EngineWorkerMessage): void {
    this.#silentTicks = 0;
    this.#setBusy(false);
    if (message.type === 'loaded') return;
    if (message.type !== 'reply') return this.#listener?.onMessage(message);
    const pending = this.#pending.get(message.id);
    this.#pending.delete(message.id);
    if (message.ok) pending?.resolve(message.value);
    else pending?.reject(new RequestRejectedError(message.error));
  }

  #checkWatchdog(): void {
    if (this.#worker === null) return;
    this.#silentTicks++;
    if ([...this.#pending.values()].some(({ type }) => type === 'start')) {
      // The page has its own panel for a slow start. A start that timed out is not retried, because it would time out again.
      if (this.#silentTicks >= TIMEOUT_TICKS) this.#stop('it did not respond');
      return;
    }
    // Only a worker that works resets the crash count, or one that always fails would be restarted forever.
    if (!this.#isBusy && ++this.#ticksSinceCrash > CRASH_RESET_TICKS) this.#crashCount = 0;
    if (this.#owesReply()) {
      if (this.#silentTicks >= TIMEOUT_TICKS) this.#onCrash('it stopped responding');
      else if (this.#silentTicks >= BUSY_TICKS) this.#setBusy(true);
    } else if (this.#silentTicks >= PING_AFTER_TICKS) {
      // A worker can die silently (killed, out of memory), so ping it when idle.
      this.request('painted').catch(() => undefined);
    }
  }

  #stop(why: string): void {
    this.#discardWorker(`The engine was stopped: ${why}.`);
    this.#listener?.onUnavailable('stopped', why);
  }

  #onCrash(why: string): void {
    this.#discardWorker(`The engine stopped before it answered: ${why}.`);
    this.#ticksSinceCrash = 0;
    if (++this.#crashCount > MAX_CRASHES || this.#start === null) return this.#listener?.onUnavailable('stopped', why);
    // `#spawn` already reports a failed worker start to the listener, so the rejection can be ignored.
    this.#spawn(this.#start(), 'lost', why).catch(() => undefined);
  }

  #discardWorker(reason: string): void {
    const worker = this.#worker;
    this.#worker = null;
    if (worker !== null) {
      worker.onmessage = null;
      worker.onerror = null;
      worker.terminate();
    }
    this.#setBusy(false);
    const pending = [...this.#pending.values()];
    this.#pending.clear();
    for (const { type, reject } of pending) {
      this.#interrupted.add(type);
      reject(new EngineLostError(reason));
    }
  }
}

export const engine = new EngineClient();
