// The part of the engine that the first step does not need. A worker downloads it while it computes that step, with `loadDeferredCode`.
import { registerNarration } from '../../protocols/deferred.ts';
import { DEFERRED_HANDLERS } from './deferred-handlers.ts';
import { requestHandlers } from './host.ts';

export { timelineFromTrace } from './open-handlers.ts';
export { chooseEngineForOpenRequest, chooseEngineForPage } from './plan-opening.ts';

export function registerDeferredCode(): void {
  Object.assign(requestHandlers, DEFERRED_HANDLERS);
  registerNarration();
}
