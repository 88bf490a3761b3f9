// The engine's end of the protocol: every request gets exactly one reply, a value or a sentence; what it changed is sent first. Knows the
// parts and who handles what; what a request means is in the handlers. Runs in the worker, and in tests with a clock of their own.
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
  /** The runs that are kept for a page. `home`: the path of its folder. */
  readonly openLibrary: (home: string) => Library;
  readonly post: (message: FromWorker) => void;
  /** Real time in ms. */
  readonly now: () => number;
  /** Resolves after so many ms of real time; 0: as soon as messages that wait have been heard. */
  readonly sleep: (millis: number) => Promise<void>;
  /** A bug that is nobody's answer: the worker should be taken for broken. */
  readonly failed: (error: unknown) => void;
}

/** What the handlers work with. */
export interface HandlerContext {
  readonly deps: HostDeps;
  readonly queue: SerialQueue;
  readonly playhead: Playhead;
  readonly sender: Sender;
  readonly pump: Pump;
  /** From the first request on. */
  library: Library | null;
  /** The run that is open. */
  run: LiveRun | null;
  /** How far the run has been followed for its trend; null: not at all, or it is being followed. */
  trend: TrendSoFar | null;
  /** The same for the goals of an assignment. */
  goals: GoalsSoFar | null;
  /** Rises with every comparison of branches, and with every wish to end one. */
  comparisons: number;
  /** Rises with every wish to end the opening of a file. */
  openings: number;
  /** Rises with every wish for a stretch of the space–time diagram: a newer one ends the one before. */
  stretches: number;
  /** Rises with every request that ends something long. */
  wishes: number;
  /** Rises with every request that a person may wait for: what only looks for something gives way. */
  heard: number;
}

export type Handler<K extends Request['type']> = (context: HandlerContext, request: Extract<Request, { type: K }>) => Promise<Replies[K]>;
export type Handlers = { readonly [K in Request['type']]: Handler<K> };

/** Requests that end a long step, or a run-until, that is under way. */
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

/** Come all the time while it plays. */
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
    // What is answered is stored.
    if (!painted) await context.run?.recorder.commit(context.run.timeline);
    if (!quiet) await context.sender.catchUp();
    post({ type: 'reply', id, ok: true, value });
  } catch (error) {
    post({ type: 'reply', id, ok: false, error: sentenceOf(error) });
  }
  // In fast play, a painted frame is no reason to send the whole run again: the page would draw it with every frame.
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
