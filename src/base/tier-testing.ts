// Divides a randomized test's seeds among the quick, slow and soak suites (docs/development/testing.md). Each runs the same assertions.

export interface SeedRange {
  readonly seeds: readonly number[];
  /** The seed range for the test's title: `seeds 1 to 30`. */
  readonly label: string;
  /** Vitest tags that assign the test to the quick, slow or soak suite. */
  readonly tags: string[];
}

/** `lastSeeds` gives the last seed of the quick, slow and soak suites. The seed ranges are consecutive and start at 1. */
export function seedRangesByTier(lastSeeds: { readonly quick: number; readonly slow?: number; readonly soak?: number }): SeedRange[] {
  const ranges: SeedRange[] = [];
  for (const tier of ['quick', 'slow', 'soak'] as const) {
    const first = (ranges.at(-1)?.seeds.at(-1) ?? 0) + 1;
    const last = lastSeeds[tier];
    if (last === undefined) continue;
    const seeds = Array.from({ length: last - first + 1 }, (_, i) => first + i);
    ranges.push({ seeds, label: `seeds ${first} to ${last}`, tags: tier === 'quick' ? [] : [tier] });
  }
  return ranges;
}
