// The current implementation of the `Engine` interface. `npm run freeze` bundles this file and its dependencies into a frozen engine.
import type { Engine } from '../engines/engine.ts';
import { ENGINE_VERSION } from '../../core/trace/version.ts';
import { handlers } from './handlers.ts';
import { makeHost as makeTodaysHost } from './host.ts';
import { traces as todaysTraces } from '../traces/today.ts';

export const engine: Engine['engine'] = ENGINE_VERSION;
export const requests: Engine['requests'] = Object.keys(handlers);
export const makeHost: Engine['makeHost'] = makeTodaysHost;
export const traces: Engine['traces'] = todaysTraces;
