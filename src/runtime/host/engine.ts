// Today’s engine, as the rest of Synod sees engines. `npm run freeze` builds this file, with all that it needs, into a frozen one.
import type { Engine } from '../engines/engine.ts';
import { ENGINE_VERSION } from '../../core/trace/version.ts';
import { handlers } from './handlers.ts';
import { makeHost as makeTodaysHost } from './host.ts';
import { traces as todaysTraces } from '../traces/today.ts';

export const engine: Engine['engine'] = ENGINE_VERSION;
export const requests: Engine['requests'] = Object.keys(handlers);
export const makeHost: Engine['makeHost'] = makeTodaysHost;
export const traces: Engine['traces'] = todaysTraces;
