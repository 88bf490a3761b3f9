// Divides a randomized test's seeds among the quick, slow and soak suites (docs/development/testing.md). Each runs the same assertions.
import { propertySeeds } from './seed-testing.ts';

export interface SeedRange {
  readonly seeds: readonly number[];
  /** The seed range for the test's title: `seeds 1 to 30`. */
  readonly label: string;
  /** Vitest tags that assign the test to the quick, slow or soak suite. */
  readonly tags: string[];
}

/** `lastSeeds` gives the last seed of the quick, slow and soak suites. The ranges are consecutive, and SYNOD_SEED shifts them. */
export function seedRangesByTier(lastSeeds: { readonly quick: number; readonly slow?: number; readonly soak?: number }): SeedRange[] {
  const ranges: SeedRange[] = [];
  for (const tier of ['quick', 'slow', 'soak'] as const) {
    const used = ranges.flatMap((range) => range.seeds).length;
    const last = lastSeeds[tier];
    if (last === undefined) continue;
    const seeds = propertySeeds(last).slice(used);
    ranges.push({ seeds, label: `seeds ${seeds[0]} to ${seeds.at(-1)}`, tags: tier === 'quick' ? [] : [tier] });
  }
  return ranges;
}
