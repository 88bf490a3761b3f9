import { randomBelow, type RandomStream } from './prng.ts';

/** Returns a copy of the items in random order (Fisher-Yates). */
export function shuffled<T>(random: RandomStream, items: readonly T[]): T[] {
  const result = [...items];
  for (let i = result.length - 1; i > 0; i--) {
    const j = randomBelow(random, i + 1);
    [result[i], result[j]] = [result[j]!, result[i]!];
  }
  return result;
}
