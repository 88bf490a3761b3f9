// What each act in the region editor changes in the settings. Pure.
import { isClient, YOU, type Address } from '../../../base/units.ts';
import { DEFAULT_CONFIG, initialMembers, type Config } from '../../../core/sim/config.ts';
import { deployedIn, longerTimeouts } from '../../../core/sim/deployments.ts';
import type { RoundTrip } from '../../../core/sim/region-fields.ts';
import { isBetween, placementOf, regionOf } from '../../../core/sim/regions.ts';

/** Nodes, then clients. Without other clients there is you. */
export const addressesOf = ({ nodes, clients }: Config): readonly Address[] => [
  ...initialMembers(nodes),
  ...(clients === 0 ? [YOU] : Array.from({ length: clients }, (_, i) => YOU + 1 + i)),
];

/** A ready set of regions, with time-outs that are long enough for it. */
export function deploy(config: Config, regions: string): Partial<Config> {
  const change = deployedIn(regions);
  return { ...change, ...longerTimeouts({ ...config, ...change }) };
}

/** Everybody else stays. */
export function move(config: Config, moved: Address, region: string): Partial<Config> {
  const list = (ofClients: boolean): string =>
    addressesOf(config)
      .filter((a) => isClient(a) === ofClients)
      .map((a) => (a === moved ? region : regionOf(config, a)))
      .join(',');
  return { clientRegions: list(true), regions: list(false) };
}

/** `trip` null: the pair goes back to its measured round trip. */
export function setRoundTrip(config: Config, a: string, b: string, trip: RoundTrip | null): Partial<Config> {
  const trips = [...placementOf(config).roundTrips.filter((t) => !isBetween(t, a, b)), ...(trip === null ? [] : [trip])];
  return { roundTrips: trips.map((t) => `${t.a}:${t.b}:${t.micros / 1000}ms`).join(',') || DEFAULT_CONFIG.roundTrips };
}

export const pairsOf = <T>(items: readonly T[]): readonly (readonly [T, T])[] =>
  items.flatMap((a, i) => items.slice(i + 1).map((b) => [a, b] as const));
