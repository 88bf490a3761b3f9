// The current implementation of `SimulatorEngine`. `npm run freeze` bundles it with its dependencies to preserve this version.
import '../../protocols/register/all.ts';
import './second-stage.ts';
import type { SimulatorEngine } from '../engines/engine.ts';
import { makeHost as makeTodaysHost, requestHandlers } from './host.ts';
import { currentTraceOperations as todaysTraces } from '../traces/current-traces.ts';
import { ENGINE_VERSION } from '../../core/sim/engines.ts';

export const engine: SimulatorEngine['engine'] = ENGINE_VERSION;
export const requests: SimulatorEngine['requests'] = Object.keys(requestHandlers);
export const makeHost: SimulatorEngine['makeHost'] = makeTodaysHost;
export const traces: SimulatorEngine['traces'] = todaysTraces;
