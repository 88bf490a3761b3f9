// The engine side of the page protocol. Every request gets exactly one reply, a value or an error, after its changes have been sent. The
// host only dispatches to handlers. It runs in the worker, and in tests with a fake clock.
import { AssertionFailure, errorMessageOf } from '../../base/index.ts';
import type { EngineHost } from '../engines/engine.ts';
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
import { scriptHandlers } from './actions/script-handlers.ts';

/** The requests of the first steps. Saving a run is among them, because it must work even if the second stage cannot be loaded. */
const FIRST_STAGE_HANDLERS = { ...playbackHandlers, ...boardHandlers, ...scriptHandlers, start: handleEngineStart, save: handleSave };

/** Complete once `second-stage.ts` has been imported. The router holds back the other requests until then. */
export const requestHandlers: Partial<RequestHandlerMap> = { ...FIRST_STAGE_HANDLERS };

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
];

/** Request types that the page sends continuously during playback. */
export const PLAYBACK_REQUESTS: readonly EngineRequest['type'][] = ['painted', 'space-time', 'write-time'];

export function makeHost(deps: EngineHostDeps): EngineHost {
  const context = makeContext(deps);
  return {
    receive: (message) => {
      if (hasRequestId(message)) void respond(context, message.id, message);
    },
  };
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
    compareGeneration: 0,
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

export const hasRequestId = (message: unknown): message is { readonly id: number } =>
  typeof message === 'object' && message !== null && 'id' in message && typeof message.id === 'number';
