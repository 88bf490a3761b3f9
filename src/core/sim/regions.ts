// Delays per link. Between two regions a message takes half of their round trip. Within a region, and where no round trip is known, it takes the
// world's one delay.
import { isClient, YOU, type Address, type Micros } from '../../base/units.ts';
import { cloudRoundTrip } from './cloud-regions.ts';
import type { Config } from './config.ts';
import { readRoundTrip, REGION_FIELDS, type RoundTrip } from './region-fields.ts';

/** A run of an earlier engine has no settings for regions. */
export type Geography = Pick<Config, 'delayMicros'> & Partial<Pick<Config, keyof typeof REGION_FIELDS>>;

const NONE = REGION_FIELDS.regions.initial;

export const hasRegions = ({ regions = NONE }: Geography): boolean => regions !== NONE;

/** The texts of the settings, read. */
export interface Placement {
  readonly nodes: readonly string[];
  readonly clients: readonly string[];
  readonly roundTrips: readonly RoundTrip[];
}

// Configurations never change, so each is read once.
const placements = new WeakMap<Geography, Placement>();

export function placementOf(config: Geography): Placement {
  const known = placements.get(config);
  if (known !== undefined) return known;
  const list = (field: keyof typeof REGION_FIELDS): readonly string[] | undefined =>
    hasRegions(config) && config[field] !== REGION_FIELDS[field].initial ? config[field]?.split(',') : undefined;
  const nodes = list('regions') ?? [];
  const placement = { nodes, clients: list('clientRegions') ?? nodes, roundTrips: list('roundTrips')?.map((t) => readRoundTrip(t)!) ?? [] };
  placements.set(config, placement);
  return placement;
}

/** Requires regions. */
export function regionOf(config: Geography, address: Address): string {
  const { nodes, clients } = placementOf(config);
  return isClient(address) ? clients[Math.max(0, address - YOU - 1) % clients.length]! : nodes[(address - 1) % nodes.length]!;
}

/** Every region that is named for a node or a client, once. */
export function regionsOf(config: Geography): readonly string[] {
  const { nodes, clients } = placementOf(config);
  return [...new Set([...nodes, ...clients])];
}

export const isBetween = (trip: RoundTrip, a: string, b: string): boolean =>
  (trip.a === a && trip.b === b) || (trip.a === b && trip.b === a);

export const roundTripBetween = (config: Geography, a: string, b: string): Micros =>
  placementOf(config).roundTrips.find((trip) => isBetween(trip, a, b))?.micros ?? cloudRoundTrip(a, b) ?? 2 * config.delayMicros;

/** One way, without jitter. */
export const linkDelay = (config: Geography, from: Address, to: Address): Micros =>
  hasRegions(config) ? roundTripBetween(config, regionOf(config, from), regionOf(config, to)) >> 1 : config.delayMicros;

/** The delay of the slowest link: what time-outs and time scales go by. */
export function longestDelay(config: Geography): Micros {
  const regions = regionsOf(config);
  return Math.max(config.delayMicros, ...regions.flatMap((a) => regions.map((b) => roundTripBetween(config, a, b) >> 1)));
}

/** `West US` for `west-us`. */
export const regionLabel = (region: string): string => region.replace(/\bus\b|\b\w/g, (s) => s.toUpperCase()).replace('-', ' ');
