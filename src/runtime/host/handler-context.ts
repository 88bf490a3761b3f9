// The state that request handlers share, and the ways in which they queue their work.
import { UserFacingError } from './rejected-error.ts';
import type { LiveRun } from './live-run.ts';
import type { EngineWorkerMessage, EngineReplies } from './protocol.ts';
import type { SerialQueue } from './serial-queue.ts';
import type { PlaybackLoop } from './playback/playback-loop.ts';
import type { PageUpdateSender } from './update-sender.ts';
import type { RunLibrary } from '../storage/library.ts';
import type { BranchReplay } from './queries/branch-replay.ts';
import type { TrendCollector } from '../../core/metrics/trend.ts';
import type { GoalTracker } from '../../core/scenario/goal-tracker.ts';
import type { EngineRequest } from './check-request.ts';
import type { Playhead } from './playback/playhead.ts';

export interface EngineHostDeps {
  /** Opens the stored runs. `home` is the directory path of the page's URL. */
  readonly openLibrary: (home: string) => RunLibrary;
  readonly post: (message: EngineWorkerMessage) => void;
  /** Real time in milliseconds. */
  readonly now: () => number;
  /** Resolves after a real-time delay. A delay of 0 yields until pending messages have been handled. */
  readonly sleep: (delayMs: number) => Promise<void>;
  /** Reports an unexpected error that is not tied to a request. The worker should be considered broken. */
  readonly failed: (error: unknown) => void;
}

/** State shared by all request handlers. */
export interface HandlerContext {
  readonly deps: EngineHostDeps;
  readonly queue: SerialQueue;
  readonly playhead: Playhead;
  readonly sender: PageUpdateSender;
  readonly playbackLoop: PlaybackLoop;
  /** The stored runs. Null until the page's first request. */
  library: RunLibrary | null;
  run: LiveRun | null;
  readonly trend: BranchReplay<TrendCollector>;
  readonly goals: BranchReplay<GoalTracker>;
  /** Incremented to cancel opening a file. */
  openGeneration: number;
  /** Incremented on each space-time diagram request, which cancels the previous one. */
  spaceTimeGeneration: number;
  /** Incremented on each request that cancels a long-running operation. */
  cancelGeneration: number;
  /** Incremented on each user-initiated request, so that a long-running task can detect the request and yield. */
  interactiveRequests: number;
}

/** A handler whose reply is null returns nothing. */
type HandlerResult<K extends EngineRequest['type']> = EngineReplies[K] extends null ? void : EngineReplies[K];

export type RequestHandler<K extends EngineRequest['type']> = (
  context: HandlerContext,
  request: Extract<EngineRequest, { type: K }>,
) => HandlerResult<K> | Promise<HandlerResult<K>>;
export type RequestHandlerMap = { readonly [K in EngineRequest['type']]: RequestHandler<K> };

/** Answers a request about the open run, from within the task queue. */
export type RunQuery<K extends EngineRequest['type']> = (
  run: LiveRun,
  request: Extract<EngineRequest, { type: K }>,
  context: HandlerContext,
) => HandlerResult<K> | Promise<HandlerResult<K>>;

/** Queues a task that modifies the open run, then notifies the page. */
export function queueMutation<T>(context: HandlerContext, task: (run: LiveRun) => Promise<T> | T): Promise<T> {
  return queueQuery(context, async (run) => {
    try {
      return await task(run);
    } finally {
      context.sender.scheduleUpdate(true);
      // Under load, every further slice of playback adds rows to store, and the result would wait for those too.
      if (context.playhead.playing && run.timeline.shown.load.isHeavy) await context.sender.sendNow();
      context.playbackLoop.wakeEarly();
    }
  });
}

/** Like `queueMutation`, but pauses playback first. */
export const queuePausedMutation = <T>(context: HandlerContext, task: (run: LiveRun) => Promise<T> | T): Promise<T> =>
  queueMutation(context, async (run) => {
    await context.playbackLoop.pause();
    return task(run);
  });

/** Queues a read-only task on the open run. */
export const queueQuery = <T>(context: HandlerContext, task: (run: LiveRun) => Promise<T> | T): Promise<T> =>
  context.queue.run(() => {
    if (context.run === null) throw new UserFacingError('No run is open yet.');
    return task(context.run);
  });
