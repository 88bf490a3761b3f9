// The seeds of property tests. They are fixed, so that results depend only on the code. To try other inputs: SYNOD_SEED=7 npm run unit

/** This folder is also compiled without Node's types. */
declare const process: { readonly env: Readonly<Record<string, string | undefined>> };

/** No test uses this many seeds, so neighboring values of SYNOD_SEED share none. */
const SEEDS_PER_BLOCK = 10_000;
/** Keeps every seed within the nine digits that a scenario accepts. */
const BLOCKS = 99_991;

function readBaseSeed(): number {
  const text = process.env['SYNOD_SEED'] || '1';
  if (!Number.isSafeInteger(Number(text))) throw new Error(`SYNOD_SEED is ${text}; expected a whole number.`);
  return Number(text);
}

export const BASE_SEED = readBaseSeed();

/** Guards an assertion about the variety of a small sample, which another sample may miss by chance. */
export const USES_DEFAULT_SEEDS = BASE_SEED === 1;

/** Returns a property test's `n`th seed, which is `n` itself unless SYNOD_SEED is set. */
export const propertySeed = (n: number): number => n + SEEDS_PER_BLOCK * (((BASE_SEED - 1) >>> 0) % BLOCKS);

/** Returns a property test's first `count` seeds. */
export const propertySeeds = (count: number): number[] => Array.from({ length: count }, (_, i) => propertySeed(i + 1));
