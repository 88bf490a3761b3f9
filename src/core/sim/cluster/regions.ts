// The regions of nodes and clients, and the link delays that follow from them. A message between two regions takes half of their
// round-trip time. Within a region, or if the round trip is unknown, it takes `delayMicros`.
import { isClient, ms, USER_CLIENT_ID, type Address, type Micros } from '../../../base/index.ts';
import type { WorldConfig } from '../config/config.ts';

export const CLOUD_LATENCY_SOURCE = 'Microsoft, “Azure network round-trip latency statistics”, medians of the 30 days to 2 July 2026';

/**
 * Published round-trip times in ms. Each row is a source region; the columns are in the same order as the rows. Runs depend on these
 * values, so changing them requires a new engine version (docs/reference/compatibility.md).
 */
const ROUND_TRIP_TABLE_MS = {
  'west-us': [0, 74, 174, 153, 227, 174, 110, 145],
  'east-us': [73, 0, 121, 85, 205, 235, 172, 199],
  'brazil-south': [172, 120, 0, 187, 307, 338, 265, 297],
  'west-europe': [152, 87, 191, 0, 142, 174, 238, 270],
  'central-india': [223, 202, 306, 138, 0, 59, 127, 151],
  'southeast-asia': [172, 237, 338, 171, 60, 0, 74, 96],
  'japan-east': [108, 171, 264, 232, 124, 72, 0, 103],
  'australia-east': [147, 203, 298, 265, 154, 96, 105, 0],
} as const;

export type CloudRegion = keyof typeof ROUND_TRIP_TABLE_MS;
export const CLOUD_REGIONS = Object.keys(ROUND_TRIP_TABLE_MS) as readonly CloudRegion[];
export const isCloudRegion = (name: string): name is CloudRegion => Object.hasOwn(ROUND_TRIP_TABLE_MS, name);

/** Returns the mean of both directions, or null unless `a` and `b` are two different cloud regions. */
function cloudRoundTrip(a: string, b: string): Micros | null {
  if (a === b || !isCloudRegion(a) || !isCloudRegion(b)) return null;
  return ms((ROUND_TRIP_TABLE_MS[a][CLOUD_REGIONS.indexOf(b)]! + ROUND_TRIP_TABLE_MS[b][CLOUD_REGIONS.indexOf(a)]!) / 2);
}

export const ROUND_TRIP_BOUNDS_MS = { min: 0.02, max: 10_000 } as const;

// Custom regions need the `site-` prefix, so that a misspelled cloud region is rejected.
export const isRegion = (name: string): boolean => isCloudRegion(name) || /^site-[a-z0-9]{1,9}$/.test(name);

export interface RoundTrip {
  readonly a: string;
  readonly b: string;
  readonly micros: Micros;
}

/** Parses `site-a:site-b:30ms`. Returns null for invalid input. */
export function parseRoundTrip(text: string): RoundTrip | null {
  const [, a = '', b = '', number] = /^([^:]+):([^:]+):(\d+(?:\.\d+)?)ms$/.exec(text) ?? [];
  const millis = Number(number);
  const fits = a !== b && isRegion(a) && isRegion(b) && millis >= ROUND_TRIP_BOUNDS_MS.min && millis <= ROUND_TRIP_BOUNDS_MS.max;
  return fits ? { a, b, micros: ms(millis) } : null;
}

/** The defaults of the region settings. Each is a keyword that stands in place of the setting's comma-separated list. */
export const UNSET_REGIONS = { regions: 'none', clientRegions: 'same', roundTrips: 'measured' } as const;

/** The settings that determine link delays. */
export type LinkDelayConfig = Pick<WorldConfig, 'delayMicros' | keyof typeof UNSET_REGIONS>;

export const hasRegions = ({ regions }: LinkDelayConfig): boolean => regions !== UNSET_REGIONS.regions;

/** The regions of the nodes and clients, and the round-trip times between regions, parsed from the settings. */
export interface RegionPlacement {
  readonly nodes: readonly string[];
  readonly clients: readonly string[];
  readonly roundTrips: readonly RoundTrip[];
}

// Configurations are immutable, so parsing is memoized.
const placements = new WeakMap<LinkDelayConfig, RegionPlacement>();

export function regionPlacementOf(config: LinkDelayConfig): RegionPlacement {
  const cached = placements.get(config);
  if (cached !== undefined) return cached;
  const list = (field: keyof typeof UNSET_REGIONS): readonly string[] | undefined =>
    hasRegions(config) && config[field] !== UNSET_REGIONS[field] ? config[field]?.split(',') : undefined;
  const nodes = list('regions') ?? [];
  const placement = {
    nodes,
    clients: list('clientRegions') ?? nodes,
    roundTrips: list('roundTrips')?.map((t) => parseRoundTrip(t)!) ?? [],
  };
  placements.set(config, placement);
  return placement;
}

/** Returns the region of a node or client. Requires `hasRegions(config)`. */
export function regionOfAddress(config: LinkDelayConfig, address: Address): string {
  const { nodes, clients } = regionPlacementOf(config);
  return isClient(address) ? clients[Math.max(0, address - USER_CLIENT_ID - 1) % clients.length]! : nodes[(address - 1) % nodes.length]!;
}

/** Returns the distinct regions assigned to nodes or clients. */
export function distinctRegionsOf(config: LinkDelayConfig): readonly string[] {
  const { nodes, clients } = regionPlacementOf(config);
  return [...new Set([...nodes, ...clients])];
}

export const isRoundTripBetween = (trip: RoundTrip, a: string, b: string): boolean =>
  (trip.a === a && trip.b === b) || (trip.a === b && trip.b === a);

export const roundTripBetween = (config: LinkDelayConfig, a: string, b: string): Micros =>
  regionPlacementOf(config).roundTrips.find((trip) => isRoundTripBetween(trip, a, b))?.micros ??
  cloudRoundTrip(a, b) ??
  2 * config.delayMicros;

/** Returns the one-way delay of a link, without jitter. */
export const linkDelay = (config: LinkDelayConfig, from: Address, to: Address): Micros =>
  hasRegions(config) ? roundTripBetween(config, regionOfAddress(config, from), regionOfAddress(config, to)) >> 1 : config.delayMicros;

/** Returns the delay of the slowest link. Timeouts and time scales are derived from it. */
export function maxLinkDelay(config: LinkDelayConfig): Micros {
  const regions = distinctRegionsOf(config);
  return Math.max(config.delayMicros, ...regions.flatMap((a) => regions.map((b) => roundTripBetween(config, a, b) >> 1)));
}

/** Formats a region name for display: `west-us` becomes `West US`. */
export const regionLabel = (region: string): string => region.replace(/\bus\b|\b\w/g, (s) => s.toUpperCase()).replace('-', ' ');
