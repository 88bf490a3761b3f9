// The current implementation of the `SimulatorEngine` interface. `npm run freeze` bundles this file and its dependencies into a frozen engine.
import type { SimulatorEngine } from '../engines/engine.ts';
import { ENGINE_VERSION } from '../../core/trace/version.ts';
import { requestHandlers } from './handlers.ts';
import { makeHost as makeTodaysHost } from './host.ts';
import { currentTraceOperations as todaysTraces } from '../traces/current-traces.ts';

export const engine: SimulatorEngine['engine'] = ENGINE_VERSION;
export const requests: SimulatorEngine['requests'] = Object.keys(requestHandlers);
export const makeHost: SimulatorEngine['makeHost'] = makeTodaysHost;
export const traces: SimulatorEngine['traces'] = todaysTraces;
