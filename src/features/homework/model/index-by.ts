/** Lists the items under each of their keys, except under the empty key. */
export function indexBy<T>(items: readonly T[], keysOf: (item: T) => readonly string[]): ReadonlyMap<string, readonly T[]> {
  const index = new Map<string, T[]>();
  for (const item of items)
    for (const key of new Set(keysOf(item))) {
      if (key !== '' && !index.has(key)) index.set(key, []);
      index.get(key)?.push(item);
    }
  return index;
}
