// Implements the host interface and routes each run to a host of the engine it needs. One host at a time owns the run and the store. To
// open a run of another engine, a second host starts alongside the first and takes over once the run has opened.
import { errorMessageOf } from '../../base/index.ts';
import type { SimulatorEngine, EngineHost, ChunkedTask, EngineDeps } from '../engines/engine.ts';
import { rewriteConditionForEngine3 } from '../engines/engine-3-patterns.ts';
import { detectTraceEngine } from '../engines/trace-engine.ts';
import { resolveEngineVersion, loadEngine } from '../engines/load.ts';
import { describeEngineLoadFailure } from '../engines/load-released.ts';
import { UserFacingError, unwrapOrReject } from './rejected-error.ts';
import { validateEngineRequest } from './check-request.ts';
import { upgradeLegacyMessage } from './legacy-messages.ts';
import { makeHost, PLAYBACK_REQUESTS, requestHandlers, hasRequestId } from './host.ts';
import type { EngineWorkerMessage, EngineReplies, EngineRequest, EngineRequestMessage as Message } from './protocol.ts';
import { EngineHostRunLibrary } from './persistence/host-library.ts';
import type { MigrationResult } from '../traces/migrate.ts';
import { ENGINE_VERSION, isFrozenEngine } from '../../core/sim/engines.ts';
import type { EngineHostDeps } from './handler-context.ts';
import { SerialQueue } from './serial-queue.ts';
import type { OpenRunPlan } from './runs/plan-opening.ts';
import { loadSecondStage } from './load-second-stage.ts';

/** Delays each reply until the latest UI update has been sent. Engine 3 replies first, but the page needs the update first. */
function withDeferredReplies(engine: Pick<SimulatorEngine, 'makeHost'>, deps: EngineDeps): EngineHost {
  const pending = new Set<number>();
  const held = new Map<number, EngineWorkerMessage>();
  const post = (message: EngineWorkerMessage): void => {
    if (message.type !== 'reply') return deps.post(message);
    const { id } = message;
    if (pending.delete(id)) {
      held.set(id, message);
      // A synthetic `painted` request makes the engine send its UI update. The delayed reply is then sent in place of its reply.
      queueMicrotask(() => host.receive({ type: 'painted', id }));
      return;
    }
    deps.post(held.get(id) ?? message);
    held.delete(id);
  };
  const host = engine.makeHost({ ...deps, post: (message) => post(message as EngineWorkerMessage) });
  return {
    receive: (message) => {
      const { type, id } = (message ?? {}) as Partial<Message>;
      if (type !== undefined && id !== undefined && !PLAYBACK_REQUESTS.includes(type)) pending.add(id);
      host.receive(message);
    },
  };
}

type Start = Extract<EngineRequest, { type: 'start' }>;
type Reply = Extract<EngineWorkerMessage, { type: 'reply' }>;
type HostFactory = Pick<SimulatorEngine, 'requests' | 'makeHost'>;

/** Requests that replace the open run. */
const OPEN_REQUESTS: readonly EngineRequest['type'][] = ['open-scenario', 'open-config', 'open-trace', 'open-run'];

/** Interval between progress reports during long work. */
const PROGRESS_INTERVAL_MS = 100;

/** Placeholder run for an engine host that is about to open another run. It is never displayed. */
const BLANK = { title: 'Blank', scenario: 'title Blank\ncluster n1 n2 n3 clients=0\n' };

export const makeEngineRouter = (deps: EngineHostDeps): EngineHost => new EngineRouter(deps);

class EngineRouter {
  private readonly deps: EngineHostDeps;
  private current: HostConnection | null = null;
  private home = '';
  private hasSecondStage = false;
  /** Messages buffered while the router handles a request, such as switching to another engine version. */
  private bufferedMessages: unknown[] | null = null;
  /** Latest log viewport, playback speed and notation requests, resent when the router switches to another engine version. */
  private readonly viewRequests = new Map<'view' | 'speed' | 'notation', EngineRequest>();

  constructor(deps: EngineHostDeps) {
    this.deps = deps;
  }

  receive(message: unknown): void {
    if (this.bufferedMessages !== null) {
      this.bufferedMessages.push(message);
      return;
    }
    const { current } = this;
    if (isMessage(message)) this.rememberViewRequest(message);
    if (!isMessage(message)) current?.host.receive(message);
    else if (current === null) this.bufferDuring(message, this.start(message));
    else if (!this.hasSecondStage && !(message.type in requestHandlers)) this.bufferDuring(message, this.retryWithSecondStage(message));
    else if (message.type === 'choose-engine') this.bufferDuring(message, this.choose(message));
    else if (message.type === 'move-run' && current.runEngine !== ENGINE_VERSION)
      this.bufferDuring(message, this.migrate(message, current));
    else if (OPEN_REQUESTS.includes(message.type) || 'run' in message) this.bufferDuring(message, this.routeRunRequest(message, current));
    else if (current.version === ENGINE_VERSION) current.host.receive(message);
    else if (current.version === 3 && (message.type === 'run-until' || message.type === 'holds')) this.forwardCondition(message, current);
    else if (current.supports(message)) current.host.receive(message);
    else if (message.type === 'goals')
      this.reject(message, `Engine ${current.version} cannot check goals while you work. They are checked when your file is graded.`);
    else
      this.reject(
        message,
        `This run uses engine ${current.version}, which does not support that. First replay the run on the current engine, under Teach > Lecture and notes.`,
      );
  }

  /** Rewrites a `run-until` or `holds` request's condition in canonical syntax, because engine 3 could misread newer syntax. */
  private forwardCondition(message: Extract<Message, { type: 'run-until' | 'holds' }>, connection: HostConnection): void {
    const checked = validateEngineRequest(message);
    const condition = checked.ok ? rewriteConditionForEngine3(message.condition) : checked;
    if (condition.ok) connection.host.receive({ ...message, condition: condition.value });
    else this.reject(message, condition.error);
  }

  private rememberViewRequest(message: Message): void {
    if (message.type === 'view') this.viewRequests.set('view', { ...message, firstSlot: null });
    if (message.type === 'display-notation') this.viewRequests.set('notation', message);
    if (message.type === 'speed' || message.type === 'play') this.viewRequests.set('speed', { type: 'speed', speed: message.speed });
  }

  private bufferDuring(message: Message, work: Promise<void>): void {
    this.bufferedMessages = [];
    work
      .catch((error: unknown) => this.reject(message, errorMessageOf(error)))
      .finally(() => {
        const buffered = this.bufferedMessages ?? [];
        this.bufferedMessages = null;
        for (const each of buffered) this.receive(each);
      })
      .catch(this.deps.failed);
  }

  private async retryWithSecondStage(message: Message): Promise<void> {
    await loadSecondStage();
    this.hasSecondStage = true;
    this.bufferedMessages!.unshift(message);
  }

  private reject({ id }: Message, error: string): void {
    this.deps.post({ type: 'reply', id, ok: false, error });
  }

  private async start(message: Message): Promise<void> {
    const start: Partial<Start> = message.type === 'start' ? message : {};
    const { home = '', fresh = false, fallback } = start;
    this.home = home;
    const runId = await this.runToResume(start);
    const runEngine = (fresh ? null : await this.storedRunEngine(runId)) ?? detectTraceEngine(fallback?.trace?.text ?? '');
    this.current = await this.connect(hostVersionFor(runEngine), false);
    this.current.isActive = true;
    this.current.host.receive(message.type === 'start' ? { ...message, wanted: runId } : message);
  }

  /** Browsers write localStorage lazily, so after a crash the page's record of its last run can be older than the run list. */
  private async runToResume({ wanted = null, wantedAt }: Partial<Start>): Promise<string | null> {
    if (wantedAt === undefined) return wanted;
    const laterIds = await this.deps.openLibrary(this.home).idsCreatedAfter(wantedAt);
    return laterIds.some((id) => id !== wanted) ? null : wanted;
  }

  /** Returns the engine version of a stored run, by default the most recently used. Null if there is none. */
  private async storedRunEngine(runId: string | null): Promise<number | null> {
    const library = this.deps.openLibrary(this.home);
    const all = await library.all();
    const entry = all.find((e) => e.id === runId) ?? all[0];
    return entry === undefined ? null : library.engineOf(entry.id);
  }

  private async choose(message: Extract<Message, { type: 'choose-engine' }>): Promise<void> {
    unwrapOrReject(validateEngineRequest(message));
    const { chooseEngineForPage } = await loadSecondStage();
    this.deps.post({ type: 'reply', id: message.id, ok: true, value: await chooseEngineForPage(message.scenarios) });
  }

  private async plan(request: Message): Promise<OpenRunPlan> {
    if (request.type === 'open-trace' || request.type === 'open-scenario') {
      unwrapOrReject(validateEngineRequest(request));
      return (await loadSecondStage()).chooseEngineForOpenRequest(request);
    }
    const runEngine = 'run' in request ? await this.storedRunEngine(request.run) : null;
    return { engine: runEngine ?? ENGINE_VERSION, request };
  }

  // If the requested run fails to open, the current engine host keeps its run.
  private async routeRunRequest(message: Message, before: HostConnection, onReply?: (reply: Reply) => void): Promise<void> {
    const plan = await this.plan(message);
    const version = hostVersionFor(plan.engine);
    const replyToPage = (reply: Reply): void => (onReply ?? this.deps.post)({ ...reply, id: message.id });
    if (version === before.version)
      return plan.request === message && onReply === undefined
        ? before.host.receive(message)
        : this.executePlan(plan, message, before, replyToPage);
    if (OPEN_REQUESTS.includes(message.type)) await before.request({ type: 'pause' });
    const next = await this.connect(version, true);
    await next.request({ type: 'start', fallback: BLANK, powerFailure: false, fresh: true, home: this.home });
    for (const viewRequest of this.viewRequests.values()) await next.request(viewRequest);
    next.runLibrary.onTakeover = async () => {
      await before.request({ type: 'runs' }); // Makes the previous engine host update its run's entry in the list of stored runs.
      before.isActive = false;
      next.isActive = true;
      this.current = next;
      await before.runLibrary.close();
    };
    await (plan.request === message ? next.request(message, replyToPage) : this.executePlan(plan, message, next, replyToPage));
    if (this.current !== next) await next.runLibrary.close();
  }

  /** Sends the planned request to a host, and replies in the form that the page's original request expects. */
  private async executePlan(
    plan: OpenRunPlan,
    original: EngineRequest,
    connection: HostConnection,
    onReply: (reply: Reply) => void,
  ): Promise<void> {
    const { request, notices = [], bookmark } = plan;
    const opened = await connection.request(request);
    if (!opened.ok) return onReply(opened);
    if (bookmark !== undefined) valueOf(await connection.request({ type: 'put-bookmark', bookmark }));
    for (const notice of notices) this.deps.post({ type: 'notice', notice });
    onReply(original.type === request.type ? opened : { ...opened, value: { note: null } });
  }

  // Migrates the open run to the current engine as a new run. The original stays stored.
  private async migrate({ id }: Message, before: HostConnection): Promise<void> {
    const [{ migrateTrace }, { loadTraceOperations }] = await Promise.all([
      import('../traces/migrate.ts'),
      import('../traces/load-trace-ops.ts'),
    ]).catch((cause: unknown) => {
      throw new UserFacingError(describeEngineLoadFailure(ENGINE_VERSION), { cause });
    });
    await before.request({ type: 'pause' });
    const { name, text } = valueOf<EngineReplies['save']>(await before.request({ type: 'save' }));
    const migrated = await this.runWithProgress(migrateTrace({ name, text }, await loadTraceOperations({ text })));
    await this.routeRunRequest({ type: 'open-trace', name, text: migrated.text, id }, before, (reply) =>
      this.deps.post(reply.ok ? { ...reply, value: { says: migrated.says } } : reply),
    );
  }

  private runWithProgress(work: ChunkedTask<MigrationResult>): Promise<MigrationResult> {
    const { now, post } = this.deps;
    let reportedAt = now();
    return new SerialQueue(this.deps).drive(work, ({ done, total }) => {
      if (now() - reportedAt < PROGRESS_INTERVAL_MS) return;
      reportedAt = now();
      post({ type: 'opening', progress: { done, total } });
    });
  }

  private async connect(version: number, startsBlank: boolean): Promise<HostConnection> {
    const hosting =
      version === ENGINE_VERSION ? { requests: Object.keys(requestHandlers), makeHost } : await loadFrozenHostFactory(version);
    return new HostConnection(version, hosting, this.deps, new EngineHostRunLibrary(version, startsBlank));
  }
}

/** Each frozen engine has its own host. The current host runs all built-in engines. */
function hostVersionFor(recordedEngine: number): number {
  const engine = resolveEngineVersion(recordedEngine);
  return isFrozenEngine(engine) ? engine : ENGINE_VERSION;
}

async function loadFrozenHostFactory(version: number): Promise<HostFactory> {
  const engine = await loadEngine(version);
  return { requests: engine.requests, makeHost: (deps) => withDeferredReplies(engine, deps) };
}

/** One engine version's host and its stored runs. Its messages reach the page only while it is the active host. */
class HostConnection {
  readonly version: number;
  readonly host: EngineHost;
  readonly runLibrary: EngineHostRunLibrary;
  isActive = false;
  /** Engine version of the open run. */
  runEngine: number;
  private readonly hostFactory: HostFactory;
  private readonly post: (message: EngineWorkerMessage) => void;
  /** Callbacks for the router's own requests, keyed by negative IDs that the page never uses. */
  private readonly pendingRequests = new Map<number, (reply: Reply) => void>();
  private lastId = 0;

  constructor(version: number, hosting: HostFactory, deps: EngineHostDeps, shelf: EngineHostRunLibrary) {
    this.runLibrary = shelf;
    this.version = version;
    this.runEngine = version;
    this.hostFactory = hosting;
    this.post = deps.post;
    // A legacy engine's host uses an older message protocol, which is a subset of the current one.
    this.host = hosting.makeHost({
      ...deps,
      openLibrary: (home) => shelf.libraryOf(deps.openLibrary(home)),
      post: (message) => this.onHostMessage(message as EngineWorkerMessage),
    });
  }

  supports({ type }: Message): boolean {
    return this.hostFactory.requests.includes(type);
  }

  /** Sends a request to the host. `onReply` is called synchronously, before the host's next message. */
  request(request: EngineRequest, onReply: (reply: Reply) => void = () => undefined): Promise<Reply> {
    const id = --this.lastId;
    return new Promise((resolve) => {
      this.pendingRequests.set(id, (reply) => {
        onReply(reply);
        resolve(reply);
      });
      this.host.receive({ ...request, id });
    });
  }

  private onHostMessage(posted: EngineWorkerMessage): void {
    const message = this.version === ENGINE_VERSION ? posted : upgradeLegacyMessage(posted);
    if (message.type === 'run') this.runEngine = message.engine ?? this.version;
    const onReply = message.type === 'reply' ? this.pendingRequests.get(message.id) : undefined;
    if (onReply !== undefined && message.type === 'reply') {
      this.pendingRequests.delete(message.id);
      onReply(message);
    } else if (this.isActive || message.type === 'opening')
      this.post(message.type === 'run' ? { ...message, engine: this.runEngine } : message);
    // The page never paints view data from an inactive engine host, so send the paint acknowledgment here.
    else if (message.type === 'frame') void this.request({ type: 'painted' });
  }
}

function valueOf<T>(reply: Reply): T {
  if (!reply.ok) throw new Error(reply.error);
  return reply.value as T;
}

const isMessage = (found: unknown): found is Message => hasRequestId(found) && 'type' in found;
