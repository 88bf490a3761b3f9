// The positions of the load slider. Its value is the total rate of an open loop, or the number of clients of a closed loop.
import { pluralize } from '../../../base/index.ts';
import type { LoadSettings } from '../../../core/sim/config/client-load.ts';

const RATE_STOPS = [15, 30, 60, 90, 120, 150, 180, 240, 300, 450, 600];
const CLIENT_STOPS = [1, 2, 3, 4, 6, 8, 12, 16, 24, 32];

const INITIAL_LOAD = { clients: 3, load: 'open', readPercent: 0 } as const;

export const loadValueOf = ({ clients, load, openPerSecond }: LoadSettings): number => clients * (load === 'open' ? openPerSecond : 1);

/** Returns the settings at each position, in ascending order. One of them is `current`. */
export function listLoadStops(current: LoadSettings): LoadSettings[] {
  const base = current.clients === 0 ? { ...current, ...INITIAL_LOAD } : current;
  const stops =
    base.load === 'open'
      ? RATE_STOPS.map((rate) => ({ ...base, openPerSecond: Math.max(1, Math.floor(rate / base.clients)) }))
      : CLIENT_STOPS.map((clients) => ({ ...base, clients }));
  const byValue = new Map([{ ...current, clients: 0 }, ...stops, current].map((stop) => [loadValueOf(stop), stop]));
  return [...byValue.values()].sort((a, b) => loadValueOf(a) - loadValueOf(b));
}

export const isClosedLoop = ({ clients, load }: LoadSettings): boolean => clients > 0 && load === 'closed';

export const formatLoad = (settings: LoadSettings): string =>
  isClosedLoop(settings) ? pluralize(settings.clients, 'client') : `${loadValueOf(settings)}/s`;

/** Returns the value as a screen reader should say it. */
export function describeLoad(settings: LoadSettings): string {
  if (isClosedLoop(settings)) return formatLoad(settings);
  return `${pluralize(loadValueOf(settings), settings.clients === 0 || settings.readPercent === 0 ? 'write' : 'command')} per second`;
}
