// The engine side of the page protocol. Every request gets exactly one reply, a value or an error, after its changes have been sent. The
// host only dispatches to handlers. It runs in the worker, and in tests with a fake clock.
import { AssertionFailure, errorMessageOf } from '../../base/index.ts';
import { loadSecondStage } from './load-second-stage.ts';
import { validateEngineRequest } from './check-request.ts';
import { SerialQueue } from './serial-queue.ts';
import { BranchReplay } from './queries/branch-replay.ts';
import { PlaybackLoop } from './playback/playback-loop.ts';
import type { EngineRequest } from './protocol.ts';
import { isUserFacingError, UserFacingError } from './rejected-error.ts';
import { PageUpdateSender } from './update-sender.ts';
import type { RequestHandlerMap, EngineHostDeps, HandlerContext, RequestHandler } from './handler-context.ts';
import { boardHandlers } from './playback/board-handlers.ts';
import { handleEngineStart } from './runs/open-run.ts';
import { handleSave } from './runs/export-trace.ts';
import { playbackHandlers } from './playback/playback-handlers.ts';
import { Playhead } from './playback/playhead.ts';
import { playNextChapter, scriptHandlers } from './actions/script-handlers.ts';

/** The requests of the first steps. Saving a run is among them, because it must work even if the second stage cannot be loaded. */
const FIRST_STAGE_HANDLERS = { ...playbackHandlers, ...boardHandlers, ...scriptHandlers, start: handleEngineStart, save: handleSave };

/** Complete once `second-stage.ts` has been imported. */
const requestHandlers: Partial<RequestHandlerMap> = { ...FIRST_STAGE_HANDLERS };

export function addSecondStageHandlers(handlers: Omit<RequestHandlerMap, keyof typeof FIRST_STAGE_HANDLERS>): void {
  Object.assign(requestHandlers, handlers);
}

/** Requests that cancel a long step or a run-until in progress. */
const CANCELING_REQUESTS: readonly EngineRequest['type'][] = [
  'pause',
  'play',
  'show-step',
  'seek',
  'seek-time',
  'run-until',
  'undo',
  'switch-branch',
  'open-scenario',
  'open-config',
  'open-trace',
  'open-run',
  'move-run',
  'rewrite-run',
];

/** Request types that the page sends continuously during playback. */
const PLAYBACK_REQUESTS: readonly EngineRequest['type'][] = ['painted', 'space-time', 'write-time'];

export interface EngineHost {
  readonly receive: (message: unknown) => void;
}

export function makeHost(deps: EngineHostDeps): EngineHost {
  const context = makeContext(deps);
  /** The requests that wait for the second stage, and those behind them, so that the order is kept. */
  let held: RequestMessage[] | null = null;
  let hasSecondStage = false;

  async function loadAndRelease(first: RequestMessage): Promise<void> {
    const waiting = (held = [first]);
    try {
      await loadSecondStage();
      hasSecondStage = true;
    } catch (error) {
      deps.post({ type: 'reply', id: waiting.shift()!.id, ok: false, error: toErrorMessage(error) });
    }
    held = null;
    waiting.forEach(receive);
  }

  function receive(message: unknown): void {
    if (!hasRequestId(message)) return;
    if (held !== null) held.push(message);
    else if (hasSecondStage || String(message.type) in requestHandlers) void respond(context, message.id, message);
    else void loadAndRelease(message);
  }

  return { receive };
}

function makeContext(deps: EngineHostDeps): HandlerContext {
  const queue = new SerialQueue(deps);
  const playhead = new Playhead(deps.now);
  const sender = new PageUpdateSender(deps, playhead);
  const playbackLoop = new PlaybackLoop({
    queue,
    playhead,
    sender,
    sleep: deps.sleep,
    run: () => context.run,
    playNextChapter: (run) => playNextChapter(context, run),
    now: deps.now,
    failed: deps.failed,
  });
  const context: HandlerContext = {
    deps,
    queue,
    playhead,
    sender,
    playbackLoop,
    library: null,
    run: null,
    trend: new BranchReplay(),
    goals: new BranchReplay(),
    openGeneration: 0,
    spaceTimeGeneration: 0,
    cancelGeneration: 0,
    interactiveRequests: 0,
  };
  return context;
}

async function respond(context: HandlerContext, id: number, message: unknown): Promise<void> {
  const { post } = context.deps;
  let painted = false;
  try {
    const request = validateEngineRequest(message);
    if (!request.ok) throw new UserFacingError(request.error);
    painted = request.value.type === 'painted';
    const quiet = PLAYBACK_REQUESTS.includes(request.value.type);
    if (!quiet) context.interactiveRequests++;
    if (CANCELING_REQUESTS.includes(request.value.type)) context.cancelGeneration++;
    const handler = requestHandlers[request.value.type] as RequestHandler<EngineRequest['type']>;
    const value = (await handler(context, request.value)) ?? null;
    const stored = painted ? undefined : context.run?.recorder.commit(context.run.timeline);
    // A paused run builds its frame while the database works. The sender holds the frame back until the state is stored.
    if (context.playhead.playing) await stored;
    await Promise.all([stored, quiet ? undefined : context.sender.waitUntilSent()]);
    post({ type: 'reply', id, ok: true, value });
  } catch (error) {
    post({ type: 'reply', id, ok: false, error: toErrorMessage(error) });
  }
  // During fast playback, do not resend the run's data after each repaint, or the page would redraw all of it every time.
  const { playing, speed } = context.playhead;
  context.sender.flush(!(painted && playing && speed > 1));
}

function toErrorMessage(error: unknown): string {
  if (isUserFacingError(error)) return error.message;
  const detail = errorMessageOf(error);
  return error instanceof AssertionFailure ? `The simulator reached an invalid state: ${detail}.` : `The simulator failed: ${detail}.`;
}

/** A request that is not validated yet. */
interface RequestMessage {
  readonly id: number;
  readonly type?: unknown;
}

const hasRequestId = (message: unknown): message is RequestMessage =>
  typeof message === 'object' && message !== null && 'id' in message && typeof message.id === 'number';
