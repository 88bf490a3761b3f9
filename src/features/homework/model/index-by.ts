/** Groups items by key. An item with several keys is in several groups, and an empty string is ignored as a key. */
export function indexBy<T>(items: readonly T[], keysOf: (item: T) => readonly string[]): ReadonlyMap<string, readonly T[]> {
  const index = new Map<string, T[]>();
  for (const item of items)
    for (const key of new Set(keysOf(item))) {
      const group = index.get(key);
      if (group !== undefined) group.push(item);
      else if (key !== '') index.set(key, [item]);
    }
  return index;
}
