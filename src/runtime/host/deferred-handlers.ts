// The handlers that a worker loads after it has started. See `deferred-code.ts`.
import { actionHandlers } from './action-handlers.ts';
import { openHandlers } from './open-handlers.ts';
import { playbackHandlers } from './playback-handlers.ts';
import { queryHandlers } from './query-handlers.ts';

export const DEFERRED_HANDLERS = { ...actionHandlers, ...openHandlers, ...playbackHandlers, ...queryHandlers };
