// Pure functions that turn region editor actions into config changes.
import { isClient, YOU, type Address } from '../../../base/units.ts';
import { DEFAULT_CONFIG, initialMembers, type Config } from '../../../core/sim/config.ts';
import { deployedIn, longerTimeouts } from '../../../core/sim/deployments.ts';
import type { RoundTrip } from '../../../core/sim/region-fields.ts';
import { isBetween, placementOf, regionOf } from '../../../core/sim/regions.ts';

/** Addresses of all nodes, then all clients. With no simulated clients, the user's own client is listed. */
export const addressesOf = ({ nodes, clients }: Config): readonly Address[] => [
  ...initialMembers(nodes),
  ...(clients === 0 ? [YOU] : Array.from({ length: clients }, (_, i) => YOU + 1 + i)),
];

/** Applies a region preset, lengthening any timeouts that are too short for it. */
export function deploy(config: Config, regions: string): Partial<Config> {
  const change = deployedIn(regions);
  return { ...change, ...longerTimeouts({ ...config, ...change }) };
}

/** Moves one node or client to a region, leaving all others in place. */
export function move(config: Config, moved: Address, region: string): Partial<Config> {
  const list = (ofClients: boolean): string =>
    addressesOf(config)
      .filter((a) => isClient(a) === ofClients)
      .map((a) => (a === moved ? region : regionOf(config, a)))
      .join(',');
  return { clientRegions: list(true), regions: list(false) };
}

/** Overrides the round-trip time between two regions. A null `trip` restores the measured value. */
export function setRoundTrip(config: Config, a: string, b: string, trip: RoundTrip | null): Partial<Config> {
  const trips = [...placementOf(config).roundTrips.filter((t) => !isBetween(t, a, b)), ...(trip === null ? [] : [trip])];
  return { roundTrips: trips.map((t) => `${t.a}:${t.b}:${t.micros / 1000}ms`).join(',') || DEFAULT_CONFIG.roundTrips };
}

export const pairsOf = <T>(items: readonly T[]): readonly (readonly [T, T])[] =>
  items.flatMap((a, i) => items.slice(i + 1).map((b) => [a, b] as const));
