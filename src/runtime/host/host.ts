// The engine side of the page protocol. Every request gets exactly one reply, a value or an error, after its changes have been sent. The
// host only dispatches to handlers. It runs in the worker, and in tests with a fake clock.
import { AssertionFailure } from '../../base/assert.ts';
import type { Library } from '../storage/library.ts';
import { checkRequest } from './check-request.ts';
import { handlers } from './handlers.ts';
import { SerialQueue } from './serial-queue.ts';
import type { LiveRun } from './live-run.ts';
import type { GoalsSoFar } from './on-assignment.ts';
import type { TrendSoFar } from './on-trend.ts';
import { Playhead } from './playhead.ts';
import type { FromWorker, Replies, Request } from './protocol.ts';
import { Pump } from './pump.ts';
import { Refused } from './refused.ts';
import { Sender } from './sender.ts';

export interface HostDeps {
  /** Opens the library of stored runs. `home` is the path of the page's folder. */
  readonly openLibrary: (home: string) => Library;
  readonly post: (message: FromWorker) => void;
  /** Real time in ms. */
  readonly now: () => number;
  /** Resolves after `millis` of real time. With 0, resolves once pending messages have been handled. */
  readonly sleep: (millis: number) => Promise<void>;
  /** Reports an internal error that belongs to no request. The worker should be considered broken. */
  readonly failed: (error: unknown) => void;
}

/** State shared by all request handlers. */
export interface HandlerContext {
  readonly deps: HostDeps;
  readonly queue: SerialQueue;
  readonly playhead: Playhead;
  readonly sender: Sender;
  readonly pump: Pump;
  /** Null until the first request. */
  library: Library | null;
  run: LiveRun | null;
  /** Cached progress of the trend computation. Null if there is none or it is in use. */
  trend: TrendSoFar | null;
  /** Cached progress of checking an assignment's goals. Null if there is none or it is in use. */
  goals: GoalsSoFar | null;
  /** Incremented to cancel the current branch comparison, on each compare or stop request. */
  comparisons: number;
  /** Incremented to cancel opening a file. */
  openings: number;
  /** Incremented on each space-time diagram request, which cancels the previous one. */
  stretches: number;
  /** Incremented on each request that cancels a long-running operation. */
  wishes: number;
  /** Incremented on each interactive request, so that searches can yield to it. */
  heard: number;
}

export type Handler<K extends Request['type']> = (context: HandlerContext, request: Extract<Request, { type: K }>) => Promise<Replies[K]>;
export type Handlers = { readonly [K in Request['type']]: Handler<K> };

/** Requests that cancel a long step or a run-until in progress. */
const ENDS_LONG: readonly Request['type'][] = [
  'pause',
  'play',
  'seek',
  'seek-time',
  'run-until',
  'undo',
  'switch-branch',
  'open-scenario',
  'open-config',
  'open-trace',
  'open-run',
];

/** Requests that arrive continuously during playback. */
export const QUIET: readonly Request['type'][] = ['painted', 'space-time'];

export function makeHost(deps: HostDeps): { readonly receive: (message: unknown) => void } {
  const context = makeContext(deps);
  return {
    receive: (message) => {
      const id = idOf(message);
      if (id === null) return;
      void answer(context, id, message);
    },
  };
}

function makeContext(deps: HostDeps): HandlerContext {
  const queue = new SerialQueue(deps);
  const playhead = new Playhead(deps.now);
  const sender = new Sender(deps, playhead);
  const pump = new Pump({ queue, playhead, sender, sleep: deps.sleep, run: () => context.run, now: deps.now, failed: deps.failed });
  const context: HandlerContext = {
    deps,
    queue,
    playhead,
    sender,
    pump,
    library: null,
    run: null,
    trend: null,
    goals: null,
    comparisons: 0,
    openings: 0,
    stretches: 0,
    wishes: 0,
    heard: 0,
  };
  return context;
}

async function answer(context: HandlerContext, id: number, message: unknown): Promise<void> {
  const { post } = context.deps;
  let painted = false;
  try {
    const request = checkRequest(message);
    if (!request.ok) throw new Refused(request.error);
    painted = request.value.type === 'painted';
    const quiet = QUIET.includes(request.value.type);
    if (!quiet) context.heard++;
    if (ENDS_LONG.includes(request.value.type)) context.wishes++;
    const value = await handle(context, request.value);
    // Persist changes before replying.
    if (!painted) await context.run?.recorder.commit(context.run.timeline);
    if (!quiet) await context.sender.catchUp();
    post({ type: 'reply', id, ok: true, value });
  } catch (error) {
    post({ type: 'reply', id, ok: false, error: sentenceOf(error) });
  }
  // During fast playback, do not resend the whole run after each painted frame, or the page would redraw it every frame.
  const { playing, speed } = context.playhead;
  context.sender.flush(!(painted && playing && speed > 1));
}

function handle<K extends Request['type']>(context: HandlerContext, request: Extract<Request, { type: K }>): Promise<Replies[K]> {
  const handler = (handlers as Handlers)[request.type as K] as unknown as Handler<K>;
  return handler(context, request);
}

function sentenceOf(error: unknown): string {
  if (error instanceof Refused) return error.message;
  const what = error instanceof Error ? error.message : String(error);
  return error instanceof AssertionFailure
    ? `The engine came to a state that its rules exclude: ${what}.`
    : `The engine could not do it: ${what}.`;
}

function idOf(message: unknown): number | null {
  if (typeof message !== 'object' || message === null || !('id' in message)) return null;
  return typeof message.id === 'number' ? message.id : null;
}
