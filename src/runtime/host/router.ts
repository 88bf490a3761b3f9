// Implements the host interface and routes each run to a host of the engine it needs. One host at a time owns the run and the store. To
// open a run of another engine, a second host starts alongside the first and takes over once the run has opened.
import type { Engine, Host, Work } from '../engines/engine.ts';
import { conditionForEngine3 } from '../engines/earlier-text.ts';
import { engineOf } from '../engines/engine-of.ts';
import { engineFor, loadEngine } from '../engines/load.ts';
import { ENGINE_VERSION } from '../../core/trace/version.ts';
import { checkRequest } from './check-request.ts';
import { inTodaysNames } from './earlier-names.ts';
import { must } from './handler-context.ts';
import { handlers } from './handlers.ts';
import { repliesLast } from './replies-last.ts';
import { makeHost, type HostDeps } from './host.ts';
import { chooseForPage, planOpening, type OpeningPlan } from './plan-opening.ts';
import type { FromWorker, Replies, Request } from './protocol.ts';
import { Shelf } from './shelf.ts';
import { move, type Moved } from '../traces/move.ts';

type Start = Extract<Request, { type: 'start' }>;
type Reply = Extract<FromWorker, { type: 'reply' }>;
type Message = Request & { readonly id: number };
type Hosting = Pick<Engine, 'requests' | 'makeHost'>;

const TODAY: Hosting = { requests: Object.keys(handlers), makeHost };

/** Requests that replace the open run. */
const OPENS: readonly Request['type'][] = ['open-scenario', 'open-config', 'open-trace', 'open-run'];

/** Interval between progress reports during long work. */
const PART_MILLIS = 100;

/** Placeholder run for a host that is about to open another run. It is never displayed. */
const BLANK = { title: 'Blank', scenario: 'title Blank\ncluster n1 n2 n3 clients=0\n' };

export function makeRouter(deps: HostDeps): Host {
  const router = new Router(deps);
  return { receive: (message) => router.receive(message) };
}

class Router {
  private readonly deps: HostDeps;
  /** The host that owns the open run. */
  private current: Seat | null = null;
  private home = '';
  /** Messages buffered while the router handles a request, such as a host switch. */
  private waiting: unknown[] | null = null;
  /** Latest view and speed requests, which are replayed to the next host. */
  private readonly looks = new Map<'view' | 'speed', Request>();

  constructor(deps: HostDeps) {
    this.deps = deps;
  }

  receive(message: unknown): void {
    if (this.waiting !== null) {
      this.waiting.push(message);
      return;
    }
    const { current } = this;
    if (isMessage(message)) this.note(message);
    if (!isMessage(message)) current?.host.receive(message);
    else if (current === null) this.whileWaiting(message, this.start(message));
    else if (message.type === 'choose-engine') this.whileWaiting(message, this.choose(message));
    else if (message.type === 'move-run' && current.version !== ENGINE_VERSION)
      this.whileWaiting(message, this.move(message, current, current.version));
    else if (OPENS.includes(message.type) || 'run' in message) this.whileWaiting(message, this.change(message, current));
    else if (current.version === ENGINE_VERSION) current.host.receive(message);
    else if (current.version === 3 && (message.type === 'run-until' || message.type === 'holds')) this.forwardCondition(message, current);
    else if (current.knows(message)) current.host.receive(message);
    else if (message.type === 'goals')
      this.refuse(message, `Engine ${current.version} cannot check goals while you work. They are checked when your file is graded.`);
    else
      this.refuse(
        message,
        `This run goes on with engine ${current.version}, which cannot do that. Move it to today’s engine (This run), and ask again.`,
      );
  }

  /** Engine 3 could misread a newer spelling, so the host gets the canonical one. */
  private forwardCondition(message: Extract<Message, { type: 'run-until' | 'holds' }>, seat: Seat): void {
    const checked = checkRequest(message);
    const condition = checked.ok ? conditionForEngine3(message.condition) : checked;
    if (condition.ok) seat.host.receive({ ...message, condition: condition.value });
    else this.refuse(message, condition.error);
  }

  private note(message: Message): void {
    if (message.type === 'view') this.looks.set('view', { ...message, firstSlot: null });
    if (message.type === 'speed' || message.type === 'play') this.looks.set('speed', { type: 'speed', speed: message.speed });
  }

  private whileWaiting(message: Message, work: Promise<void>): void {
    this.waiting = [];
    work
      .catch((error: unknown) => this.refuse(message, error instanceof Error ? error.message : String(error)))
      .finally(() => {
        const said = this.waiting ?? [];
        this.waiting = null;
        for (const each of said) this.receive(each);
      })
      .catch(this.deps.failed);
  }

  private refuse({ id }: Message, error: string): void {
    this.deps.post({ type: 'reply', id, ok: false, error });
  }

  private async start(message: Message): Promise<void> {
    const { home = '', wanted = null, fresh = false, fallback } = message.type === 'start' ? message : ({} as Partial<Start>);
    this.home = home;
    const made = (fresh ? null : await this.keptEngine(wanted)) ?? engineOf(fallback?.trace?.text ?? '');
    this.current = await this.seat(engineFor(made), false);
    this.current.isHeard = true;
    this.current.host.receive(message);
  }

  /** Returns the engine version of a stored run, by default the most recently used. Null if there is none. */
  private async keptEngine(wanted: string | null): Promise<number | null> {
    const library = this.deps.openLibrary(this.home);
    const all = await library.all();
    const entry = all.find((e) => e.id === wanted) ?? all[0];
    return entry === undefined ? null : library.engineOf(entry.id);
  }

  private async choose(message: Extract<Message, { type: 'choose-engine' }>): Promise<void> {
    must(checkRequest(message));
    this.deps.post({ type: 'reply', id: message.id, ok: true, value: await chooseForPage(message.scenarios) });
  }

  private async plan(request: Message): Promise<OpeningPlan> {
    if (request.type === 'open-trace' || request.type === 'open-scenario') {
      must(checkRequest(request));
      return planOpening(request);
    }
    const made = 'run' in request ? await this.keptEngine(request.run) : null;
    return { engine: engineFor(made ?? ENGINE_VERSION), request };
  }

  // If opening fails, the current host keeps its run.
  private async change(message: Message, before: Seat, answer = (reply: Reply): void => this.deps.post(reply)): Promise<void> {
    const plan = await this.plan(message);
    const { engine: version } = plan;
    const answerPage = (reply: Reply): void => answer({ ...reply, id: message.id });
    if (version === before.version)
      return plan.request === message ? before.host.receive(message) : this.carryOut(plan, message, before, answerPage);
    if (OPENS.includes(message.type)) await before.ask({ type: 'pause' });
    const next = await this.seat(version, true);
    await next.ask({ type: 'start', fallback: BLANK, powerFailure: false, fresh: true, home: this.home });
    for (const look of this.looks.values()) await next.ask(look);
    next.shelf.takesOver = async () => {
      await before.ask({ type: 'runs' }); // Makes the old host update its entry in the run list.
      before.isHeard = false;
      next.isHeard = true;
      this.current = next;
      await before.shelf.close();
    };
    await (plan.request === message ? next.ask(message, answerPage) : this.carryOut(plan, message, next, answerPage));
    if (this.current !== next) await next.shelf.close();
  }

  /** Sends a translated request to a frozen host, and replies in the form that the page's original request expects. */
  private async carryOut(plan: OpeningPlan, original: Request, seat: Seat, answer: (reply: Reply) => void): Promise<void> {
    const { request, notice, bookmark } = plan;
    const opened = await seat.ask(request);
    if (!opened.ok) return answer(opened);
    if (bookmark !== undefined) valueOf(await seat.ask({ type: 'put-bookmark', bookmark }));
    if (notice) this.deps.post({ type: 'notice', notice });
    answer(original.type === request.type ? opened : { ...opened, value: { note: null } });
  }

  // Migrates the open run to the current engine as a new run. The original stays stored.
  private async move({ id }: Message, before: Seat, version: number): Promise<void> {
    await before.ask({ type: 'pause' });
    const { name, text } = valueOf<Replies['save']>(await before.ask({ type: 'save' }));
    const { traces } = await loadEngine(version);
    const moved = await this.inParts(move({ name, text }, traces));
    await this.change({ type: 'open-trace', name, text: moved.text, id }, before, (reply) =>
      this.deps.post(reply.ok ? { ...reply, value: { says: moved.says } } : reply),
    );
  }

  private async inParts(work: Work<Moved>): Promise<Moved> {
    const { now, sleep, post } = this.deps;
    for (let until = now() + PART_MILLIS; ;) {
      const piece = work.next();
      if (piece.done === true) return piece.value;
      if (now() < until) continue;
      post({ type: 'opening', progress: { done: piece.value.done, total: piece.value.total } });
      await sleep(0);
      until = now() + PART_MILLIS;
    }
  }

  private async seat(version: number, startsBlank: boolean): Promise<Seat> {
    return new Seat(version, version === ENGINE_VERSION ? TODAY : await frozen(version), this.deps, new Shelf(version, startsBlank));
  }
}

async function frozen(version: number): Promise<Hosting> {
  const engine = await loadEngine(version);
  return { requests: engine.requests, makeHost: (deps) => repliesLast(engine, deps) };
}

/** A host and its stored runs. Its messages are forwarded to the page only while it is active. */
class Seat {
  readonly version: number;
  readonly host: Host;
  readonly shelf: Shelf;
  isHeard = false;
  private readonly hosting: Hosting;
  private readonly post: (message: FromWorker) => void;
  /** Callbacks for the router's own requests, keyed by negative IDs that the page never uses. */
  private readonly asked = new Map<number, (reply: Reply) => void>();
  private lastId = 0;

  constructor(version: number, hosting: Hosting, deps: HostDeps, shelf: Shelf) {
    this.shelf = shelf;
    this.version = version;
    this.hosting = hosting;
    this.post = deps.post;
    // A frozen host uses an older protocol, which is a subset of the current one.
    this.host = hosting.makeHost({
      ...deps,
      openLibrary: (home) => shelf.libraryOf(deps.openLibrary(home)),
      post: (message) => this.hear(version === ENGINE_VERSION ? (message as FromWorker) : inTodaysNames(message as FromWorker)),
    });
  }

  knows({ type }: Message): boolean {
    return this.hosting.requests.includes(type);
  }

  /** Sends a request to the host. `onReply` is called synchronously, before the host's next message. */
  ask(request: Request, answer: (reply: Reply) => void = () => undefined): Promise<Reply> {
    const id = --this.lastId;
    return new Promise((resolve) => {
      this.asked.set(id, (reply) => {
        answer(reply);
        resolve(reply);
      });
      this.host.receive({ ...request, id });
    });
  }

  private hear(message: FromWorker): void {
    const answer = message.type === 'reply' ? this.asked.get(message.id) : undefined;
    if (answer !== undefined && message.type === 'reply') {
      this.asked.delete(message.id);
      answer(message);
    } else if (this.isHeard || message.type === 'opening')
      this.post(message.type === 'run' ? { ...message, engine: this.version } : message);
    // An inactive host's frames are never painted, so acknowledge them here.
    else if (message.type === 'frame') void this.ask({ type: 'painted' });
  }
}

function valueOf<T>(reply: Reply): T {
  if (!reply.ok) throw new Error(reply.error);
  return reply.value as T;
}

const isMessage = (found: unknown): found is Message =>
  typeof found === 'object' && found !== null && 'type' in found && 'id' in found && typeof found.id === 'number';
