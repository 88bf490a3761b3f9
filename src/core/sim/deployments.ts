// Region presets, and timeouts suited to high-latency links.
import { ms, type Micros } from '../../base/units.ts';
import { DEFAULT_CONFIG, type Config } from './config.ts';
import type { NumberField } from './field-spec.ts';
import { FIELDS } from './fields.ts';
import { longestDelay } from './regions.ts';

export const DEPLOYMENTS = [
  { label: 'US and Europe', regions: 'west-us,east-us,west-europe' },
  { label: 'Across Asia', regions: 'central-india,southeast-asia,japan-east' },
  { label: 'Five continents', regions: 'east-us,brazil-south,west-europe,japan-east,australia-east' },
] as const;

/** One-way delay within a region. This is an assumption, because the latency source gives no figure. */
const LOCAL_DELAY: Micros = 500;

/** Returns the settings for these regions, with measured round-trip times and clients colocated with the nodes. */
export function deployedIn(regions: string): Pick<Config, 'regions' | 'clientRegions' | 'roundTrips' | 'delayMicros'> {
  const { clientRegions, roundTrips, delayMicros } = DEFAULT_CONFIG;
  return { regions, clientRegions, roundTrips, delayMicros: regions === DEFAULT_CONFIG.regions ? delayMicros : LOCAL_DELAY };
}

/** Minimum length of each timeout, as a multiple of the longest round trip. */
const ROUND_TRIPS = { resendMicros: 1.25, electionTimeoutMicros: 3, clientTimeoutMicros: 4 } as const;
const STEP = ms(50);

/** Returns longer values for the timeouts that are too short for the slowest link. */
export function longerTimeouts(config: Config): Partial<Config> {
  const roundTrip = 2 * (longestDelay(config) + config.jitterMicros) + config.syncMicros;
  return Object.fromEntries(
    (Object.keys(ROUND_TRIPS) as (keyof typeof ROUND_TRIPS)[]).flatMap((field) => {
      const needed = Math.min(roundTrip * ROUND_TRIPS[field], (FIELDS[field] as NumberField).max);
      return config[field] < needed ? [[field, Math.ceil(needed / STEP) * STEP]] : [];
    }),
  );
}
