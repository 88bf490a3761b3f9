import type { BuiltInScenario } from '../../../core/scenario/worlds.ts';

/** Returns the built-in scenarios that contain every word of the query. An empty query matches all. */
export function filterBuiltInScenarios(worlds: readonly BuiltInScenario[], search: string): readonly BuiltInScenario[] {
  const words = search.toLowerCase().split(/\s+/).filter(Boolean);
  return worlds.filter((w) => {
    const text = [w.title, w.group, w.about, ...w.tries].join(' ').toLowerCase();
    return words.every((word) => text.includes(word));
  });
}

export function groupBuiltInScenarios(
  worlds: readonly BuiltInScenario[],
): readonly { readonly group: string; readonly worlds: readonly BuiltInScenario[] }[] {
  const groups = new Map<string, BuiltInScenario[]>();
  for (const world of worlds) {
    const members = groups.get(world.group);
    if (members === undefined) groups.set(world.group, [world]);
    else members.push(world);
  }
  return [...groups].map(([group, members]) => ({ group, worlds: members }));
}
